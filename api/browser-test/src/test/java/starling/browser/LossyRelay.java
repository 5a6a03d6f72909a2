package starling.browser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import starling.load.media.Bottleneck;

/**
 * A UDP relay between clients and the TURN ports of nodes that loses and delays packets in one direction or both. Which packets
 * it loses follows from the seed and their order alone. In each direction its clients share one line, which carries as
 * much as comes until {@link #carry} says otherwise. Every client address gets a socket of its own towards the node.
 */
final class LossyRelay implements AutoCloseable {
    /** A way through the relay. */
    enum Direction {
        /** From the client to the node. */
        UP,
        /** From the node to the client. */
        DOWN
    }

    /**
     * What is done to the packets of some directions.
     *
     * @param loss the share of packets that get lost, whatever the burst
     * @param burst how many media packets in a row get lost at a time; RTCP, padding and all else get lost one by one
     * @param jitterNanos each packet is delayed by a random time up to this on top, so that later ones can overtake it
     */
    record Impairment(Set<Direction> directions, double loss, int burst, long delayNanos, long jitterNanos) {
        Impairment(Direction direction, double loss, long delayNanos) {
            this(Set.of(direction), loss, 1, delayNanos, 0);
        }

        /** @param delayNanos each way */
        static Impairment bothWays(double loss, int burst, long delayNanos) {
            return new Impairment(Set.of(Direction.values()), loss, burst, delayNanos, 0);
        }

        Impairment withJitter(long nanos) {
            return new Impairment(directions, loss, burst, delayNanos, nanos);
        }
    }

