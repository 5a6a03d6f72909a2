package starling.partition.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import starling.core.agent.AgentLink;
import starling.core.signaling.Label;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** A client's side of Sora's signaling, WHIP or the agent protocol. It accepts every offer. */
final class SignalingModel {
    private static final String DISCONNECT = "{\"type\":\"disconnect\",\"reason\":\"NO-ERROR\"}";
    private static final String WHIP_OFFER = String.join("\r\n", "v=0", "o=- 1 1 IN IP4 0.0.0.0", "s=-", "t=0 0",
            "a=group:BUNDLE 0", "m=audio 9 UDP/TLS/RTP/SAVPF 111", "c=IN IP4 0.0.0.0", "a=ice-ufrag:whip",
            "a=ice-pwd:thePasswordOfTheWhipClient", "a=fingerprint:sha-256 AB" + ":CD".repeat(31), "a=setup:actpass",
            "a=mid:0", "a=sendonly", "a=rtcp-mux", "a=rtpmap:111 opus/48000/2", "a=ssrc:1 cname:whip", "");
    /** Only the media loop would use it. */
    private static final AgentLink AGENT = (AgentLink) Proxy.newProxyInstance(AgentLink.class.getClassLoader(),
            new Class<?>[]{AgentLink.class}, (link, method, arguments) -> {
                throw new UnsupportedOperationException(method.getName());
            });

    final CompletableFuture<Boolean> joined = new CompletableFuture<>();
    /** Everything that it has received. */
    final List<JsonNode> received = new ArrayList<>();
    /** May change {@code connect}. */
    Consumer<ObjectNode> options = connect -> {};
    InetAddress address = InetAddress.getLoopbackAddress();
    String endReason = "";

    private final SimulatedCluster cluster;
    private final History history;
    private final ClientModel transport;
    private final Client client;
    /** The nodes whose candidates it checks. */
    private final Set<Integer> offered = new HashSet<>();
    private int standby;
    private Socket socket;
    private String serverUfrag = "";
    private int restarts;
    private boolean switched;

    SignalingModel(SimulatedCluster cluster, ClientModel transport) {
        this.cluster = cluster;
        this.history = cluster.history();
        this.transport = transport;
        this.client = transport.client;
    }

    void connect(int node, boolean redirected) {
        ObjectNode connect = Testbed.JSON.createObjectNode().put("type", "connect").put("channel_id", client.channel)
                .put("role", client.isViewer() ? "recvonly" : "sendrecv").put("redirect", redirected);
        connect.putObject("metadata").put("access_token", Integer.toString(history.clients.indexOf(client)));
        if (!client.previousId.isEmpty()) {
            connect.putObject("starling_resume").put("previous_connection_id", client.previousId);
        }
        switch (client.kind) {
            case MOVABLE -> connect.put("video", false).put("data_channel_signaling", true)
                    .put("ignore_disconnect_websocket", true);
            case WEBSOCKET -> connect.put("video", false).put("data_channel_signaling", false);
            case WHIP -> connect.put("role", "sendonly").put("sdp", WHIP_OFFER);
            case AGENT -> offered.add(node);
        }
        options.accept(connect);
        cluster.process(node).ifPresentOrElse(process -> {
            socket = new Socket(process);
            socket.write(connect.toString());
        }, () -> onEnd("connection refused"));
    }

    boolean isOffered(int node) {
        return offered.contains(node) || node == standby;
    }

    void receive(JsonNode message, boolean dataChannel) {
        received.add(message);
        if (!Set.of("ping", "redirect", "refused", "waiting_room.waiting")
                .contains(message.path(message.has("event_type") ? "event_type" : "type").asText())) {
            client.informed = Math.min(client.informed, history.now());
        }
        switch (message.path("type").asText()) {
            case "offer" -> socket.write(answer("answer", message));
            case "re-offer" -> reply(Label.SIGNALING, answer("re-answer", message), dataChannel);
            case "answer" -> offered.add(socket.process.number);
            case "ping" -> socket.write("{\"type\":\"pong\"}");
            case "req-stats" -> reply(Label.STATS, "{\"type\":\"stats\",\"reports\":[]}", dataChannel);
            case "redirect" -> {
                socket.end();
                connect(Testbed.numberOf(URI.create(message.path("location").asText()).getHost()), true);
            }
            case "switched" -> {
                switched = true;
                onJoined();
            }
            case "close", "refused" -> onEnd("closed by the server: " + message.path("reason").asText());
            default -> {
                cluster.outputs.notified(client, message);
                String type = message.path("event_type").asText();
                if (type.equals("connection.created") || type.equals("connection.destroyed")) {
                    client.notices.add(new Client.Notice(history.now(), type, message.path("connection_id").asText()));
                }
            }
        }
    }

