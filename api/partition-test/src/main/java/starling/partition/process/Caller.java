package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import starling.load.media.PayloadStamp;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** A client of the system test. It sends stamped audio, and writes what it experiences into the history. */
@NullMarked
abstract class Caller {
    /** The longest Opus packet, which keeps the packet rate low. */
    static final int PACKET_MILLIS = 120;
    /** Two SILK frames of 60 ms (RFC 6716 section 3.1). */
    private static final byte OPUS_TOC = 0x19;
    private static final int OPUS_BYTES = 61;

    final History history;
    final Client client;
    final int number;

    Caller(History history, Client client) {
        this.history = history;
        this.client = client;
        this.number = history.clients.indexOf(client);
    }

    /** Completes when it has joined, or exceptionally. */
    abstract CompletableFuture<?> join(NodeFiles node);

    /** Sends the next packet. */
    abstract void speak();

    abstract void leave();

    /** The fields of {@code connect} by which the backend recognizes it. */
    final ObjectNode credentials() {
        ObjectNode fields = Testbed.JSON.createObjectNode();
        fields.putObject("metadata").put("access_token", Integer.toString(number));
        return fields;
    }

    /** An Opus packet behind an empty header. */
    final byte[] packet(int headerBytes, int index) {
        byte[] packet = new byte[headerBytes + OPUS_BYTES];
        packet[headerBytes] = OPUS_TOC;
        PayloadStamp.writeAudio(packet, number, index, System.nanoTime());
        return packet;
    }

    final void onStamp(byte[] b, int off) {
        history.packets.add(new History.Packet(history.clients.get(PayloadStamp.sender(b, off)), client,
                history.at(PayloadStamp.sendNanos(b, off)), history.now()));
    }

    final void onMessage(JsonNode message) {
        String type = message.path("event_type").asText();
        if (type.equals("connection.created") || type.equals("connection.destroyed")) {
            client.notices.add(new Client.Notice(history.now(), type, message.path("connection_id").asText()));
        }
    }

    final void onNode(String host, boolean takeover) {
        client.places.add(new Client.Place(history.now(), NodeFiles.numberOf(host), takeover));
        note((takeover ? "is taken over by node " : "is on node ") + NodeFiles.numberOf(host));
    }

    final void onEnd(String reason) {
        if (Math.min(client.ended, client.left) == History.NEVER) {
            client.ended = history.now();
            note("ends: " + reason);
        }
    }

    final void note(String text) {
        history.note(history.now(), client.channel, client + " " + text);
    }
}
