package starling.core.relay;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RelayMessage} between nodes with regions. The first target receives it and forwards it to the others.
 *
 * <pre>
 * origin (16 bits), life (64), count (16), for each target: node (16), epoch (32), number (64); the message
 * </pre>
 *
 * @param origin key of the sender's node
 * @param life of that node's process
 * @param message empty if the origin had to drop it, so that the target does not wait for its number
 */
@NullMarked
@SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
public record RoutedMessage(int origin, long life, List<Target> targets, byte[] message) {
    private static final int HEADER_SIZE = 12;
    private static final int TARGET_SIZE = 14;
    /** A node has at most 1,000 peers. */
    public static final int MAX_SIZE = RelayMessage.MAX_SIZE + HEADER_SIZE + 1_000 * TARGET_SIZE;

    /**
     * @param epoch grows with each new association between origin and target
     * @param number counts the messages of one SCTP stream from the origin to this target, from 0 in each epoch
     */
    public record Target(int node, int epoch, long number) {}

    public RoutedMessage to(List<Target> others) {
        return new RoutedMessage(origin, life, others, message);
    }

    public byte[] write() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_SIZE + targets.size() * TARGET_SIZE + message.length);
        out.putChar((char) origin).putLong(life).putChar((char) targets.size());
        targets.forEach(target -> out.putChar((char) target.node).putInt(target.epoch).putLong(target.number));
        return out.put(message).array();
    }

    /** Null if it is malformed. */
    public static @Nullable RoutedMessage read(byte[] bytes) {
        if (bytes.length < HEADER_SIZE) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int origin = in.getChar();
        long life = in.getLong();
        int count = in.getChar();
        if (count == 0 || count * TARGET_SIZE > in.remaining()) {
            return null;
        }
        List<Target> targets = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            targets.add(new Target(in.getChar(), in.getInt(), in.getLong()));
        }
        byte[] message = new byte[in.remaining()];
        in.get(message);
        return new RoutedMessage(origin, life, targets, message);
    }
}
