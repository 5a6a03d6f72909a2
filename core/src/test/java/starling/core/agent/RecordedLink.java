package starling.core.agent;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Keeps the messages for an agent, in hex. */
final class RecordedLink implements AgentLink {
    final List<String> sent = new ArrayList<>();

    @Override
    public void send(byte[] header, int headerLength, byte[] payload, int offset, int length) {
        sent.add(HexFormat.of().formatHex(header, 0, headerLength)
                + HexFormat.of().formatHex(payload, offset, offset + length));
    }

    @Override
    public void acquire() {}

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void receive(AgentLink.Listener listener) {}

    @Override
    public void ping() {}

    @Override
    public boolean flush(int heldBytes) {
        return true;
    }

    @Override
    public void release() {}
}
