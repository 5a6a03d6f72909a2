package starling.core.mp4;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.recording.MemoryFile;
import starling.core.recording.VideoTrack;

/**
 * For the fuzzer ({@code docs/testing.md}): whatever frames are, the file is one that the strict reader takes. An input tells the codec,
 * then for each frame: whether it is a key frame and the time before it; length and bytes.
 */
public final class Mp4Fuzz {
    private Mp4Fuzz() {}

    public static List<byte[]> seeds() {
        return Stream.of(input(Codec.OPUS, "fc0102", "ff0301"), //
                input(Codec.VP8, "909c009d012a80026801", "a1"), //
                input(Codec.VP9, "824983420027f016760a", "86"), //
                input(Codec.AV1, "0a0b0000002d4cffb3ccaf90043201aa", "320110"),
                input(Codec.H264, "000000016764001eacd940a02ff9700000000168ce000001658801", "0000000141e0"),
                input(Codec.H265, "00000001400180" + "00000001420101016000000300900000030000" + "03003fa00502016965959a"
                        + "00000001440180" + "0000012601af", "000000010201d0"))
                .toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        try {
            record(input);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return empty if nothing was taken */
    static Optional<Mp4File> record(byte[] input) throws IOException {
        Codec codec = Codec.values()[input.length == 0 ? 0 : (input[0] & 0xFF) % Codec.values().length];
        MemoryFile file = new MemoryFile();
        Mp4Muxer muxer = new Mp4Muxer(file, 1);
        if (codec.kind() == MediaKind.AUDIO) {
            muxer.addAudio();
        } else {
            muxer.addVideo(new VideoTrack(codec, 1, 1, new byte[0]));
        }
        long timeMs = 0;
        for (int at = 1; at + 2 <= input.length;) {
            int length = Math.min(input[at + 1] & 0xFF, input.length - at - 2);
            timeMs += (input[at] & 0x7F) * 10L;
            muxer.write(codec.kind(), timeMs, input[at] < 0, input, at + 2, length);
            at += 2 + length;
        }
        return muxer.finish(timeMs).map(finished -> StrictMp4Reader.read(file.toBytes()));
    }

    private static byte[] input(Codec codec, String keyFrame, String other) {
        return HexFormat.of()
                .parseHex("%02x80%02x%s03%02x%s".formatted(codec.ordinal(), keyFrame.length() / 2, keyFrame,
                        other.length() / 2, other));
    }
}
