package starling.core.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ShortBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.mp4.Mp4Muxer;
import starling.core.mp4.Mp4Repair;
import starling.core.webm.WebmMuxer;
import starling.core.webm.WebmRepair;

/** When FFmpeg presents what was recorded. */
@Tag("slow")
class PlaybackTimingTest {
    private static final InstalledProgram FFMPEG = new InstalledProgram("ffmpeg");
    private static final InstalledProgram FFPROBE = new InstalledProgram("ffprobe");

    private final MemoryFile file = new MemoryFile();

    @TempDir
    private Path dir;

    @BeforeAll
    static void shouldHaveFfmpeg() throws Exception {
        assumeFalse(FFMPEG.isMissing(), "ffmpeg is not installed");
    }

    /** Decoded samples are counted and timestamps ignored, as in a browser. Between the beeps are DTX, 10 % loss, and a mute. */
    @ParameterizedTest
    @ValueSource(strings = {"webm", "mp4"})
    void shouldPlayAudioAtItsTimeAfterEveryGap(String format) throws Exception {
        List<byte[]> tone = EncodedFrames.of(Codec.OPUS);
        List<Integer> beepsMs = List.of(1_000, 4_000, 7_000, 12_000);
        Muxer muxer = muxer(format);
        muxer.addAudio();
        for (int t = 1_000; t < 12_200; t += 20) {
            boolean beep = beepsMs.contains(t - t % 200);
            byte[] packet = beep ? tone.get(t % 200 / 20) : new byte[]{(byte) 0xFC, (byte) 0xFF, (byte) 0xFE};
            if (beep || (t < 4_000 ? t % 400 == 0 : t < 7_000 && t % 200 != 100)) {
                muxer.write(MediaKind.AUDIO, t, true, packet, 0, packet.length);
            }
        }
        muxer.finish(13_000);

        ShortBuffer samples = ByteBuffer
                .wrap(FFMPEG.run("-v", "warning", "-i", save(file), "-ac", "1", "-f", "s16le", "-").bytes())
                .order(ByteOrder.LITTLE_ENDIAN).asShortBuffer();

        List<Integer> heardMs = new ArrayList<>();
        for (int i = 0; i < samples.limit(); i++) {
            if (Math.abs(samples.get(i)) > 1_000) {
                heardMs.add(i / 960 * 20);
                i += 24_000;
            }
        }
        assertEquals(beepsMs.size(), heardMs.size(), heardMs::toString);
        for (int i = 0; i < heardMs.size(); i++) {
            assertEquals(beepsMs.get(i), heardMs.get(i), 20.0); // the decoder fades in after silence
        }
        assertEquals(13_000 * 48, samples.limit());
    }

    /** Flushes fall between a P-frame and its B-frames, too. */
    @ParameterizedTest
    @CsvSource({"webm, H264", "mp4, H264", "mp4, H265"})
    void shouldPresentBFramesEvenlyAlsoAfterACrash(String format, Codec codec) throws Exception {
        List<byte[]> frames = EncodedFrames.withBFrames(codec);
        List<Integer> places = displayOrder(frames);
        assertNotEquals(places.stream().sorted().toList(), places);
        Muxer muxer = muxer(format);
        muxer.addAudio();
        muxer.addVideo(new VideoTrack(codec, EncodedFrames.WIDTH, EncodedFrames.HEIGHT, new byte[0]));
        for (int i = 0; i < frames.size(); i++) {
            muxer.write(MediaKind.VIDEO, places.get(i) * 40L, places.get(i) % 30 == 0, frames.get(i), 0,
                    frames.get(i).length);
            if (i % 7 == 0) {
                muxer.flush();
            }
        }
        muxer.flush();
        MemoryFile crashed = MemoryFile.of(file.toBytes());
        muxer.finish(frames.size() * 40L);
        assertTrue((format.equals("mp4") ? Mp4Repair.repair(crashed) : WebmRepair.repair(crashed)).isPresent());

        for (MemoryFile each : List.of(file, crashed)) {
            assertEquals(IntStream.range(0, frames.size()).mapToObj(i -> String.valueOf(40 * i)).toList(),
                    probe(each, "pts"));
        }
    }

    /** For each frame in decode order, its index in display order. */
    private List<Integer> displayOrder(List<byte[]> frames) throws Exception {
        MemoryFile stream = new MemoryFile();
        for (byte[] frame : frames) {
            stream.write(frame, 0, frame.length);
        }
        List<Integer> positions = probe(stream, "pkt_pos").stream().map(Integer::valueOf).toList();
        return IntStream.range(0, positions.size()).boxed().sorted(Comparator.comparing(positions::get)).toList();
    }

    /** One field of each decoded video frame, in display order. */
    private List<String> probe(MemoryFile media, String field) throws Exception {
        return FFPROBE.run("-v", "warning", "-select_streams", "v", "-show_entries", "frame=" + field, "-of",
                "default=nw=1:nk=1",
                save(media)).text().lines().toList();
    }

    private Muxer muxer(String format) {
        return format.equals("mp4") ? new Mp4Muxer(file, 20) : new WebmMuxer(file, new UUID(1, 2));
    }

    private String save(MemoryFile media) throws Exception {
        return Files.write(dir.resolve("media"), media.toBytes()).toString();
    }
}
