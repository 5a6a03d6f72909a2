package starling.media.engine.node;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import starling.core.buffer.BigEndian;
import starling.core.ice.IceCredentials;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunKey;
import starling.core.stun.StunType;
import starling.core.stun.StunWriter;

/** Straight to the node's TCP candidate. */
final class FramedWire implements Wire {
    final Socket socket;
    private final byte[] in = new byte[4_096];
    private final int atOnce;
    private int length;

    /** @param atOnce so many bytes are written at a time */
    FramedWire(Socket socket, int atOnce) throws IOException {
        this.socket = socket;
        this.atOnce = atOnce;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TICK_MILLIS);
    }

    static byte[] framed(byte[] datagram) {
        return ByteBuffer.allocate(2 + datagram.length).putShort((short) datagram.length).put(datagram).array();
    }

    /** With the client's name fragment {@code client}. */
    static byte[] check(IceCredentials server) {
        StunWriter writer = new StunWriter(256).begin(StunType.BINDING_REQUEST, 1, 2)
                .text(StunAttribute.USERNAME, server.ufrag() + ":client").number64(StunAttribute.ICE_CONTROLLED, 0)
                .integrity(StunKey.shortTerm(server.password())).fingerprint();
        return framed(Arrays.copyOf(writer.bytes(), writer.length()));
    }

    @Override
    public void send(byte[] b, int off, int len) throws IOException {
        byte[] frame = framed(Arrays.copyOfRange(b, off, off + len));
        for (int i = 0; i < frame.length; i += atOnce) {
            socket.getOutputStream().write(frame, i, Math.min(atOnce, frame.length - i));
        }
    }

    @Override
    public int receive(byte[] b) throws IOException {
        for (int missing = missing(); missing > 0; missing = missing()) {
            try {
                int read = socket.getInputStream().read(in, length, missing);
                if (read < 0) {
                    throw new EOFException("the node has closed the connection");
                }
                length += read;
            } catch (SocketTimeoutException e) {
                return 0;
            }
        }
        int size = length - 2;
        System.arraycopy(in, 2, b, 0, size);
        length = 0;
        return size;
    }

    private int missing() {
        return 2 + (length < 2 ? 0 : BigEndian.u16(in, 0)) - length;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
