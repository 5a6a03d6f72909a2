package starling.media.engine.node;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.ClientChannels;
import starling.core.datachannel.DataChannels;
import starling.core.dtls.DtlsAssociation;
import starling.core.id.BundleId;
import starling.core.limit.SharedBudget;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.MessagingTerms;
import starling.core.sctp.SctpEnd;

/** A client of a simulated node that exchanges messages with others, over real DTLS. Its first data channel is for signaling. */
final class MessagingClient implements ClientChannels.Output {
    /** What came, in its order. */
    final List<byte[]> heard = new ArrayList<>();
    final SimulatedNode node;
    final SimulatedHandshake transport;
    /** Whether it takes what comes. */
    boolean reads = true;
    private final DtlsAssociation dtls;
    private final ClientChannels dataChannels;

    MessagingClient(SimulatedNode node, int port, String bundle, MessagingChannel... declared) {
        this(node, port, shakeHands(node, port, bundle, declared));
    }

    /** Opens the data channels of a client whose transport is up. */
    MessagingClient(SimulatedNode node, int port, SimulatedHandshake transport) {
        this.node = node;
        this.transport = transport;
        dtls = transport.association();
        dataChannels = new ClientChannels(DataChannels.LOCAL_PORT, DataChannels.LOCAL_PORT, new Random(port),
                new SharedBudget(1 << 24).open("client", () -> {}), this);
        dtls.onApplicationData((b, off, len) -> dataChannels.onPacket(b, off, len, node.nowNanos()));
        transport.client.records = datagram -> {
            if (reads) {
                dtls.handle(datagram, 0, datagram.length);
            }
        };
        dataChannels.connect(node.nowNanos());
        SimulatedHandshake.await(node, "channels", () -> !events().isEmpty(), transport);
    }

    /** A client whose transport is up, and for which the node opens its channels next. */
    static SimulatedHandshake shakeHands(SimulatedNode node, int port, String bundle, MessagingChannel... declared) {
        Stream<ChannelOffer> offers = Stream.of(declared).map(MessagingChannel::offer);
        node.offers = Stream.concat(Stream.of(ChannelOffer.reliable("signaling")), offers).toList();
        node.messaging = Optional.of(new MessagingTerms(new BundleId(bundle), List.of(declared)));
        SimulatedHandshake client = new SimulatedHandshake(node, new InetSocketAddress("127.0.0.1", port));
        SimulatedHandshake.await(node, "handshake", client.start()::isComplete, client);
        SimulatedHandshake.await(node, "end of the server's side", () -> node.dtlsPool().running() == 0, client);
        return client;
    }

    /** Lets time pass until the condition holds. */
    static void await(String what, BooleanSupplier condition, MessagingClient... all) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not within 30 seconds: " + what);
            }
            pass(1, all);
            LockSupport.parkNanos(1_000);
        }
    }

    static void pass(int millis, MessagingClient... all) {
        for (int i = 0; i < millis; i++) {
            for (MessagingClient client : all) {
                client.onTime();
            }
            Stream.of(all).map(client -> client.node).distinct().forEach(node -> node.run(1));
        }
    }

    private void onTime() {
        if (reads && node.nowNanos() >= dataChannels.nextDeadlineNanos()) {
            dataChannels.onDeadline(node.nowNanos());
        }
        transport.deliver();
    }

    /** By the data channel that it declared at this place, from 0. */
    void say(int declared, byte[] message) {
        sayBy(2 * declared + 3, message);
    }

    void say(int declared, String message) {
        say(declared, message.getBytes(StandardCharsets.UTF_8));
    }

    /** @param id of the stream */
    void sayBy(int id, byte[] message) {
        if (!dataChannels.send(id, false, message, node.nowNanos())) {
            throw new AssertionError("message not taken for channel " + id);
        }
    }

    /** What came, as text. */
    List<String> texts() {
        return heard.stream().map(message -> new String(message, StandardCharsets.UTF_8)).toList();
    }

    /** What the node has told its owner. */
    List<String> events() {
        return transport.client.channelEvents;
    }

    @Override
    public void send(byte[] b, int off, int len) {
        dtls.send(b, off, len);
    }

    @Override
    public void opened(int id, ChannelOffer offer) {
        // its owner hears of that
    }

    @Override
    public void received(int id, boolean text, byte[] message) {
        heard.add(message);
    }

    @Override
    public void closed(int id) {
        // its owner hears of that
    }

    @Override
    public void ended(SctpEnd why) {
        // its owner hears of that
    }
}
