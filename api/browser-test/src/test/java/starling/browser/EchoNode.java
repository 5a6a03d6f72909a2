package starling.browser;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import starling.core.client.ClientQuirks;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.DataChannels;
import starling.core.ice.IceCredentials;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.RemoteTransport;
import starling.core.media.TransportKind;
import starling.core.sdp.Answer;
import starling.core.sdp.Negotiation;
import starling.core.sdp.OwnMedia;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaNode;
import starling.media.engine.MediaStats;
import starling.media.engine.node.EventLoopMediaNode;

/** A media node alone, in this process, that sends back whatever comes by data channel. */
final class EchoNode implements AutoCloseable {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final MediaNode node;

    private EchoNode(MediaNode node) {
        this.node = node;
    }

    static EchoNode start() throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        return new EchoNode(EventLoopMediaNode.start(new EngineSettings(loopback, loopback, 1, 0, true, "starling",
                IceTimers.DEFAULT, TimeUnit.MINUTES.toNanos(1), Optional.empty(), Optional.empty(),
                SenderLimits.STANDARD,
                Optional.of(new TurnTcpSettings(true, 0, true, 0, false, Optional.empty(), 443))),
                InstantSource.system()));
    }

    Connection open(List<ChannelOffer> channels) {
        return new Connection(channels);
    }

    @Override
    public void close() {
        node.close();
    }

    /** One client. Messages of the channel {@code text} go back as text. */
    final class Connection implements MediaEvents {
        private final ConnectionId id = ConnectionId.random(RANDOM, 0);
        private final List<ChannelOffer> channels;
        private final LocalTransport transport;
        private final CompletableFuture<MediaCloseReason> closed = new CompletableFuture<>();
        private final IceCredentials renewed = IceCredentials.random(RANDOM);
        private Negotiation negotiation;
        private volatile String trouble = "";

        private Connection(List<ChannelOffer> channels) {
            this.channels = channels;
            this.transport = node.open(id, new ChannelId("room"), this);
        }

        InetSocketAddress address() {
            return transport.candidates().get(0);
        }

        /**
         * The offer, and a configuration for the client's connection.
         *
         * @param reached where the client finds the node: {@link #address}, or that of a relay before it
         * @param server what else the client takes the node for, {@code stun} or {@code turn}; empty: nothing
         */
        ObjectNode offer(InetSocketAddress reached, String server) {
            negotiation = new Negotiation(
                    new LocalTransport(transport.iceUfrag(), transport.icePassword(), transport.fingerprint(),
                            List.of(reached), List.of(), transport.turnUsername(), transport.turnPassword()),
                    new OwnMedia(List.of(), false, false, 0, true, List.of()), ClientQuirks.UNKNOWN, RANDOM);
            ObjectNode offer = Driver.parameters().put("sdp", negotiation.offer());
            ObjectNode configuration = offer.putObject("configuration");
            configuration.put("iceTransportPolicy", server.equals("turn") ? "relay" : "all");
            String host = reached.getAddress().getHostAddress();
            configuration.putArray("iceAdditionalHostAddresses").add(host);
            // werift takes more than the 65,536 bytes that it says, but has to be told.
            configuration.put("maxMessageSize", DataChannels.MAX_MESSAGE_BYTES);
            configuration.putArray("iceServers");
            if (!server.isEmpty()) {
                configuration.withArray("iceServers").addObject()
                        .put("urls", server + ":" + host + ":" + reached.getPort())
                        .put("username", transport.turnUsername()).put("credential", transport.turnPassword());
            }
            return offer;
        }

        void answer(String sdp) {
            Answer answer = negotiation.answer(sdp).orElseThrow(() -> new AssertionError("refused\n" + sdp));
            node.connect(id, answer.transport(), channels);
        }

        /** With all TURN servers of the node, which the client need not use. */
        ObjectNode offerAnyWay() {
            ObjectNode offer = offer(address(), "");
            ObjectNode server = offer.withArray("/configuration/iceServers").addObject()
                    .put("username", transport.turnUsername()).put("credential", transport.turnPassword());
            transport.turnUrls().forEach(server.putArray("urls")::add);
            return offer;
        }

        /** ICE is to begin anew, with a TCP candidate beside that for UDP. */
        ObjectNode offerAnewWithTcp() {
            String port = transport.turnUrls().get(1).replaceAll(".*:(\\d+)\\?.*", "$1");
            negotiation.restartIce(renewed);
            return Driver.parameters().put("sdp", negotiation.offer().replace("a=end-of-candidates",
                    "a=candidate:2 1 tcp 1520435199 127.0.0.1 " + port
                            + " typ host tcptype passive\r\na=end-of-candidates"));
        }

        void answerAnew(String sdp) {
            RemoteTransport client = negotiation.answer(sdp).orElseThrow().transport();
            node.restart(id, renewed, new IceCredentials(client.iceUfrag(), client.icePassword()));
        }

        /** Ends it from this side; {@link #closed} follows. */
        void close() {
            node.close(id);
        }

        CompletableFuture<MediaCloseReason> closed() {
            return closed;
        }

        /** Why data channels ended though nobody wanted that; empty if they did not. */
        String trouble() {
            return trouble;
        }

        @Override
        public void dataChannelMessage(int channel, byte[] message) {
            node.send(id, channel, channels.get(channel).label().equals("text"), message);
        }

        @Override
        public void dataChannelsClosed(boolean byClient) {
            trouble = "closed by the " + (byClient ? "client" : "node");
        }

        @Override
        public void connected(TransportKind transport, long setupNanos) {
            // messages show it
        }

        @Override
        public void iceStateChanged(String previous, String current) {
            // messages show it
        }

        @Override
        public void closed(MediaCloseReason reason, MediaStats last) {
            closed.complete(reason);
        }
    }
}
