package starling.core.webm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.EncodedFrames;
import starling.core.recording.InstalledProgram;
import starling.core.recording.MemoryFile;
import starling.core.recording.VideoTrack;

/** What others make of a file with real frames: FFmpeg's programs and mkvtoolnix. */
@Tag("slow")
class OtherReadersTest {
    private static final int AUDIO_MS = 20;

    private final InstalledProgram ffmpeg = new InstalledProgram("ffmpeg");
    private final InstalledProgram ffprobe = new InstalledProgram("ffprobe");
    private final InstalledProgram mkvmerge = new InstalledProgram("mkvmerge");
    private final List<String> packets = new ArrayList<>();

    @TempDir
    private Path dir;

    @BeforeEach
    void shouldHaveFrames() throws Exception {
        assumeFalse(ffmpeg.isMissing() || ffprobe.isMissing(), "ffmpeg is not installed");
    }

    @ParameterizedTest
    @EnumSource(names = "H265", mode = EnumSource.Mode.EXCLUDE)
    void shouldGiveEveryPacketAndDecodeIt(Codec codec) throws Exception {
        String file = record(codec).toString();

        String read = ffprobe
                .run("-v", "warning", "-show_entries", "packet=codec_type,pts_time,size,flags", "-of", "csv=p=0", file)
                .text();
        String decoded = ffmpeg.run("-v", "warning", "-i", file, "-f", "null", "-").text();

        assertEquals(String.join("\n", packets), read);
        assertEquals("", decoded);
    }

    @ParameterizedTest
    @EnumSource(names = "H265", mode = EnumSource.Mode.EXCLUDE)
    void shouldBeWhatMatroskaIs(Codec codec) throws Exception {
        assumeFalse(mkvmerge.isMissing(), "mkvtoolnix is not installed");
        String file = record(codec).toString();

        InstalledProgram.Outcome outcome = mkvmerge.run("-q", "-o", dir.resolve("copy.mkv").toString(), file);

        assertEquals("", outcome.text());
        assertEquals(0, outcome.code());
    }

    private Path record(Codec codec) throws Exception {
        MemoryFile file = new MemoryFile();
        WebmMuxer muxer = new WebmMuxer(file, Footage.ID);
        List<byte[]> sound = EncodedFrames.of(Codec.OPUS);
        List<byte[]> pictures = codec == Codec.OPUS ? List.of() : EncodedFrames.of(codec);
        muxer.addAudio();
        if (codec != Codec.OPUS) {
            byte[] first = pictures.get(0);
            muxer.addVideo(VideoTrack.of(codec, EncodedFrames.WIDTH, EncodedFrames.HEIGHT, first, 0, first.length));
        }
        int picture = 0;
        for (int i = 0; i < sound.size(); i++) {
            write(muxer, MediaKind.AUDIO, i * AUDIO_MS, false, sound.get(i));
            while (picture < pictures.size() && picture * 1_000 / EncodedFrames.RATE < (i + 1) * AUDIO_MS) {
                write(muxer, MediaKind.VIDEO, picture * 1_000 / EncodedFrames.RATE, picture % EncodedFrames.RATE == 0,
                        pictures.get(picture));
                picture++;
            }
        }
        muxer.finish(3_000);
        StrictWebmReader.read(file.toBytes());
        return Files.write(dir.resolve(codec + ".webm"), file.toBytes());
    }

    private void write(WebmMuxer muxer, MediaKind kind, int timeMs, boolean keyFrame, byte[] frame) throws Exception {
        muxer.write(kind, timeMs, keyFrame, frame, 0, frame.length);
        boolean key = keyFrame || kind == MediaKind.AUDIO;
        packets.add(String.format("%s,%d.%03d000,%d,%s", kind.text(), timeMs / 1_000, timeMs % 1_000, frame.length,
                key ? "K_" : "__"));
    }
}
