package starling.media.engine.layer;

import java.nio.ByteBuffer;

/**
 * The truth about a packet of a {@link LayeredEncoder}, in its last bytes, where no node looks.
 *
 * @param index of the packet among the {@code count} of its spatial layer
 * @param references bit n: it refers to the same spatial layer n frames back; bit 0: to the spatial layer below in this frame
 */
public record FrameStamp(int frame, int spatial, int temporal, int index, int count, int references) {
    private static final int BYTES = 9;

    public static FrameStamp of(byte[] packet) {
        ByteBuffer b = ByteBuffer.wrap(packet, packet.length - BYTES, BYTES);
        return new FrameStamp(b.getInt(), b.get(), b.get(), b.get(), b.get(), b.get());
    }

    void write(byte[] packet) {
        ByteBuffer.wrap(packet, packet.length - BYTES, BYTES).putInt(frame).put((byte) spatial).put((byte) temporal)
                .put((byte) index).put((byte) count).put((byte) references);
    }
}
