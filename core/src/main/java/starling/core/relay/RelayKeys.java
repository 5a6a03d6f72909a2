package starling.core.relay;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import starling.core.cert.HmacSha256;

/**
 * Keys of the links between nodes. Each process draws a secret at its start and tells it to the other nodes over the control
 * plane; whoever sends to it derives a key from it that is used for one direction between one loop and one other, in one life of
 * the sender, so that a counter is enough to make nonces.
 */
public final class RelayKeys {
    public static final int SECRET_SIZE = 32;
    private static final int KEY_SIZE = 16;
    private static final byte[] LABEL = "starling relay".getBytes(StandardCharsets.US_ASCII);

    private RelayKeys() {}

    /**
     * The key of a link: the first 16 bytes of HMAC-SHA256 under the receiver's secret.
     *
     * @param senderLife the number the sending process drew at its start
     */
    public static byte[] derive(byte[] receiverSecret, int senderKey, long senderLife, int senderLoop,
            int receiverLoop) {
        ByteBuffer input = ByteBuffer.allocate(LABEL.length + 12).put(LABEL).putShort((short) senderKey)
                .putLong(senderLife).put((byte) senderLoop).put((byte) receiverLoop);
        return Arrays.copyOf(HmacSha256.withKey(receiverSecret).doFinal(input.array()), KEY_SIZE);
    }
}
