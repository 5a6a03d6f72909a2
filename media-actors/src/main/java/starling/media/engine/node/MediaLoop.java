package starling.media.engine.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.buffer.PacketBuffer;
import starling.core.settings.MediaIpv6;
import starling.core.stun.StunHeader;
import starling.core.stun.StunType;
import starling.media.engine.LoopCounter;
import starling.media.engine.MachineAddresses;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaLoad;
import starling.media.engine.loop.LoopCommands;
import starling.media.engine.loop.LoopCounters;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.relay.RelayLoop;
import starling.media.engine.relay.RelayNode;
import starling.media.engine.route.LoopExchange;
import starling.media.engine.route.ReceiverFeedback;
import starling.media.engine.route.SourceTable;
import starling.media.engine.session.SessionTable;
import starling.media.engine.wire.BatchingUdpPort;
import starling.media.engine.wire.ClientPorts;
import starling.media.engine.wire.DatagramPort;
import starling.media.engine.wire.TcpLink;
import starling.media.engine.wire.TcpPort;
import starling.media.engine.wire.UdpPort;

/**
 * The duty cycle of one media thread: commands, datagrams, packets of other nodes and loops, forwarding, timers, sleep. Owns its
 * socket, its sessions and the sources they send or receive. Nothing here locks; other threads reach it only through
 * {@link #commands} and the rings between loops.
 */
