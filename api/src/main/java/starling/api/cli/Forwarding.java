package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import starling.api.operation.OperationError;
import starling.core.forwarding.ForwardingTarget;
import starling.core.text.TerminalText;

/** The RTP forwarding of one sender to this machine. It lasts until it is closed. */
@NullMarked
final class Forwarding implements AutoCloseable {
    private static final String START = "Sora_20170814.StartForwardingRtp";
    private static final String STOP = "Sora_20170814.StopForwardingRtp";
    private static final int NAMED_SENDERS = 10;
    /** What the node says of a forwarding that has ended with its connection. */
    private static final List<String> ENDED = List.of(OperationError.RTP_FORWARDING_NOT_FOUND.text(),
            OperationError.CONNECTION_NOT_FOUND.text());
    /** Below the ports that the kernel hands out by itself. */
    private static final int FIRST_PORT = 5_004;
    private static final int LAST_PORT = 10_000;
    /** RTP and RTCP, of audio and video. */
    private static final int PORTS = 4;

    private final ApiClient api;
    private final ObjectNode ids;
    private final InetAddress here;
    private final int port;
    private final String sdp;
    private final String brokenOff;
    private boolean closed;
    private boolean endedByNode;

    /** @param brokenOff begins the error of {@link #close} */
    Forwarding(ApiClient api, String channel, String sender, InetAddress here, String brokenOff)
            throws CommandException {
        this.api = api;
        this.ids = ApiClient.body().put("channel_id", channel).put("connection_id", sender);
        this.here = here;
        this.port = freePorts(here, sender.hashCode(), 0);
        this.brokenOff = brokenOff;
        ObjectNode request = ids.deepCopy().put("ip_address", here.getHostAddress()).put("audio_port", port)
                .put("video_port", port + 2);
        JsonNode answer;
        try {
            answer = api.call(START, request);
        } catch (CommandException e) {
            // The ports follow from the connection and were free a moment ago: a forwarding to them is what a killed run has left.
            if (!OperationError.RTP_FORWARDING_ALREADY_STARTED.text().equals(e.error())
                    || !String.valueOf(e.getMessage())
                            .contains(new ForwardingTarget(here, port, port + 2).text())) {
                throw e;
            }
            api.call(STOP, ids);
            answer = api.call(START, request);
        }
        this.sdp = answer.path("sdp").asText();
    }

    String sdp() {
        return sdp;
    }

    boolean hasH264() {
        return sdp.contains(" H264/");
    }

    int port() {
        return port;
    }

    InetAddress address() {
        return here;
    }

    /** Where the packets arrive, for messages. */
    String ports() {
        return here.getHostAddress() + ", UDP " + port + " to " + (port + PORTS - 1);
    }

    /** Whether {@link #close} found it ended already, as when the sender has left. */
    boolean wasEndedByNode() {
        return endedByNode;
    }

    /** Fails if the node is gone, which FFmpeg takes for a good end. */
    @Override
    public void close() throws CommandException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            api.call(STOP, ids);
        } catch (CommandException e) {
            if (!ENDED.contains(e.error())) {
                throw new CommandException(CommandException.FAILED, brokenOff + ": " + e.getMessage());
            }
            endedByNode = true;
        }
    }

    /** The first of as many free ports as it takes, other than those from {@code taken} on. */
    static int freePorts(InetAddress here, int chance, int taken) throws CommandException {
        int places = (LAST_PORT - FIRST_PORT) / PORTS;
        for (int i = 0; i < places; i++) {
            int first = FIRST_PORT + Math.floorMod(chance + i, places) * PORTS;
            if (first != taken && areFree(here, first)) {
                return first;
            }
        }
        throw new CommandException(CommandException.FAILED, here.getHostAddress() + " has no free UDP ports from "
                + FIRST_PORT + " to " + LAST_PORT + " (expected: an address of this machine, by --address)");
    }

    private static boolean areFree(InetAddress here, int first) {
        try {
            for (int port = first; port < first + PORTS; port++) {
                new DatagramSocket(port, here).close();
            }
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    static String onlySender(ApiClient api, String channel) throws CommandException {
        JsonNode all = api.call("Sora_20201013.ListChannelConnections",
                ApiClient.body().put("channel_id", channel));
        List<JsonNode> senders = StreamSupport.stream(all.spliterator(), false)
                .filter(one -> one.has("audio_codec_type") || one.has("video_codec_type")).toList();
        if (senders.size() == 1) {
            return senders.get(0).path("connection_id").asText();
        }
        throw new CommandException(CommandException.FAILED, senders.size() + " send in " + channel
                + " (expected: one, or a connection_id behind the channel)"
                + senders.stream().limit(NAMED_SENDERS).map(one -> "\n  " + one.path("connection_id").asText() + "  "
                        + TerminalText.line(one.path("name").asText(one.path("client_id").asText())))
                        .collect(Collectors.joining()));
    }
}
