package starling.core.webm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.FinishedFile;
import starling.core.recording.MemoryFile;
import starling.core.recording.Muxer;
import starling.core.recording.VideoTrack;

class WebmMuxerTest {
    private final MemoryFile file = new MemoryFile();
    private final WebmMuxer muxer = new WebmMuxer(file, Footage.ID);

    @Test
    void shouldWriteTheLayoutThatTheCompositionProgramReads() throws Exception {
        muxer.addVideo(Footage.VP8);
        muxer.addAudio();
        write(MediaKind.VIDEO, 0, true, 0x50);
        write(MediaKind.AUDIO, 3, false, 0xFC);
        write(MediaKind.VIDEO, 33, false, 0x51);
        write(MediaKind.VIDEO, 66, true, 0x52);
        muxer.finish(70);

        assertEquals("""
                EBML
                  EBML_VERSION 01
                  EBML_READ_VERSION 01
                  EBML_MAX_ID_LENGTH 04
                  EBML_MAX_SIZE_LENGTH 08
                  DOC_TYPE 7765626d
                  DOC_TYPE_VERSION 04
                  DOC_TYPE_READ_VERSION 02
                SEGMENT
                  SEEK_HEAD
                    SEEK
                      SEEK_ID 1549a966
                      SEEK_POSITION 000000000000030c
                    SEEK
                      SEEK_ID 1654ae6b
                      SEEK_POSITION 000000000000035a
                    SEEK
                      SEEK_ID 1c53bb6b
                      SEEK_POSITION 0000000000000422
                  VOID 709 bytes
                  INFO
                    TIMESTAMP_SCALE 0f4240
                    MUXING_APP 5765625254432053465520536f7261
                    WRITING_APP 5765625254432053465520536f7261
                    SEGMENT_UUID 00112233445566778899aabbccddeeff
                    DURATION 4051800000000000
                  TRACKS
                    TRACK_ENTRY
                      TRACK_NUMBER 01
                      TRACK_UID 01
                      TRACK_TYPE 01
                      FLAG_LACING 00
                      LANGUAGE 756e64
                      CODEC_ID 565f565038
                      VIDEO
                        PIXEL_WIDTH 0280
                        PIXEL_HEIGHT 0168
                    TRACK_ENTRY
                      TRACK_NUMBER 02
                      TRACK_UID 02
                      TRACK_TYPE 02
                      FLAG_LACING 00
                      LANGUAGE 756e64
                      CODEC_ID 415f4f505553
                      SEEK_PRE_ROLL 04c4b400
                      CODEC_PRIVATE 4f707573486561640102000080bb0000000000
                      AUDIO
                        SAMPLING_FREQUENCY 40e7700000000000
                        CHANNELS 02
                  CLUSTER
                    TIMESTAMP 0000000000000000
                    SIMPLE_BLOCK 8100008050
                    SIMPLE_BLOCK 82000080fc
                    SIMPLE_BLOCK 82001480fcfffe
                    SIMPLE_BLOCK 8100210051
                    SIMPLE_BLOCK 82002880fcfffe
                  CLUSTER
                    TIMESTAMP 0000000000000042
                    SIMPLE_BLOCK 8100008052
                  CUES
                    CUE_POINT
                      CUE_TIME 0000000000000000
                      CUE_TRACK_POSITIONS
                        CUE_TRACK 01
                        CUE_CLUSTER_POSITION 00000000000003d0
                    CUE_POINT
                      CUE_TIME 0000000000000042
                      CUE_TRACK_POSITIONS
                        CUE_TRACK 01
                        CUE_CLUSTER_POSITION 0000000000000409
                """, Outline.of(file.toBytes()));
        StrictWebmReader.read(file.toBytes());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void shouldKeepEveryFrameAndItsTime(long seed) throws Exception {
        Footage footage = Footage.random(new Random(seed), 60_000);
        MemoryFile made = new MemoryFile();
        Muxer toMade = footage.begin(made);
        footage.to(toMade);
        Optional<FinishedFile> finished = toMade.finish(60_000);

        assertEquals(Optional.of(new FinishedFile(made.size(), 60_000)), finished);
        WebmFile read = StrictWebmReader.read(made.toBytes());
        for (MediaKind kind : MediaKind.values()) {
            List<String> frames = read.frames(TrackEntries.number(kind)).stream().map(Footage::text).toList();
            assertEquals(footage.texts(kind), frames, "seed " + seed);
        }
        assertEquals(60_000, read.durationMs());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldHoldNoFrameForMoreThanTwoSeconds(long seed) throws Exception {
        Footage footage = Footage.random(new Random(seed), 20_000);
        MemoryFile made = new MemoryFile();
        Muxer toMade = footage.begin(made);
        long newestMs = 0;
        for (Footage.Take take : footage.takes()) {
            take.to(toMade);
            newestMs = Math.max(newestMs, take.timeMs());
            long written = ClusterWalk.through(made).lastMs();
            long limit = newestMs - 2_000;

            boolean lost = footage.takes().stream().mapToLong(Footage.Take::timeMs)
                    .anyMatch(t -> t > written && t <= limit);
            assertTrue(!lost, "seed " + seed + ": written up to " + written + " ms, came: " + newestMs + " ms");
        }
    }

    @Test
    void shouldTakeACameraThatIsSwitchedOnLate() throws Exception {
        muxer.addAudio();
        for (int t = 0; t < 10_000; t += 20) {
            write(MediaKind.AUDIO, t, false, 0xFC);
        }
        muxer.addVideo(Footage.VP8);
        write(MediaKind.VIDEO, 10_000, true, 0x50);
        muxer.finish(10_100);

        WebmFile read = StrictWebmReader.read(file.toBytes());

        assertEquals(2, read.tracks().size());
        assertEquals(640, read.tracks().get(0).width());
        assertEquals(500, read.frames(WebmFile.AUDIO).size());
        assertEquals(10_000, read.frames(WebmFile.VIDEO).get(0).timeMs());
        assertEquals(WebmFile.VIDEO, read.cues().get(read.cues().size() - 1).track());
    }

    @Test
    void shouldGiveWhatComesTooLateTheEarliestTimeLeft() throws Exception {
        muxer.addAudio();
        muxer.addVideo(Footage.VP8);
        write(MediaKind.VIDEO, 0, true, 0x50);
        write(MediaKind.AUDIO, 5_000, false, 0xFC);
        muxer.flush();
        write(MediaKind.VIDEO, 40, false, 0x51);
        write(MediaKind.VIDEO, 80, false, 0x52);
        write(MediaKind.VIDEO, 5_100, false, 0x53);
        muxer.finish(6_000);

        List<Long> times = StrictWebmReader.read(file.toBytes()).frames(WebmFile.VIDEO).stream()
                .map(WebmFile.Frame::timeMs)
                .toList();

        assertEquals(List.of(0L, 5_000L, 5_001L, 5_100L), times);
    }

    @Test
    void shouldWriteWhatItHoldsWhenAsked() throws Exception {
        muxer.addAudio();
        write(MediaKind.AUDIO, 0, false, 0xFC);
        long before = file.size();

        muxer.flush();
        muxer.flush();

        assertEquals(before + HeldBlocks.CLUSTER_HEAD + 7, file.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1024, 1025, 1040, 2_000, 30_000, 100_000, 1_000_000})
    void shouldFinishWhatIsWholeWhenTheDiskIsFull(int room) throws Exception {
        Footage footage = Footage.random(new Random(room), 60_000);
        MemoryFile made = new MemoryFile();
        Muxer toMade = footage.begin(made);
        made.limit(room);

        assertThrows(IOException.class, () -> footage.to(toMade));
        made.limit(room + 2_000);
        Optional<FinishedFile> finished = toMade.finish(60_000);

        assertEquals(room > 10_000, finished.isPresent());
        if (finished.isPresent()) {
            WebmFile read = StrictWebmReader.read(made.toBytes());
            int last = read.clusters().get(read.clusters().size() - 1).at();
            assertTrue(last < room && last > room - 2 * HeldBlocks.MAX_CLUSTER_BYTES, "last cluster at " + last);
        }
    }

    @Test
    void shouldSayIfThereIsNothingInTheFile() throws Exception {
        assertEquals(Optional.empty(), muxer.finish(1_000));

        muxer.addAudio();

        assertEquals(Optional.empty(), muxer.finish(1_000));
    }

    @Test
    void shouldBeginAgainIfTheHeaderDidNotFit() throws Exception {
        file.limit(100);
        assertThrows(IOException.class, muxer::addAudio);
        file.limit(Integer.MAX_VALUE);

        muxer.addAudio();
        write(MediaKind.AUDIO, 0, false, 0xFC);
        muxer.finish(20);

        assertEquals(1, StrictWebmReader.read(file.toBytes()).frames(WebmFile.AUDIO).size());
    }

    @Test
    void shouldFinishAgainAfterAnException() throws Exception {
        muxer.addAudio();
        write(MediaKind.AUDIO, 0, false, 0xFC);
        muxer.flush();
        file.limit((int) file.size() + 10);
        assertThrows(IOException.class, () -> muxer.finish(20));
        file.limit(Integer.MAX_VALUE);

        muxer.finish(20);

        assertEquals(1, StrictWebmReader.read(file.toBytes()).frames(WebmFile.AUDIO).size());
    }

    @Test
    void shouldKeepNoMemoryButForWhatIsHeld() throws Exception {
        muxer.addAudio();
        byte[] large = new byte[1 << 20];
        for (int i = 0; i < 3; i++) {
            muxer.write(MediaKind.AUDIO, 10L * i, false, large, 0, large.length / 4);
        }
        assertTrue(muxer.heldBytes() > large.length * 3 / 4);

        muxer.trim();
        muxer.flush();
        muxer.trim();

        assertTrue(muxer.heldBytes() < 20_000, muxer.heldBytes() + " bytes");
        muxer.finish(20);
        assertEquals(3, StrictWebmReader.read(file.toBytes()).frames(WebmFile.AUDIO).size());
    }

    @Test
    void shouldRefuseWhatWebmDoesNotHave() {
        assertThrows(IllegalArgumentException.class,
                () -> muxer.addVideo(new VideoTrack(Codec.H265, 640, 360, new byte[0])));
        assertThrows(IllegalStateException.class, () -> write(MediaKind.AUDIO, 0, false, 0xFC));
    }

    private void write(MediaKind kind, long timeMs, boolean keyFrame, int data) throws IOException {
        muxer.write(kind, timeMs, keyFrame, new byte[]{(byte) data}, 0, 1);
    }
}