final class MediaLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(MediaLoop.class);
    /** So much of each kind is done in one turn. When less was, no datagram is left here, and the selector knows of more. */
    static final int AT_ONCE = LoopMessages.PORTION;
    private static final long PUBLISH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLI_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final int index;
    private final Selector selector;
    private final ClientPorts ports;
    private final TcpPort streams;
    private final LoopTools tools;
    private final SourceTable sources;
    private final LoopExchange exchange;
    private final SessionTable sessions;
    private final LoopGovernor governor;
    private final Thread thread;
    /** Null if this loop exchanges no media with other nodes. */
    private RelayLoop relay;
    private PacketBuffer current = new PacketBuffer();
    private long publishNanos;
    /** Whether the selector was asked since the last turn. */
    private boolean looked;
    /** Whether the latest turn has read all packets that waited. */
    private boolean drained;
    private final Gathering gathering = new Gathering();
    private final Consumer<SelectionKey> selected;
    private volatile int beats;
    private volatile boolean asleep;
    private volatile boolean running = true;

    MediaLoop(LoopHost host, int index, ClientPorts ports, LoopCounters counters, Selector selector, long nowNanos) {
        this.index = index;
        this.ports = ports;
        this.selector = selector;
        this.thread = new Thread(this, "media-loop-" + index);
        this.thread.setPriority(Thread.MAX_PRIORITY);
        this.tools = new LoopTools(index, thread, counters, host.newRandom(), this::wakeUp, nowNanos);
        this.sources = new SourceTable(tools, host.sentPackets(), new ReceiverFeedback(
                host.settings().senders().weakestKbps(), host.settings().senders().fecMaxReceivers()));
        this.exchange = new LoopExchange(tools, sources, host, host.rings());
        this.sources.fetchFrom(exchange);
        this.streams = new TcpPort(selector, counters);
        this.selected = this::onSelected;
        this.sessions = new SessionTable(host, tools, sources, ports.local().getPort(), streams);
        this.governor = new LoopGovernor(tools, sessions, host.settings().overloadProtection());
    }

    /**
     * A loop on UDP sockets of its own, not started yet.
     *
     * @throws IOException naming the address that could not be bound
     */
    static MediaLoop bind(LoopHost host, int index, InetSocketAddress address) throws IOException {
        LoopCounters counters = new LoopCounters();
        Selector selector = Selector.open();
        try {
            InetAddress ipv6 = host.settings().ipv6().map(MediaIpv6::listen).orElse(null);
            ClientPorts ports = ClientPorts.bind(address, ipv6, counters, selector);
            return new MediaLoop(host, index, ports, counters, selector, System.nanoTime());
        } catch (IOException e) {
            selector.close();
            throw e;
        }
    }

    /** Before the start: this loop also exchanges media with other nodes, through a socket of its own. */
    void bindRelay(RelayNode node, InetSocketAddress address) throws IOException {
        UdpPort relayPort = UdpPort.bind(address, tools.counters());
        relayPort.register(selector);
        bindRelay(node, BatchingUdpPort.over(relayPort, tools.counters()));
    }

    /** The same through a socket made elsewhere. */
    void bindRelay(RelayNode node, DatagramPort relayPort) {
        relay = new RelayLoop(tools, sources, sessions.messages(), node, relayPort, index);
        sources.fetchFrom(relay);
    }

    void start() {
        thread.start();
    }

    int index() {
        return index;
    }

    /** Where clients send to; on all addresses it is the same port. */
    InetSocketAddress local() {
        return ports.local();
    }

    /** Any thread: the way in. */
    LoopCommands commands() {
        return tools.commands();
    }

    LoopTools tools() {
        return tools;
    }

    SourceTable sources() {
        return sources;
    }

    /** On the loop's thread: the machine's addresses are these now. */
    void follow(MachineAddresses now) {
        ports.follow(now.own(), sessions.flows()::leave);
        now.ipv4().ifPresent(sessions.flows()::moveTo);
    }

    /** By which the other loops of the node know this one. */
    LoopExchange exchange() {
        return exchange;
    }

    SessionTable sessions() {
        return sessions;
    }

    /** The exchange with other nodes; null if this loop has no part in it. */
    RelayLoop relay() {
        return relay;
    }

    /** Any thread: changes about once a second while the loop comes to the end of its turns. */
    int beats() {
        return beats;
    }

    /** Any thread: where it is. */
    StackTraceElement[] stack() {
        return thread.getStackTrace();
    }

    private void wakeUp() {
        if (asleep) {
            selector.wakeup();
        }
    }

    @Override
    public void run() {
        LoopCounters counters = tools.counters();
        while (running || sessions.isAnyLeaving()) {
            try {
                long began = System.nanoTime();
                long sentBefore = counters.get(LoopCounter.SENT_SRTP);
                int work = cycle(began);
                long ended = System.nanoTime();
                counters.sentSince(sentBefore, ended - began);
                endTurn(began, ended);
                if (work < AT_ONCE) {
                    gathering.waitForMore();
                    sleep();
                }
            } catch (RuntimeException | Error e) {
                tools.onDefect(e);
            }
        }
        sessions.closeAll(MediaCloseReason.NODE_CLOSED);
        counters.publish();
        closePorts();
        closeSelector();
    }

    /** One turn without sleeping; returns how much there was to do. */
    int cycle(long nowNanos) {
        tools.begin(nowNanos);
        int work = tools.commands().run();
        if (!looked) {
            look();
        }
        looked = false;
        drained = true;
        for (DatagramPort port : ports.all()) {
            work += noteBacklog(receive(port, nowNanos));
        }
        work += streams.isEmpty() ? 0 : noteBacklog(receiveStreams(nowNanos));
        work += relay == null ? 0 : noteBacklog(relay.receive(AT_ONCE, nowNanos));
        work += noteBacklog(exchange.receive(AT_ONCE));
        sources.flush();
        tools.timers().advance(nowNanos);
        sources.flush(); // delayed audio that a timer has released
        if (relay != null) {
            relay.endCycle(nowNanos);
        }
        flush();
        int messages = sessions.messages().handOut();
        if (messages > 0) {
            flush();
        }
        if (nowNanos - publishNanos >= PUBLISH_NANOS) {
            publishNanos = nowNanos;
            onSecond();
        }
        return work + messages;
    }

    private int noteBacklog(int received) {
        drained &= received < AT_ONCE;
        return received;
    }

    /** Follows each {@link #cycle}, with the time that it took. */
    void endTurn(long beganNanos, long nowNanos) {
        governor.onTurn(beganNanos, nowNanos, drained);
    }

    /** Any thread. */
    MediaLoad.Loop load() {
        return governor.load();
    }

    private void look() {
        try {
            selector.selectNow(selected);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onSelected(SelectionKey key) {
        if (key.attachment() instanceof UdpPort port) {
            port.wake();
        } else {
            streams.onSelected(key);
        }
    }

    private void flush() {
        ports.flush();
        streams.flush();
    }

    private void onSecond() {
        sources.tidy();
        flush(); // it may have asked for key frames
        tools.packets().trim();
        tools.counters().publish();
        gathering.onSecond(tools.counters().get(LoopCounter.RECEIVED_DATAGRAMS));
        beats = beats + 1;
    }

    private int receive(DatagramPort port, long nowNanos) {
        for (int n = 0; n < AT_ONCE; n++) {
            InetSocketAddress source = port.receive(current);
            if (source == null) {
                return n;
            }
            current.arrivalNanos = nowNanos;
            if (asksForAllocation(current) && !tools.commands().isEmpty()) {
                sources.flush(); // commands find nothing half forwarded, as at the beginning of a turn
                tools.commands().catchUp();
            }
            handle(port, source, nowNanos);
        }
        return AT_ONCE;
    }

    /**
     * Offers do not wait for the loop, so the command that opens the client's session may not have run yet; and who is refused an
     * allocation does not ask again. A connection over TCP needs no such care: it comes by a later command.
     */
    private static boolean asksForAllocation(PacketBuffer packet) {
        return packet.length >= StunHeader.LENGTH
                && StunHeader.type(packet.bytes, packet.offset) == StunType.ALLOCATE_REQUEST;
    }

    /** The same from clients that came over TCP. */
    private int receiveStreams(long nowNanos) {
        streams.begin();
        for (int n = 0; n < AT_ONCE; n++) {
            TcpLink from = streams.receive(current);
            if (from == null) {
                return n;
            }
            current.arrivalNanos = nowNanos;
            handle(from, nowNanos);
        }
        return AT_ONCE;
    }

    private void handle(DatagramPort by, InetSocketAddress source, long nowNanos) {
        try {
            if (sessions.flows().onDatagram(by, source, current, nowNanos)) {
                current = tools.packets().take();
            }
        } catch (RuntimeException | Error e) {
            onDefect(e);
        }
    }

    private void handle(TcpLink from, long nowNanos) {
        try {
            if (sessions.flows().onMessage(from, current, nowNanos)) {
                current = tools.packets().take();
            }
        } catch (RuntimeException | Error e) {
            onDefect(e);
        }
    }

    /** The buffer may have been kept before the failure. */
    private void onDefect(Throwable failure) {
        current = tools.packets().take();
        tools.onDefect(failure);
    }

    /**
     * Any thread: a client has connected over TCP; its session is here.
     *
     * @param bytes what it says and gets, decrypted
     * @param received what it has said so far and was not answered
     * @return false if the loop does not keep up with its commands
     */
    boolean welcome(SocketChannel socket, ByteChannel bytes, InetSocketAddress client, byte[] received) {
        return tools.commands().offer(() -> {
            try {
                sessions.flows().open(streams.open(socket, bytes, client, received));
            } catch (IOException e) {
                LOG.debug("a client's TCP connection has ended already", e);
                TurnTcpListener.close(socket);
            }
        });
    }

    /** Whether nothing is left of which no selector and no timer knows. */
    boolean isIdle() {
        return tools.commands().isEmpty() && exchange.isIdle() && streams.isIdle() && sessions.messages().isIdle();
    }

    private void sleep() {
        asleep = true;
        try {
            if (!isIdle()) {
                return;
            }
            long deadline = Math.min(tools.timers().nextDeadlineNanos(), publishNanos + PUBLISH_NANOS);
            long nanos = deadline - System.nanoTime();
            tools.load().meter().sleepsUntil(deadline);
            if (nanos > 0) {
                // Rounded up: a loop that spins through the last millisecond would never rest with many timers.
                selector.select(selected, (nanos + MILLI_NANOS - 1) / MILLI_NANOS);
                looked = true;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            asleep = false;
        }
    }

    /** Any thread: ends the loop and waits for it. */
    void stop() {
        running = false;
        selector.wakeup();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the sockets. Only for a loop that does not run. */
    void closePorts() {
        ports.close();
        streams.close();
        if (relay != null) {
            relay.port().close();
        }
    }

    private void closeSelector() {
        try {
            selector.close();
        } catch (IOException e) {
            LOG.warn("selector of media loop {} did not close", index, e);
        }
    }
}
