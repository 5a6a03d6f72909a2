package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The frames of a finished MP4 that somebody has sent: not the silence that fills gaps. */
final class RecordedMp4 {
    static final byte[] SILENCE = {(byte) 0xFC, (byte) 0xFF, (byte) 0xFE};

    private RecordedMp4() {}

    static RecordedMedia read(byte[] file) {
        ByteBuffer moov = boxes(ByteBuffer.wrap(file), "moov").get(0);
        assertTrue(boxes(moov, "mvex").isEmpty(), "the file is not finished");
        List<RecordedMedia.Block> blocks = new ArrayList<>();
        long[] lengthsMs = new long[RecordedMedia.AUDIO + 1];
        for (ByteBuffer trak : boxes(moov, "trak")) {
            int track = box(trak, "tkhd").getInt(20);
            lengthsMs[track] = read(file, track, box(trak, "mdia", "mdhd").getInt(20),
                    box(trak, "mdia", "minf", "stbl"), blocks);
        }
        return new RecordedMedia(blocks, lengthsMs[RecordedMedia.AUDIO], lengthsMs[RecordedMedia.VIDEO]);
    }

    /** Returns the track's length in milliseconds. */
    private static long read(byte[] file, int track, int rate, ByteBuffer stbl, List<RecordedMedia.Block> blocks) {
        ByteBuffer sizes = box(stbl, "stsz").position(12);
        ByteBuffer durations = box(stbl, "stts").position(8);
        ByteBuffer runs = box(stbl, "stsc").position(8);
        ByteBuffer chunks = box(stbl, "co64").position(8);
        ByteBuffer keyFrames = track == RecordedMedia.VIDEO ? box(stbl, "stss").position(8) : ByteBuffer.allocate(0);
        long ticks = 0;
        for (int chunk = 1, sample = 0, inChunk = 0, left = 0, duration = 0; chunks.hasRemaining(); chunk++) {
            if (takes(runs, chunk)) {
                inChunk = (int) (runs.getLong() >> 32);
            }
            for (int i = 0, at = (int) chunks.getLong(); i < inChunk; i++, left--, ticks += duration) {
                if (left == 0) {
                    left = durations.getInt();
                    duration = durations.getInt();
                }
                int size = sizes.getInt();
                boolean keyFrame = takes(keyFrames, ++sample) || track == RecordedMedia.AUDIO;
                if (!Arrays.equals(file, at, at + size, SILENCE, 0, SILENCE.length)) {
                    blocks.add(new RecordedMedia.Block(track, ticks * 1_000 / rate, keyFrame, size));
                }
                at += size;
            }
        }
        return ticks * 1_000 / rate;
    }

    /** The next number of a table, if it is this one. */
    private static boolean takes(ByteBuffer table, int number) {
        return table.hasRemaining() && table.getInt(table.position()) == number && table.getInt() == number;
    }

    private static ByteBuffer box(ByteBuffer in, String... path) {
        ByteBuffer box = in;
        for (String type : path) {
            box = boxes(box, type).get(0);
        }
        return box;
    }

    private static List<ByteBuffer> boxes(ByteBuffer in, String type) {
        List<ByteBuffer> found = new ArrayList<>();
        for (int at = 0, length; at < in.limit(); at += length) {
            length = in.getInt(at) == 1 ? (int) in.getLong(at + 8) : in.getInt(at);
            if (StandardCharsets.US_ASCII.decode(in.slice(at + 4, 4)).toString().equals(type)) {
                found.add(in.slice(at + 8, length - 8));
            }
        }
        return found;
    }
}
