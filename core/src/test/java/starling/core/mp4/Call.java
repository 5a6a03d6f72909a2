package starling.core.mp4;

import java.io.IOException;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.UnfinishedFile;
import starling.core.recording.VideoTrack;

/** Gives a muxer made-up Opus and VP8. Each frame has its time in it. */
final class Call {
    final Mp4Muxer muxer;
    int width = 64;

    Call(UnfinishedFile file, int mostSeconds) {
        muxer = new Mp4Muxer(file, mostSeconds);
        muxer.addAudio();
        muxer.addVideo(new VideoTrack(Codec.VP8, width, 48, new byte[0]));
    }

    /** When it was given. */
    static int sentMs(Mp4File.Sample sample) {
        byte[] b = sample.data();
        return (b[b.length - 3] & 0xFF) << 16 | (b[b.length - 2] & 0xFF) << 8 | b[b.length - 1] & 0xFF;
    }

    /** Sound every 20 ms, a picture every 100, a key frame every second. */
    Call talk(int fromMs, int toMs) throws IOException {
        for (int t = fromMs; t < toMs; t += 20) {
            sound(t);
            if (t % 100 == 0) {
                picture(t, t % 1_000 == 0);
            }
        }
        return this;
    }

    void sound(int t) throws IOException {
        muxer.write(MediaKind.AUDIO, t, true, new byte[]{(byte) 0xFC, (byte) (t >> 16), (byte) (t >> 8), (byte) t}, 0,
                4);
    }

    void picture(int t, boolean keyFrame) throws IOException {
        byte[] frame = {(byte) (keyFrame ? 0 : 1), 0, 0, (byte) 0x9D, 1, 0x2A, (byte) width, (byte) (width >> 8), 48, 0,
                (byte) (t >> 16), (byte) (t >> 8), (byte) t};
        muxer.write(MediaKind.VIDEO, t, keyFrame, frame, 0, frame.length);
    }
}
