package starling.core.terms;

import java.util.Optional;
import starling.core.media.Codec;
import starling.core.media.PlayoutDelay;
import starling.core.member.MediaTerms;
import starling.core.member.VideoParameters;
import starling.core.sdp.OpusParameters;

/**
 * What the answer of a webhook changes of a client's media. Empty where it says nothing.
 *
 * @param opus the whole of it but its bit rate, which is {@code audioBitRate}, kbit/s
 * @param videoBitRate kbit/s
 */
record MediaOverrides(Optional<Boolean> audio, Optional<OpusParameters> opus, Optional<Integer> audioBitRate,
        Optional<Boolean> video, Optional<Codec> videoCodec, VideoParameters videoParameters,
        Optional<Integer> videoBitRate, Optional<PlayoutDelay> playoutDelay,
        Optional<ScalabilityMode> scalabilityMode) {
    static final MediaOverrides NONE = new MediaOverrides(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), VideoParameters.NONE, Optional.empty(), Optional.empty(),
            Optional.empty());

    /** What becomes of what the client asked for. */
    MediaTerms applyTo(MediaTerms asked) {
        return new MediaTerms(audio.orElse(asked.audio()),
                opus.orElse(asked.opus()).withBitRate(audioBitRate.orElse(asked.audioBitRate())),
                video.orElse(asked.video()), videoCodec.orElse(asked.videoCodec()),
                videoParameters.or(asked.videoParameters()), videoBitRate.orElse(asked.videoBitRate()));
    }
}
