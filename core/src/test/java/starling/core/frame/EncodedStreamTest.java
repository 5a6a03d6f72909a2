package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;

/** What encoders made comes out byte for byte, though packets overtake each other and some come only as retransmissions. */
@Tag("slow")
class EncodedStreamTest {
    private static final int MAX_PAYLOAD = 1_180;
    /** A retransmission comes behind so many other packets. */
    private static final int LATE = 40;

    private record Packet(int place, int number, int timestamp, boolean marker, byte[] payload) {}

    @ParameterizedTest
    @EnumSource
    void shouldGiveBackWhatEncodersMade(Codec codec) throws Exception {
        List<byte[]> encoded = TestEncoder.frames(codec);
        TrackSender sender = new TrackSender(codec, true);

        for (Packet p : packets(codec, encoded)) {
            sender.packet(p.number, p.timestamp, p.marker, p.payload);
            sender.pass(TrackSender.MILLIS);
        }
        sender.finish();

        assertTrue(encoded.size() >= 50 && encoded.size() == sender.taken.size(), sender.taken.size() + " frames");
        for (int i = 0; i < encoded.size(); i++) {
            TrackSender.Taken taken = sender.taken.get(i);
            assertEquals(Packetizer.comparable(codec, encoded.get(i)), Packetizer.comparable(codec, taken.bytes()),
                    "frame " + i);
            boolean keyFrame = codec.kind() == MediaKind.AUDIO || i % 20 == 0;
            assertEquals(keyFrame, taken.keyFrame(), "frame " + i);
            assertEquals(codec.kind() == MediaKind.VIDEO && keyFrame ? 320 : 0, taken.width(), "frame " + i);
        }
    }

    /** Each three frames of the encoder are sent as the spatial layers of one. The options make headers of different lengths. */
    @ParameterizedTest
    @ValueSource(strings = {"-aq-mode 0", "-aq-mode 3 -s 1040x64 -tile-columns 1"})
    void shouldShowOnlyTheHighestLayerOfVp9(String options, @TempDir Path directory) throws Exception {
        List<byte[]> encoded = TestEncoder.resilientVp9(options);
        TrackSender sender = new TrackSender(Codec.VP9, true);

        for (int i = 0; i < encoded.size(); i += 3) {
            int first = i;
            sender.frame(IntStream.range(0, 3).mapToObj(layer -> (first == 0 ? "2c0" : "6c0") + 2 * layer + "00"
                    + HexFormat.of().formatHex(encoded.get(first + layer))).toArray(String[]::new));
        }
        sender.finish();

        List<String> all = TestEncoder.shownOfVp9(encoded, directory.resolve("all.ivf"));
        assertEquals(IntStream.range(0, 6).mapToObj(i -> all.get(3 * i + 2)).toList(), TestEncoder
                .shownOfVp9(sender.taken.stream().map(TrackSender.Taken::bytes).toList(),
                        directory.resolve("layered.ivf")));
    }

    private static List<Packet> packets(Codec codec, List<byte[]> frames) {
        Random random = new Random(codec.ordinal());
        Packetizer packetizer = new Packetizer(codec, MAX_PAYLOAD);
        List<Packet> packets = new ArrayList<>();
        for (int i = 0; i < frames.size(); i++) {
            List<byte[]> payloads = packetizer.payloads(frames.get(i));
            for (int k = 0; k < payloads.size(); k++) {
                int number = packets.size();
                int late = number > 0 && random.nextInt(10) == 0 ? random.nextInt(LATE) : 0;
                packets.add(new Packet(number + late, 65_500 + number, codec.clockRate() / 25 * i,
                        k == payloads.size() - 1, payloads.get(k)));
            }
        }
        packets.sort(Comparator.comparingInt(Packet::place));
        return packets;
    }
}
