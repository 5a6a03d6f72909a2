package starling.core.rtcp;

import java.util.List;

/** For the fuzzer ({@code docs/testing.md}): a decrypted RTCP compound. */
public final class RtcpFuzz {
    private static final RtcpMutationTest READER = new RtcpMutationTest();

    private RtcpFuzz() {}

    public static List<byte[]> seeds() {
        return RtcpMutationTest.COMPOUNDS;
    }

    public static void fuzzerTestOneInput(byte[] input) {
        READER.readCompound(input);
    }
}
