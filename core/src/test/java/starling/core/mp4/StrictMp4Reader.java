package starling.core.mp4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import starling.core.codec.OpusLength;

/**
 * Takes only what the original's composition program does, and knows nothing of the muxer: a plain file without fragments, edit lists and
 * composition offsets, whose tables agree with each other, and in which a sample's time is the sum of the durations before it.
 */
final class StrictMp4Reader {
    private static final int MAX_MOOV_BYTES = 100 << 20;
    private static final Map<String, String> CONFIGURATIONS = Map.of("avc1", "avcC", "hvc1", "hvcC", "av01", "av1C",
            "vp08", "vpcC", "vp09", "vpcC", "Opus", "dOps");

    private final byte[] file;
    private final ByteBuffer in;
    private Box mdat;

    /** @param at where its content begins */
    private record Box(String type, int at, int end) {}

    private StrictMp4Reader(byte[] file) {
        this.file = file;
        this.in = ByteBuffer.wrap(file);
    }

    static Mp4File read(byte[] file) {
        return new StrictMp4Reader(file).read();
    }

    private Mp4File read() {
        List<Box> top = boxes(0, file.length, "ftyp free free (moov mdat|mdat moov)");
        Box moov = one(top, "moov");
        mdat = one(top, "mdat");
        assertTrue(moov.end - moov.at <= MAX_MOOV_BYTES);
        List<Box> movie = boxes(moov.at, moov.end, "mvhd trak( trak)?");
        assertEquals(108, movie.get(0).end - movie.get(0).at - 4);
        assertEquals(1_000, in.getInt(movie.get(0).at + 20));
        long durationMs = in.getLong(movie.get(0).at + 24);
        List<Mp4File.Sample> video = new ArrayList<>();
        List<Mp4File.Sample> audio = new ArrayList<>();
        for (Box trak : movie.subList(1, movie.size())) {
            List<Box> track = boxes(trak.at, trak.end, "tkhd mdia");
            assertEquals(92, track.get(0).end - track.get(0).at - 4);
            boolean isVideo = in.getInt(track.get(0).at + 20) == 1;
            double trackMs = readMedia(track.get(1), isVideo, isVideo ? video : audio);
            assertEquals(Math.ceil(trackMs), in.getLong(track.get(0).at + 28));
            int largest = video.stream().mapToInt(sample -> sample.entry().width() * sample.entry().height()).max()
                    .orElse(0);
            int pixels = in.getChar(track.get(0).at + 88) * in.getChar(track.get(0).at + 92);
            assertTrue(!isVideo || pixels >= largest, "the track is smaller than a frame");
            assertTrue(trackMs <= durationMs, "a track is longer than the file");
        }
        return new Mp4File(durationMs, moov.at < mdat.at, video, audio);
    }

    /** @return how long it is */
    private double readMedia(Box mdia, boolean video, List<Mp4File.Sample> samples) {
        List<Box> media = boxes(mdia.at, mdia.end, "mdhd hdlr minf");
        assertEquals(video ? "vide" : "soun", text(media.get(1).at + 8));
        Box stbl = boxes(media.get(2).at, media.get(2).end, (video ? "vmhd" : "smhd") + " dinf stbl").get(2);
        List<Box> tables = boxes(stbl.at, stbl.end,
                video ? "stsd stts stss stsc stsz co64" : "stsd stts stsc stsz co64 sgpd sbgp");
        double ticksPerMs = in.getInt(media.get(0).at + 20) / 1_000.0;
        long ticks = readSamples(tables, video, ticksPerMs, samples);
        assertEquals(ticks, in.getLong(media.get(0).at + 24));
        assertTrue(samples.get(0).keyFrame(), "nothing can begin with the first sample");
        return ticks / ticksPerMs;
    }

