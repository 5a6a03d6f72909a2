package starling.core.webm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.Muxer;
import starling.core.recording.MemoryFile;
import starling.core.recording.VideoTrack;

/** Frames in the order in which they come to a recorder: made up, seeded. */
record Footage(List<Take> takes) {
    static final VideoTrack VP8 = new VideoTrack(Codec.VP8, 640, 360, new byte[0]);
    static final UUID ID = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");

    record Take(MediaKind kind, long timeMs, boolean keyFrame, byte[] data) {
        int track() {
            return kind == MediaKind.VIDEO ? WebmFile.VIDEO : WebmFile.AUDIO;
        }

        void to(Muxer muxer) throws IOException {
            muxer.write(kind, timeMs, keyFrame, data, 0, data.length);
        }

        /** Two frames with the same text are the same. */
        @Override
        public String toString() {
            return text(track(), timeMs, keyFrame || kind == MediaKind.AUDIO, data);
        }
    }

    static String text(WebmFile.Frame frame) {
        return text(frame.track(), frame.timeMs(), frame.keyFrame(), frame.data());
    }

    private static String text(int track, long timeMs, boolean keyFrame, byte[] data) {
        String begin = HexFormat.of().formatHex(data, 0, Math.min(8, data.length));
        return track + " " + timeMs + (keyFrame ? " key " : " ") + data.length + " " + begin + " "
                + Arrays.hashCode(data);
    }

    /** Sound and picture with pauses, key frames at any time, and one track up to a second behind the other. */
    static Footage random(Random random, int durationMs) {
        List<Take> takes = new ArrayList<>();
        int audioDelay = random.nextInt(1_000);
        int videoDelay = random.nextInt(1_000);
        List<Long> arrivals = new ArrayList<>();
        for (long t = 20L * random.nextInt(3); t < durationMs; t += random.nextInt(100) == 0
                ? 20 + 20 * random.nextInt(2_000)
                : 20) {
            byte[] packet = bytes(random, 1 + random.nextInt(150));
            packet[0] = (byte) 0xFC; // 20 ms
            takes.add(new Take(MediaKind.AUDIO, t, false, packet));
            arrivals.add(t + audioDelay);
        }
        boolean keyFrame = true;
        for (long t = random.nextInt(3_000); t < durationMs; t += 1 + random.nextInt(70)) {
            int most = keyFrame ? 60_000 : random.nextInt(500) == 0 ? 2_000_000 : 5_000;
            takes.add(new Take(MediaKind.VIDEO, t, keyFrame, bytes(random, 1 + random.nextInt(most))));
            arrivals.add(t + videoDelay);
            keyFrame = random.nextInt(100) == 0;
        }
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < takes.size(); i++) {
            order.add(i);
        }
        order.sort(Comparator.comparing(arrivals::get));
        return new Footage(order.stream().map(takes::get).toList());
    }

    /** Two seconds: sound, and three frames of video. */
    static Footage small() {
        List<Take> takes = new ArrayList<>();
        for (int t = 0; t < 2_000; t += 100) {
            takes.add(new Take(MediaKind.AUDIO, t, false, new byte[]{(byte) 0xFC, (byte) t}));
            if (t % 700 == 0) {
                takes.add(new Take(MediaKind.VIDEO, t + 5, t != 700, new byte[]{1, 2, 3, (byte) t}));
            }
        }
        return new Footage(takes);
    }

    Footage only(MediaKind kind) {
        return new Footage(takes.stream().filter(take -> take.kind() == kind).toList());
    }

    boolean has(MediaKind kind) {
        return takes.stream().anyMatch(take -> take.kind() == kind);
    }

    /** What a track should be in the file. */
    List<String> texts(MediaKind kind) {
        return takes.stream().filter(take -> take.kind() == kind).map(Take::toString).toList();
    }

    WebmMuxer begin(MemoryFile file) throws IOException {
        WebmMuxer muxer = new WebmMuxer(file, ID);
        if (has(MediaKind.AUDIO)) {
            muxer.addAudio();
        }
        if (has(MediaKind.VIDEO)) {
            muxer.addVideo(VP8);
        }
        return muxer;
    }

    void to(Muxer muxer) throws IOException {
        for (Take take : takes) {
            take.to(muxer);
        }
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
