package starling.core.agent;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.BigEndian;
import starling.core.codec.OpusLength;
import starling.core.id.ConnectionId;

/** Reads and writes the binary messages of {@code docs/agents.md}. Audio allocates nothing. Not thread safe. */
@NullMarked
public final class AgentFrames {
    static final int AUDIO = 1;
    static final int CLEAR = 2;
    static final int MARK = 3;
    private static final int MESSAGE = 4;
    private static final int SPEAKING = 5;
    /** Type and level of the agent's audio. */
    static final int AUDIO_HEADER = 2;
    private static final int MARK_BYTES = 5;
    /** With RTP, SRTP and TURN around it, this still fits into one datagram. */
    private static final int MAX_OPUS_BYTES = 1_200;
    /** Type, connection id, and the longest label with its length. */
    private static final int MAX_HEADER_BYTES = 1 + 26 + 1 + 255;

    /** What an agent asks for. */
    public interface Requests {
        /** Valid audio or a valid mark, for {@link Playout#add}. */
        void enqueue(byte[] frame, int length);

        void clear();

        void message(String label, byte[] data);

        void fail(AgentFault fault);
    }

    private final AgentLink link;
    private final ByteBuffer header = ByteBuffer.allocate(MAX_HEADER_BYTES);

    public AgentFrames(AgentLink link) {
        this.link = link;
    }

    /** Calls exactly one method of {@code to}. */
    public static void read(byte[] b, int length, Requests to) {
        int type = length == 0 ? 0 : b[0];
        int opusBytes = length - AUDIO_HEADER;
        if (type == AUDIO && (opusBytes > MAX_OPUS_BYTES || OpusLength.samples(b, AUDIO_HEADER, opusBytes) == 0)) {
            to.fail(AgentFault.NOT_OPUS);
        } else if (type == AUDIO || (type == MARK && length == MARK_BYTES)) {
            to.enqueue(b, length);
        } else if (type == CLEAR && length == 1) {
            to.clear();
        } else if (type == MESSAGE && length > 1 && 2 + BigEndian.u8(b, 1) <= length) {
            int labelBytes = BigEndian.u8(b, 1);
            to.message(new String(b, 2, labelBytes, StandardCharsets.UTF_8),
                    Arrays.copyOfRange(b, 2 + labelBytes, length));
        } else {
            to.fail(AgentFault.INVALID_FRAME);
        }
    }

    void audio(ConnectionId speaker, long timestamp, int level, byte[] opus, int offset, int length) {
        begin(AUDIO, speaker).putInt((int) timestamp).put((byte) level);
        link.send(header.array(), header.position(), opus, offset, length);
    }

    void speaking(ConnectionId speaker, boolean speaking) {
        begin(SPEAKING, speaker).put((byte) (speaking ? 1 : 0));
        sendHeader();
    }

    void cleared(long droppedMillis) {
        begin(CLEAR).putInt((int) droppedMillis);
        sendHeader();
    }

    void mark(int id, boolean played) {
        begin(MARK).putInt(id).put((byte) (played ? 1 : 0));
        sendHeader();
    }

    public void message(ConnectionId sender, String label, byte[] data) {
        byte[] utf8 = label.getBytes(StandardCharsets.UTF_8);
        begin(MESSAGE, sender).put((byte) utf8.length).put(utf8);
        link.send(header.array(), header.position(), data, 0, data.length);
    }

    private ByteBuffer begin(int type) {
        return header.clear().put((byte) type);
    }

    private ByteBuffer begin(int type, ConnectionId connection) {
        begin(type);
        String id = connection.value();
        for (int i = 0; i < id.length(); i++) {
            header.put((byte) id.charAt(i));
        }
        return header;
    }

    private void sendHeader() {
        link.send(header.array(), header.position(), header.array(), 0, 0);
    }
}