    private long readSamples(List<Box> tables, boolean video, double ticksPerMs, List<Mp4File.Sample> samples) {
        List<Mp4File.Entry> entries = entries(one(tables, "stsd"), video);
        int[] sizes = table(one(tables, "stsz"), 8, 1);
        int[] durations = durations(table(one(tables, "stts"), 4, 2), sizes.length);
        Set<Integer> keyFrames = Arrays.stream(video ? table(one(tables, "stss"), 4, 1) : new int[0]).boxed()
                .collect(Collectors.toSet());
        int[] runs = table(one(tables, "stsc"), 4, 3);
        int[] chunks = table(one(tables, "co64"), 4, 2);
        assertEquals(1, runs[0]);
        long ticks = 0;
        int at = mdat.at;
        for (int chunk = 0, run = 0; chunk < chunks.length / 2; chunk++) {
            run += run + 3 < runs.length && runs[run + 3] == chunk + 1 ? 3 : 0;
            assertTrue(chunks[2 * chunk] == 0 && chunks[2 * chunk + 1] >= at, "chunks overlap");
            at = chunks[2 * chunk + 1];
            for (int i = 0; i < runs[run + 1]; i++) {
                int n = samples.size();
                assertTrue(sizes[n] > 0 && durations[n] > 0 && at + sizes[n] <= mdat.end, () -> "sample " + n);
                samples.add(new Mp4File.Sample(ticks / ticksPerMs, durations[n] / ticksPerMs,
                        !video || keyFrames.contains(n + 1), entries.get(runs[run + 2] - 1),
                        Arrays.copyOfRange(file, at, at + sizes[n])));
                checkContent(samples.get(n), durations[n]);
                at += sizes[n];
                ticks += durations[n];
            }
        }
        assertEquals(sizes.length, samples.size());
        return ticks;
    }

    private static void checkContent(Mp4File.Sample sample, int ticks) {
        byte[] data = sample.data();
        if (sample.entry().type().equals("Opus")) {
            assertEquals(OpusLength.samples(data, 0, data.length), ticks, "sound is played as long as it is");
        } else if (sample.entry().type().matches("avc1|hvc1")) {
            int at = 0;
            while (at < data.length) {
                at += 4 + ByteBuffer.wrap(data).getInt(at);
            }
            assertEquals(data.length, at, "the units do not fill the sample");
        }
    }

    private static int[] durations(int[] runs, int samples) {
        int[] durations = new int[samples];
        int n = 0;
        for (int i = 0; i < runs.length; i += 2) {
            Arrays.fill(durations, n, n + runs[i], runs[i + 1]);
            n += runs[i];
        }
        assertEquals(samples, n);
        return durations;
    }

    private List<Mp4File.Entry> entries(Box stsd, boolean video) {
        List<Mp4File.Entry> entries = new ArrayList<>();
        for (Box entry : boxes(stsd.at + 8, stsd.end, video ? "[a-z0-9 ]+" : "Opus")) {
            Box setup = boxes(entry.at + (video ? 78 : 28), entry.end,
                    CONFIGURATIONS.get(entry.type) + (video ? " pasp" : ""))
                    .get(0);
            entries.add(new Mp4File.Entry(entries.size() + 1, entry.type, video ? in.getShort(entry.at + 24) : 0,
                    video ? in.getShort(entry.at + 26) : 0, HexFormat.of().formatHex(file, setup.at, setup.end)));
        }
        assertEquals(entries.size(), in.getInt(stsd.at + 4));
        return entries;
    }

    private int[] table(Box box, int countAt, int columns) {
        int[] numbers = new int[in.getInt(box.at + countAt) * columns];
        assertEquals(box.end, box.at + countAt + 4 + 4 * numbers.length, box.type);
        in.position(box.at + countAt + 4).asIntBuffer().get(numbers);
        return numbers;
    }

    /** Those that fill the range; their types, with a space between two, have to match the pattern. */
    private List<Box> boxes(int from, int end, String types) {
        List<Box> boxes = new ArrayList<>();
        for (int at = from; at < end; at = boxes.get(boxes.size() - 1).end) {
            int head = in.getInt(at) == 1 ? 16 : 8;
            long length = head == 16 ? in.getLong(at + 8) : in.getInt(at);
            assertTrue(length >= head && at + length <= end, "the length of " + text(at + 4));
            boxes.add(new Box(text(at + 4), at + head, at + (int) length));
        }
        String found = boxes.stream().map(Box::type).collect(Collectors.joining(" "));
        assertTrue(found.matches(types), () -> found + " (expected: " + types + ")");
        return boxes;
    }

    private static Box one(List<Box> boxes, String type) {
        return boxes.stream().filter(box -> box.type.equals(type)).findFirst().orElseThrow();
    }

    private String text(int at) {
        return new String(file, at, 4, StandardCharsets.US_ASCII);
    }
}