    private void reply(Label label, String text, boolean dataChannel) {
        if (dataChannel) {
            transport.send(label, text);
        } else {
            socket.write(text);
        }
    }

    /** Mirrors the offer. New ICE credentials of the server restart ICE. */
    private String answer(String type, JsonNode offer) {
        StringBuilder sdp = new StringBuilder();
        int offeredStandby = 0;
        for (String line : offer.path("sdp").asText().lines().toList()) {
            if (line.startsWith("a=candidate:standby")) {
                offeredStandby = Testbed.numberOf(line.split(" ", -1)[4]);
            } else if (line.startsWith("a=candidate:")) {
                offered.add(Testbed.numberOf(line.split(" ", -1)[4]));
            } else if (line.startsWith("a=ice-ufrag:")) {
                restarts += line.equals(serverUfrag) ? 0 : 1;
                serverUfrag = line;
                sdp.append("a=ice-ufrag:client").append(restarts).append("\r\n");
            } else if (!line.startsWith("a=ssrc") && !line.equals("a=end-of-candidates")) {
                sdp.append(switch (line) {
                    case "a=setup:actpass" -> "a=setup:active";
                    case "a=sendonly" -> "a=recvonly";
                    case "a=recvonly" -> "a=sendonly";
                    default -> line;
                }).append("\r\n");
            }
        }
        if (offeredStandby != 0 && offeredStandby != client.standby) {
            note("is offered standby node " + offeredStandby);
        }
        client.standby = offeredStandby;
        standby = offeredStandby == 0 ? standby : offeredStandby;
        transport.wake();
        return Testbed.JSON.createObjectNode().put("type", type).put("sdp", sdp.toString()).toString();
    }

    void onMedia() {
        if (client.kind != Client.Kind.MOVABLE) {
            onJoined();
        }
    }

    private void onJoined() {
        if (!joined.isDone()) {
            client.joined = history.now();
            joined.complete(true);
        }
    }

    void onEnd(String reason) {
        if (Math.min(client.ended, client.left) == History.NEVER) {
            client.ended = history.now();
            endReason = reason;
            note("ends: " + reason);
        }
        joined.complete(false);
    }

    void leave() {
        if (switched) {
            transport.send(Label.SIGNALING, DISCONNECT);
        } else if (socket != null) {
            socket.write(DISCONNECT);
        }
        if (socket != null && client.kind != Client.Kind.WHIP) {
            socket.end();
        }
    }

    void note(String text) {
        history.note(history.now(), client.channel, client + " " + text);
    }

    /** The WebSocket or the WHIP resource. No fault cuts it, except the end of its process. */
    private final class Socket implements SignalingSocket {
        private final SimulatedProcess process;
        private SignalingInput input;
        private boolean open = true;

        Socket(SimulatedProcess process) {
            this.process = process;
            process.host.post(transport.delayNanos, () -> input = process.node.accept(this));
            process.host.atEnd(() -> closed("connection reset"));
        }

        void write(String text) {
            process.host.post(transport.delayNanos, () -> input.text(text));
        }

        void end() {
            open = false;
            process.host.post(transport.delayNanos, () -> input.closed());
        }

        private void closed(String reason) {
            cluster.queue.world.post(transport.delayNanos, () -> {
                if (open && !switched && (client.kind != Client.Kind.WHIP || !joined.isDone())) {
                    onEnd(reason);
                }
                end();
            });
        }

        @Override
        public boolean send(String text) {
            if (process.host.isAlive()) {
                cluster.queue.world.post(transport.delayNanos, () -> {
                    if (open) {
                        receive(Testbed.json(text), false);
                    }
                });
            }
            return true;
        }

        @Override
        public void close(int code, String reason) {
            if (process.host.isAlive()) {
                closed("closed by the server: " + code + " " + reason);
            }
        }

        @Override
        public boolean offers() {
            return client.kind == Client.Kind.WHIP;
        }

        @Override
        public Optional<AgentLink> agent() {
            return client.kind == Client.Kind.AGENT ? Optional.of(AGENT) : Optional.empty();
        }

        @Override
        public InetAddress client() {
            return address;
        }

        @Override
        public void handled(String text) {}

        @Override
        public void authorize() {}
    }
}
