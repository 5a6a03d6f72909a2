package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.mp4.Mp4Muxer;
import starling.core.recording.UnfinishedFile;
import starling.core.recording.VideoTrack;

/** Firefox plays H.265 in an MP4 of ours. {@link RecordingTest} cannot show that: no browser sends H.265 without a graphics card. */
@Tag("trial")
@Tag("recording")
@ExtendWith(Stage.Extension.class)
class H265PlaybackTest {
    private static final int SECONDS = 6;
    private static final byte[] SILENCE = {(byte) 0xFC, (byte) 0xFF, (byte) 0xFE};

    @TempDir
    private Path dir;

    @Test
    void shouldPlayAndSeekWithTheRecordedLength(Stage stage) throws Exception {
        Browser.Kind kind = Browser.Kind.FIREFOX;
        assumeTrue(Files.isExecutable(kind.executable()) && RecordedFile.canBeRead(), kind + " or FFmpeg is missing");
        Page page = stage.launch(kind, "h265").open(stage.pages().url());

        JsonNode played = new RecordedFile(record()).playedBy(page);

        assertEquals(SECONDS, played.get("duration").doubleValue(), 0.1, played::toString);
        assertTrue(played.get("off").doubleValue() < 0.1, played::toString);
        assumeTrue(page.call("() => MediaSource.isTypeSupported('video/mp4; codecs=hvc1.1.6.L60.90')").booleanValue(),
                kind + " has no decoder for H.265 on this machine: " + played);
        assertEquals(160, played.get("lastWidth").intValue(), played::toString);
    }

    private Path record() throws IOException, InterruptedException {
        Process ffmpeg = new ProcessBuilder("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=160x90",
                "-frames:v", "1", "-pix_fmt", "yuv420p", "-c:v", "libx265", "-x265-params",
                "pools=none:log-level=error", "-f", "hevc", "-").redirectError(ProcessBuilder.Redirect.INHERIT).start();
        byte[] picture = ffmpeg.getInputStream().readAllBytes();
        assertEquals(0, ffmpeg.waitFor());
        Path path = dir.resolve("h265.mp4");
        try (OnDisk file = new OnDisk(path)) {
            Mp4Muxer muxer = new Mp4Muxer(file, SECONDS);
            muxer.addAudio();
            muxer.addVideo(new VideoTrack(Codec.H265, 160, 90, new byte[0]));
            for (int millis = 0; millis < 1_000 * SECONDS; millis += 20) {
                muxer.write(MediaKind.AUDIO, millis, true, SILENCE, 0, SILENCE.length);
                if (millis % 100 == 0) {
                    muxer.write(MediaKind.VIDEO, millis, true, picture, 0, picture.length);
                }
            }
            muxer.finish(1_000L * SECONDS);
        }
        return path;
    }

    private static final class OnDisk extends RandomAccessFile implements UnfinishedFile {
        OnDisk(Path path) throws IOException {
            super(path.toFile(), "rw");
        }

        @Override
        public void write(byte[] b, int off, int len) throws IOException {
            overwrite(length(), b, off, len);
        }

        @Override
        public void overwrite(long position, byte[] b, int off, int len) throws IOException {
            seek(position);
            super.write(b, off, len);
        }

        @Override
        public int read(long position, byte[] b, int off, int len) throws IOException {
            seek(position);
            return Math.max(0, read(b, off, len));
        }

        @Override
        public void truncate(long size) throws IOException {
            setLength(Math.min(size, length()));
        }

        @Override
        public long size() throws IOException {
            return length();
        }

        @Override
        public void sync() throws IOException {
            getFD().sync();
        }
    }
}
