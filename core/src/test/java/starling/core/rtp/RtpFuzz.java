package starling.core.rtp;

import java.util.List;
import java.util.stream.Stream;
import starling.core.codec.Av1Configuration;
import starling.core.codec.FrameSizes;
import starling.core.forwarding.Vp9FlattenerTest;
import starling.core.media.Codec;

/** For the fuzzer ({@code docs/testing.md}): a decrypted RTP packet: header, extensions, retransmission, the size of a key frame. */
public final class RtpFuzz {
    private static final int MAX = 1500;

    private RtpFuzz() {}

    public static List<byte[]> seeds() {
        return Stream.concat(RtpMutationTest.PACKETS.stream(), Stream.of(RedReaderTest.TWO_BLOCKS)).toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > MAX || !RtpHeader.isValid(input, 0, input.length)) {
            return;
        }
        int payload = RtpHeader.payloadLength(input, 0, input.length);
        for (Codec codec : Codec.values()) {
            if (codec != Codec.OPUS && payload > 0) {
                FrameSizes.of(codec, input, RtpHeader.payloadOffset(input, 0), payload);
            }
        }
        if (payload > 0) {
            Av1Configuration.of(input, RtpHeader.payloadOffset(input, 0), payload);
            Vp9FlattenerTest.rewriteTwice(input);
        }
        RedReaderTest.readAll(input);
        RtpMutationTest.readHeader(input);
        RtpMutationTest.readRetransmission(input);
        RtpMutationTest.readExtensions(input);
    }
}
