package starling.core.mp4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.EncodedFrames;
import starling.core.recording.InstalledProgram;
import starling.core.recording.MemoryFile;
import starling.core.recording.VideoTrack;

/** What FFmpeg makes of real frames whose size changes after three seconds, while the file grows and when it is finished. */
@Tag("slow")
class Mp4ReadersTest {
    private final InstalledProgram ffmpeg = new InstalledProgram("ffmpeg");
    private final InstalledProgram ffprobe = new InstalledProgram("ffprobe");
    private final MemoryFile file = new MemoryFile();
    private final Mp4Muxer muxer = new Mp4Muxer(file, 6);

    @TempDir
    private Path dir;

    /** @param configuration how it begins: profile, level, depth and colours */
    @ParameterizedTest
    @CsvSource({"VP8, vp08, 01000000000a82", "VP9, vp09, 01000000000a82", "AV1, av01, 81000c00",
            "H264, avc1, 0164000cffe1", "H265, hvc1, 0101600000009000000000003cf000fcfdf8f800000f03a0"})
    void shouldDecodeEveryFrameAtItsTime(Codec codec, String type, String configuration) throws Exception {
        assumeFalse(ffmpeg.isMissing() || ffprobe.isMissing(), "ffmpeg is not installed");
        record(codec);
        Path growing = Files.write(dir.resolve("growing.mp4"), file.toBytes());
        muxer.finish(6_000);
        Path finished = Files.write(dir.resolve(codec + ".mp4"), file.toBytes());

        Mp4File read = StrictMp4Reader.read(file.toBytes());

        assertEquals(List.of(type + " 160x90", type + " 96x64"), read.video().stream().map(Mp4File.Sample::entry)
                .distinct().map(entry -> entry.type() + " " + entry.width() + "x" + entry.height()).toList());
        assertEquals(codec == Codec.AV1,
                new String(file.toBytes(), 0, 32, StandardCharsets.ISO_8859_1).contains("av01"), "brand");
        assertEquals(file.size(), Mp4Repair.repair(file).orElseThrow().sizeBytes());
        String written = read.video().get(0).entry().configuration();
        assertTrue(written.startsWith(configuration), written);
        List<String> pictures = IntStream.range(0, 180)
                .mapToObj(i -> (i % 30 == 0 ? "1," : "0,") + timeMs(i) + (i < 90 ? ",160" : ",96") + ",1:1").toList();
        for (Path each : List.of(growing, finished)) {
            assertEquals("", ffmpeg.run("-v", "warning", "-i", each.toString(), "-f", "null", "-").text());
            assertEquals(pictures, ffprobe.run("-v", "warning", "-select_streams", "v", "-show_entries",
                    "frame=key_frame,pts,width,sample_aspect_ratio", "-of", "csv=p=0", each.toString()).text().lines()
                    .filter(line -> !line.isEmpty()).map(line -> line.replaceAll(",$", "")).toList());
        }
    }

    private static int timeMs(int picture) {
        return picture * 1_000 / EncodedFrames.RATE;
    }

    /** The sound has a pause of a second. */
    private void record(Codec codec) throws Exception {
        List<byte[]> sound = EncodedFrames.of(Codec.OPUS);
        List<byte[]> pictures = new ArrayList<>(EncodedFrames.of(codec));
        pictures.addAll(EncodedFrames.of(codec, "96x64"));
        muxer.addAudio();
        muxer.addVideo(new VideoTrack(codec, EncodedFrames.WIDTH, EncodedFrames.HEIGHT, new byte[0]));
        for (int i = 0, picture = 0; i < 300; i++) {
            byte[] packet = sound.get(i % 150);
            if (i / 50 != 2) {
                muxer.write(MediaKind.AUDIO, i * 20L, true, packet, 0, packet.length);
            }
            for (; picture < pictures.size() && timeMs(picture) < (i + 1) * 20; picture++) {
                byte[] frame = pictures.get(picture);
                muxer.write(MediaKind.VIDEO, timeMs(picture), picture % 30 == 0, frame, 0, frame.length);
            }
        }
        muxer.flush();
    }
}
