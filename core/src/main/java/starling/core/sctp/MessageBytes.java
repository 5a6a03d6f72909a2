package starling.core.sctp;

import java.util.function.IntConsumer;

/** What a message says, and how its memory is counted while associations hold it. Several may send the same bytes. */
public final class MessageBytes {
    private final byte[] bytes;
    private final int ownBytes;
    private final IntConsumer shared;
    private int holders;

    private MessageBytes(byte[] bytes, int ownBytes, IntConsumer shared) {
        this.bytes = bytes;
        this.ownBytes = ownBytes;
        this.shared = shared;
    }

    /** For one association, which counts all of it. */
    public static MessageBytes own(byte[] bytes) {
        return partOf(bytes, 1);
    }

    /**
     * For one of several associations that send the same array on different threads.
     *
     * @param sharers how many they are: each counts for its part
     */
    public static MessageBytes partOf(byte[] bytes, int sharers) {
        return new MessageBytes(bytes, bytes.length / sharers, more -> {});
    }

    /**
     * For any number of associations of one thread. They count nothing: the memory is taken once, until the last of them has sent it for
     * good or is over.
     *
     * @param memory told how many more bytes are held from now on, or how many fewer
     */
    public static MessageBytes shared(byte[] bytes, IntConsumer memory) {
        return new MessageBytes(bytes, 0, memory);
    }

    /** Not to be changed. */
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    /** What it counts for an association that holds it. */
    int ownBytes() {
        return ownBytes;
    }

    /** One more association has it to send, or somebody keeps it for one. */
    public void hold() {
        if (holders++ == 0) {
            shared.accept(bytes.length);
        }
    }

    /** One fewer. */
    public void release() {
        if (--holders == 0) {
            shared.accept(-bytes.length);
        }
    }
}
