package starling.core.srtp;

import java.util.Random;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.BigEndian;

/**
 * Encrypts and decrypts packets in memory, so that the JVM compiles the ciphers before the first call. Only its optimizing compiler uses the
 * CPU's instructions for AES, GHASH and SHA-1; until then forwarding costs about three times as much. Not thread safe.
 */
@NullMarked
public final class SrtpWarmUp {
    private static final int HEADER_BYTES = 12;
    private static final int MAX_EXTENSION_WORDS = 8;
    private static final int MAX_PAYLOAD_BYTES = 1_200;
    /** The compiler counts calls, not bytes, so most packets can be short. */
    private static final int SHORT_PAYLOAD_BYTES = 64;

    private final Random random = new Random(1);
    private final byte[] packet = new byte[2 * MAX_PAYLOAD_BYTES];
    private final SrtpProfile profile;

    public SrtpWarmUp(SrtpProfile profile) {
        this.profile = profile;
    }

    /**
     * Plays one connection. The packets vary as real ones do, since a branch that was never taken discards the compiled code.
     *
     * @return the number of packets that were decrypted
     */
    public int run(int packets) {
        byte[] key = new byte[profile.keyLength()];
        byte[] salt = new byte[profile.saltLength()];
        SrtpSender sender = new SrtpSender(profile, key, salt);
        SrtpReceiver receiver = new SrtpReceiver(profile, key, salt);
        int firstSequence = random.nextInt(1 << 16);
        int decrypted = 0;
        for (int i = 0; i < packets; i++) {
            int length = random.nextInt(8) == 0 ? rtcp(sender, receiver) : rtp(sender, receiver, firstSequence + i);
            decrypted += length > 0 ? 1 : 0;
        }
        return decrypted;
    }

    private int rtp(SrtpSender sender, SrtpReceiver receiver, int sequence) {
        int ssrc = random.nextInt(4);
        int extensionWords = random.nextInt(MAX_EXTENSION_WORDS);
        BigEndian.put16(packet, 0, extensionWords == 0 ? 0x8060 : 0x9060);
        BigEndian.put16(packet, 2, sequence);
        BigEndian.put32(packet, 8, ssrc);
        BigEndian.put16(packet, HEADER_BYTES + 2, extensionWords);
        int payload = random.nextInt(random.nextInt(16) == 0 ? MAX_PAYLOAD_BYTES : SHORT_PAYLOAD_BYTES);
        int length = HEADER_BYTES + 4 * (1 + extensionWords) + payload;
        return receiver.unprotectRtp(packet, 0, sender.context(ssrc).protect(packet, 0, length));
    }

    private int rtcp(SrtpSender sender, SrtpReceiver receiver) {
        BigEndian.put16(packet, 0, 0x80C9);
        return receiver.unprotectRtcp(packet, 0, sender.protectRtcp(packet, 0, 8 + 4 * random.nextInt(16)));
    }
}
