package starling.api.cli;

import java.nio.file.Path;
import starling.api.child.ChildProcess;

/** FFmpeg, which makes HLS of forwarded RTP. What it complains of goes to this process's standard error. */
final class HlsEncoder {
    static final String PLAYLIST = "live.m3u8";

    private HlsEncoder() {}

    /** @param resumes whether the directory has a playlist to continue */
    static ChildProcess start(Forwarding forwarding, RtpRelay relay, HlsOptions options, Path directory,
            boolean resumes)
            throws CommandException {
        // Players take H.264; it is cut where the sender makes key frames, anything else where the encoder is told to.
        String video = forwarding.hasH264()
                ? "-c:v copy"
                : FfmpegCall.H264 + " " + FfmpegCall.variableFrameRate() + " -vf " + FfmpegCall.padTo(options.size())
                        + " -force_key_frames expr:gte(t,n_forced*2)";
        // Each frame thread of the decoder would delay a repeated key frame by half a second.
        return new FfmpegCall().options("-thread_type slice")
                .reading(relay.sdp(), forwarding.address()).options(video, FfmpegCall.AAC, "-f hls -hls_time 2",
                        options.liveOnly() ? "-hls_list_size 10" : "-hls_playlist_type event",
                        "-hls_flags " + (options.liveOnly() ? "+" : "-") + "delete_segments"
                                + (resumes ? "+append_list" : ""),
                        PLAYLIST)
                .in(directory, "[ -f " + PLAYLIST + " ] && echo '" + HlsDirectory.END_TAG + "' >>" + PLAYLIST)
                .start(System.err::println);
    }
}
