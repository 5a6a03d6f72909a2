package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What was sent into a media file, without the silence in gaps. That the file is as readers want it {@code core}'s tests show.
 *
 * @param audioMs the length of the audio track, with the silence
 * @param videoMs the length of the video track, as Hisui reads it
 */
record RecordedMedia(List<Block> blocks, long audioMs, long videoMs) {
    static final int VIDEO = 1;
    static final int AUDIO = 2;
    private static final int HEADER_BYTES = 1024;
    private static final int CLUSTER = 0x1F43B675;
    private static final int CUES = 0x1C53BB6B;

    record Block(int track, long timeMs, boolean keyFrame, int bytes) {}

    static RecordedMedia read(Path file) throws IOException {
        if (file.toString().endsWith(".mp4")) {
            return RecordedMp4.read(Files.readAllBytes(file));
        }
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file)).position(HEADER_BYTES);
        List<Block> blocks = new ArrayList<>();
        long audioMs = 0;
        int id = in.getInt();
        while (id == CLUSTER) {
            int end = (in.getInt() & 0x0FFF_FFFF) + in.position();
            in.getShort();
            long clusterMs = in.getLong();
            while (in.position() < end) {
                in.get();
                int length = length(in);
                int next = in.position() + length;
                int track = in.get() & 0x7F;
                Block block = new Block(track, clusterMs + in.getShort(), in.get() < 0, length - 4);
                if (!in.slice(in.position(), block.bytes).equals(ByteBuffer.wrap(RecordedMp4.SILENCE))) {
                    blocks.add(block);
                }
                audioMs += track == AUDIO ? TestSender.STEP_MS : 0;
                in.position(next);
            }
            id = in.getInt();
        }
        assertEquals(CUES, id, "the file is not finished");
        return new RecordedMedia(blocks, audioMs, webmVideoMs(blocks));
    }

    /** Hisui gives the last frame the distance between the two before it. */
    private static long webmVideoMs(List<Block> blocks) {
        long[] times = blocks.stream().filter(block -> block.track == VIDEO).mapToLong(Block::timeMs).toArray();
        int last = times.length - 1;
        return last < 0 ? 0 : times[last] + (last < 2 ? 0 : times[last - 1] - times[last - 2]);
    }

    private static int length(ByteBuffer in) {
        int first = in.get() & 0xFF;
        int more = Integer.numberOfLeadingZeros(first) - 24;
        int length = first & (0x7F >> more);
        for (int i = 0; i < more; i++) {
            length = length << 8 | in.get() & 0xFF;
        }
        return length;
    }

    /** When the frames of a track are. */
    long[] times(int track) {
        return blocks.stream().filter(block -> block.track == track).mapToLong(Block::timeMs).toArray();
    }

    long firstMs(int track) {
        return LongStream.of(times(track)).findFirst().orElseThrow();
    }

    long lastMs(int track) {
        return LongStream.of(times(track)).max().orElseThrow();
    }

    /** The longest time without a frame. */
    long gapMs(int track) {
        long[] times = times(track);
        long gap = 0;
        for (int i = 1; i < times.length; i++) {
            gap = Math.max(gap, times[i] - times[i - 1]);
        }
        return gap;
    }
}