    private record Delayed(long dueNanos, long order, DatagramChannel through, InetSocketAddress to,
            byte[] packet) implements Comparable<Delayed> {
        @Override
        public int compareTo(Delayed other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    /** A socket clients send to, and the node behind it; or a client, and its socket towards the node. */
    private record Listener(DatagramChannel channel, InetSocketAddress node) {}

    private record Flow(Listener listener, InetSocketAddress client, DatagramChannel towardsNode) {}

    /** A packet that was read in this turn. */
    private record Arrived(Direction direction, DatagramChannel through, InetSocketAddress to, byte[] packet) {}

    /** Of a line that is too thin; what would wait for longer is lost. */
    static final Duration QUEUE = Duration.ofMillis(400);

    /** How exactly it is known when a packet came, and when one leaves. */
    private static final long TURN_MILLIS = 2;
    /** Holds what comes while this machine is busy with something else. */
    private static final int RECEIVE_BUFFER = 4 << 20;

    private final Impairment impairment;
    private final Random random;
    private final Map<Direction, Bottleneck> lines = Map.of(Direction.UP, new Bottleneck(0, QUEUE), Direction.DOWN,
            new Bottleneck(0, QUEUE));
    private final Map<Direction, Integer> restOfBurst = new EnumMap<>(Direction.class);
    private final Selector selector = Selector.open();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Map<InetSocketAddress, Flow> flows = new HashMap<>();
    private final List<Arrived> arrived = new ArrayList<>();
    private final PriorityQueue<Delayed> delayed = new PriorityQueue<>();
    private final Map<Long, Integer> lostBySsrc = new ConcurrentHashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(65_536);
    private final Thread thread = new Thread(this::run, "lossy-relay");
    private long order;
    private volatile boolean lossless;
    private volatile BiPredicate<Direction, byte[]> chosen = (direction, datagram) -> false;
    private volatile boolean closing;

    LossyRelay(List<InetSocketAddress> nodes, Impairment impairment, long seed) throws IOException {
        this.impairment = impairment;
        this.random = new Random(seed);
        for (InetSocketAddress node : nodes) {
            DatagramChannel channel = open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            channel.register(selector, SelectionKey.OP_READ, new Listener(channel, node));
            addresses.put(text(node), text((InetSocketAddress) channel.getLocalAddress()));
        }
        thread.setDaemon(true);
        thread.start();
    }

    private static DatagramChannel open(InetSocketAddress local) throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
        channel.bind(local);
        return channel;
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    /** The address clients use in place of the node's. */
    Map<String, String> addresses() {
        return addresses;
    }

    /** What the line carries from now on in one direction, kbit/s; 0 = as much as comes. */
    void carry(Direction direction, int kilobitsPerSecond) {
        lines.get(direction).carry(kilobitsPerSecond);
    }

    /** From now on nothing gets lost but what the line cannot carry. */
    void loseNoMore() {
        lossless = true;
    }

    /** Ends {@link #loseNoMore}. */
    void loseAgain() {
        lossless = false;
    }

    /** Also loses the datagrams that the rule chooses. It runs on the relay's thread. */
    void lose(BiPredicate<Direction, byte[]> rule) {
        chosen = rule;
    }

    /** How many RTP packets of a stream were lost here. */
    int lost(long ssrc) {
        return lostBySsrc.getOrDefault(ssrc, 0);
    }

    private void run() {
        try {
            long before = System.nanoTime();
            while (selector.isOpen()) {
                selector.select(this::read, TURN_MILLIS);
                long now = System.nanoTime();
                passArrived(before, now);
                sendDue();
                before = now;
            }
        } catch (IOException | UncheckedIOException | ClosedSelectorException | CancelledKeyException e) {
            if (!closing) {
                throw new IllegalStateException("the relay has failed", e);
            }
        }
    }

    /** After a late turn many have come: one after the other, not all at once, which would be too much for the line. */
    private void passArrived(long before, long now) {
        for (int i = 0; i < arrived.size(); i++) {
            pass(arrived.get(i), before + (now - before) * (i + 1) / arrived.size());
        }
        arrived.clear();
    }

    private void read(SelectionKey key) {
        try {
            DatagramChannel channel = (DatagramChannel) key.channel();
            for (;;) {
                buffer.clear();
                InetSocketAddress source = (InetSocketAddress) channel.receive(buffer);
                if (source == null) {
                    return;
                }
                byte[] packet = Arrays.copyOf(buffer.array(), buffer.position());
                if (key.attachment() instanceof Listener listener) {
                    Flow flow = flow(source, listener);
                    arrived.add(new Arrived(Direction.UP, flow.towardsNode(), listener.node(), packet));
                } else {
                    Flow flow = (Flow) key.attachment();
                    arrived.add(new Arrived(Direction.DOWN, flow.listener().channel(), flow.client(), packet));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Flow flow(InetSocketAddress client, Listener listener) throws IOException {
        Flow known = flows.get(client);
        if (known != null && known.listener().equals(listener)) {
            return known;
        }
        DatagramChannel towardsNode = open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Flow flow = new Flow(listener, client, towardsNode);
        towardsNode.register(selector, SelectionKey.OP_READ, flow);
        flows.put(client, flow);
        return flow;
    }

    private void pass(Arrived one, long atNanos) {
        boolean impaired = impairment.directions().contains(one.direction());
        long passed = chosen.test(one.direction(), one.packet()) || (impaired && !lossless && loses(one))
                ? Bottleneck.NEVER
                : lines.get(one.direction()).pass(one.packet().length, atNanos);
        if (passed == Bottleneck.NEVER) {
            RtpInDatagram.ssrc(one.packet()).ifPresent(ssrc -> lostBySsrc.merge(ssrc, 1, Integer::sum));
            return;
        }
        long due = impaired ? passed + impairment.delayNanos() + jitter() : passed;
        delayed.add(new Delayed(due, order++, one.through(), one.to(), one.packet()));
    }

    private boolean loses(Arrived one) {
        double loss = impairment.loss();
        if (!RtpInDatagram.isMedia(one.packet())) {
            return random.nextDouble() < loss;
        }
        int burst = impairment.burst();
        int rest = restOfBurst.getOrDefault(one.direction(), 0);
        // Bursts that begin with probability p lose p * burst packets for every 1 - p that pass.
        if (rest == 0 && random.nextDouble() < loss / (burst - loss * (burst - 1))) {
            rest = burst;
        }
        restOfBurst.put(one.direction(), Math.max(0, rest - 1));
        return rest > 0;
    }

    private long jitter() {
        return impairment.jitterNanos() == 0 ? 0 : random.nextLong(impairment.jitterNanos());
    }

    private void sendDue() throws IOException {
        long now = System.nanoTime();
        while (!delayed.isEmpty() && delayed.peek().dueNanos() - now <= 0) {
            Delayed due = delayed.poll();
            due.through().send(ByteBuffer.wrap(due.packet()), due.to());
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        closing = true;
        for (SelectionKey key : List.copyOf(selector.keys())) {
            key.channel().close();
        }
        selector.close();
        thread.join();
    }
}
