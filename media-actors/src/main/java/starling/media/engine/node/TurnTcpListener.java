package starling.media.engine.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.limit.HandshakeScheduler;
import starling.core.settings.AddressRange;
import starling.core.settings.IpLiteral;
import starling.core.settings.TurnTcpSettings;
import starling.core.turn.TurnAllocation;
import starling.core.turn.TurnServerCore;
import starling.core.turn.TurnSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.LoopCounter;
import starling.media.tls.TlsBytes;

/**
 * Takes the TCP connections of clients, for TURN or for ICE without it, and brings each to the loop that its session lives on, once it has told its name. A thread of
 * its own, so that a crowd of strangers takes no time from media.
 */
final class TurnTcpListener implements Runnable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TurnTcpListener.class);
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** At once. */
    static final int MAX_STRANGERS = 2_000;
    /** So that one address leaves room for others; behind a proxy on this machine all have one. */
    static final int MAX_PER_ADDRESS = 200;
    /** Also the most that are accepted between two handshake steps. With the default of 50, one address could keep the backlog full. */
    private static final int BACKLOG = 4_096;
    /** How often deadlines are looked at, and names that no session had. */
    private static final long CHECK_MILLIS = 50;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final MediaLoop[] loops;
    private final TurnServerCore turn;
    /** Empty if another listener owns the port. */
    private final List<ServerSocketChannel> servers;
    private final int port;
    private final Queue<TcpStranger> adopted = new ArrayBlockingQueue<>(MAX_STRANGERS);
    /** Null: clients speak without TLS, or something in front of the node has ended it. */
    private final Supplier<SSLContext> tls;
    /** Those say who their clients are. */
    private final List<AddressRange> proxies;
    private final boolean everywhere;
    private final boolean hostCandidate;
    private final Selector selector;
    private final Set<TcpArrival> arrivals = new LinkedHashSet<>();
    /** Oldest first. No set is empty. */
    private final Map<InetAddress, Set<TcpArrival>> byAddress = new HashMap<>();
    /** TLS clients whose input has arrived. {@link #makeRoom} limits them. */
    private final HandshakeScheduler<TcpStranger> handshakes = new HandshakeScheduler<>(Integer.MAX_VALUE);
    private final AtomicLong invalid = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong directRefused = new AtomicLong();
    private final Thread thread;
    private long reviewedNanos = System.nanoTime();
    private volatile boolean running = true;

    private TurnTcpListener(List<ServerSocketChannel> servers, int port, MediaLoop[] loops, EngineSettings settings,
            byte[] nonceKey, Supplier<SSLContext> tls) throws IOException {
        this.servers = servers;
        this.port = port;
        this.tls = tls;
        this.thread = new Thread(this, tls == null ? "turn-tcp" : "turn-tls");
        this.proxies = settings.turnTcp().map(TurnTcpSettings::proxies).orElse(List.of());
        this.loops = loops;
        this.hostCandidate = settings.hostCandidate();
        // The JDK's socket for all addresses takes those of both families.
        this.everywhere = settings.listenAddress().isAnyLocalAddress();
        this.selector = Selector.open();
        for (ServerSocketChannel server : servers) {
            server.register(selector, SelectionKey.OP_ACCEPT);
        }
        InetSocketAddress own = new InetSocketAddress(settings.advertisedAddress(), loops[0].local().getPort());
        this.turn = new TurnServerCore(
                new TurnSettings(settings.turnRealm(), "", List.of(own), own.getAddress(), 1, 1), nonceKey,
                new Nobody());
        thread.setDaemon(true);
    }

    /**
     * Binds the port and begins.
     *
     * @param tls shows the node to clients whose TLS ends here; null: no TLS here
     * @throws IOException with the address in its message
     */
    static TurnTcpListener start(int port, MediaLoop[] loops, EngineSettings settings, byte[] nonceKey,
            Supplier<SSLContext> tls) throws IOException {
        List<ServerSocketChannel> servers = new CopyOnWriteArrayList<>();
        try {
            servers.add(bind(settings.listenAddress(), port));
            if (settings.ipv6().isPresent() && !settings.listenAddress().isAnyLocalAddress()) {
                servers.add(bind(settings.ipv6().get().listen(), port(servers)));
            }
            TurnTcpListener listener = new TurnTcpListener(servers, port(servers), loops, settings, nonceKey, tls);
            listener.thread.start();
            return listener;
        } catch (IOException e) {
            for (ServerSocketChannel server : servers) {
                server.close();
            }
            throw e;
        }
    }

    /** Begins without binding the port: its owner passes the clients to {@link #adopt}. */
    static TurnTcpListener startShared(int port, MediaLoop[] loops, EngineSettings settings, byte[] nonceKey,
            Supplier<SSLContext> tls) throws IOException {
        TurnTcpListener listener = new TurnTcpListener(List.of(), port, loops, settings, nonceKey, tls);
        listener.thread.start();
        return listener;
    }

    /** Takes a non-blocking socket whose TLS handshake is done. Any thread may call. */
    void adopt(SocketChannel socket, TlsBytes bytes, InetSocketAddress client) {
        if (running && adopted.offer(new TcpStranger(socket, bytes, client, System.nanoTime() + PATIENCE_NANOS))) {
            selector.wakeup();
        } else {
            refuse(socket);
        }
    }

    private static ServerSocketChannel bind(InetAddress address, int port) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            server.bind(new InetSocketAddress(address, port), BACKLOG);
            server.configureBlocking(false);
            return server;
        } catch (IOException e) {
            server.close();
            throw new IOException("TCP " + IpLiteral.text(new InetSocketAddress(address, port)) + ": " + e.getMessage(),
                    e);
        }
    }

    /** Any thread: the machine has that address now. */
    void listen(InetAddress ipv6) {
        if (everywhere || servers.isEmpty()
                || servers.stream().anyMatch(server -> server.socket().getInetAddress().equals(ipv6))) {
            return;
        }
        try {
            ServerSocketChannel server = bind(ipv6, port());
            servers.add(server);
            server.register(selector, SelectionKey.OP_ACCEPT);
            selector.wakeup();
        } catch (IOException e) {
            LOG.warn("TURN-TCP-OFF | {}; there clients whose network lets no UDP through cannot take part",
                    e.getMessage());
        }
    }

    int port() {
        return port;
    }

    private static int port(List<ServerSocketChannel> servers) {
        return servers.get(0).socket().getLocalPort();
    }

    /** What it adds to a counter of the loops. */
    long count(LoopCounter counter) {
        return switch (counter) {
            case TURN_TCP_INVALID -> invalid.get();
            case TURN_TCP_REFUSED -> refused.get();
            case DIRECT_REFUSED -> directRefused.get();
            default -> 0;
        };
    }

    @Override
    public void run() {
        while (running) {
            try {
                if (handshakes.isEmpty()) {
                    selector.select(this::onSelected, arrivals.isEmpty() ? 0 : CHECK_MILLIS); // 0: until somebody comes
                } else {
                    advanceHandshake();
                    selector.selectNow(this::onSelected);
                }
                admitAdopted();
                review(System.nanoTime());
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("TURN over TCP: {}", e.getMessage(), e);
            } catch (RuntimeException | Error e) {
                LOG.error("TURN over TCP goes on after a defect; please report this", e);
            }
        }
    }

    private void admitAdopted() throws IOException {
        for (int left = adopted.size(); left > 0; left--) {
            TcpStranger stranger = adopted.remove();
            if (isCrowded(stranger.client().getAddress())) {
                refuse(stranger.socket());
            } else {
                makeRoom();
                watch(stranger);
                hear(stranger); // TLS holds the first bytes, so the selector will not report them
            }
        }
    }

    private void makeRoom() {
        if (arrivals.size() >= MAX_STRANGERS) {
            refused.incrementAndGet();
            Set<TcpArrival> largest = byAddress.values().stream().max(Comparator.comparingInt(Set::size))
                    .filter(ofAddress -> ofAddress.size() > 1).orElse(arrivals);
            dismiss(largest.iterator().next()); // who has had most time to say who it is
        }
    }

    private void queueHandshake(SelectionKey key, TcpStranger stranger) {
        key.interestOps(0);
        if (stranger.hasBeenRead()) {
            handshakes.addInProgress(addressOf(stranger), stranger);
        } else {
            handshakes.addNew(addressOf(stranger), stranger);
        }
    }

    private void advanceHandshake() {
        TcpStranger stranger = handshakes.next();
        stranger.socket().keyFor(selector).interestOps(SelectionKey.OP_READ);
        hear(stranger);
    }

    private static InetAddress addressOf(TcpStranger stranger) {
        return AddressRange.customerOf(stranger.client().getAddress());
    }

    private void refuse(SocketChannel socket) {
        refused.incrementAndGet();
        close(socket);
    }

    private void review(long nowNanos) {
        if (nowNanos - reviewedNanos < TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS)) {
            return;
        }
        reviewedNanos = nowNanos;
        for (TcpArrival arrival : List.copyOf(arrivals)) {
            if (nowNanos >= arrival.deadlineNanos()) {
                dismiss(arrival);
            } else if (arrival instanceof TcpStranger stranger && stranger.ufrag() != null) {
                place(stranger);
            }
        }
    }

    private void onSelected(SelectionKey key) {
        if (key.isValid() && key.attachment() instanceof TcpStranger stranger) {
            if (tls == null) {
                hear(stranger);
            } else {
                queueHandshake(key, stranger);
            }
        } else if (key.isValid() && key.attachment() instanceof ProxiedArrival proxied) {
            introduce(proxied);
        } else if (key.isValid()) {
            accept((ServerSocketChannel) key.channel());
        }
    }

    private void accept(ServerSocketChannel server) {
        try {
            for (int left = BACKLOG; left > 0; left--) {
                SocketChannel socket = server.accept();
                if (socket == null) {
                    return;
                }
                welcome(socket);
            }
        } catch (IOException e) {
            // This one has gone again, or the process has no descriptor left: then it waits, and is found again at once.
            refused.incrementAndGet();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void welcome(SocketChannel socket) {
        try {
            hearOf(socket);
        } catch (IOException e) {
            close(socket); // it has gone again
        }
    }

    private void hearOf(SocketChannel socket) throws IOException {
        InetSocketAddress peer = (InetSocketAddress) socket.getRemoteAddress();
        makeRoom();
        if (peer == null) {
            socket.close();
            return;
        }
        socket.configureBlocking(false);
        long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
        if (proxies.stream().anyMatch(range -> range.contains(peer.getAddress()))) {
            ProxiedArrival proxied = new ProxiedArrival(socket, peer, deadlineNanos);
            arrivals.add(proxied);
            socket.register(selector, SelectionKey.OP_READ, proxied);
        } else {
            admit(socket, peer, deadlineNanos);
        }
    }

    private void introduce(ProxiedArrival proxied) {
        try {
            InetSocketAddress client = proxied.client();
            if (client != null) {
                arrivals.remove(proxied);
                admit(proxied.socket(), client, proxied.deadlineNanos());
            }
        } catch (IOException e) {
            dismiss(proxied);
        }
    }

    private void admit(SocketChannel socket, InetSocketAddress client, long deadlineNanos) throws IOException {
        if (isCrowded(client.getAddress())) {
            refuse(socket);
            return;
        }
        ByteChannel bytes = tls == null ? socket : TlsBytes.of(socket, tls.get());
        watch(new TcpStranger(socket, bytes, client, deadlineNanos));
    }

    private void watch(TcpStranger stranger) throws IOException {
        stranger.socket().register(selector, SelectionKey.OP_READ, stranger);
        arrivals.add(stranger);
        byAddress.computeIfAbsent(addressOf(stranger), address -> new LinkedHashSet<>()).add(stranger);
    }

    private boolean isCrowded(InetAddress client) {
        return !client.isLoopbackAddress()
                && byAddress.getOrDefault(AddressRange.customerOf(client), Set.of()).size() >= MAX_PER_ADDRESS;
    }

    private void hear(TcpStranger stranger) {
        TcpStranger.Fate fate = TcpStranger.Fate.LEAVES;
        try {
            fate = stranger.read(turn, System.nanoTime());
        } finally {
            // Also after a defect: the selector would find it again at once, and show us the same for ever.
            decide(stranger, fate);
        }
    }

    private void decide(TcpStranger stranger, TcpStranger.Fate fate) {
        switch (fate) {
            case NAMED -> place(stranger);
            case LEAVES -> dismiss(stranger);
            case STAYS -> {
                // not everything is said
            }
        }
    }

    /**
     * A check for a name that no session has waits for it: when ICE begins anew it may be here before the client's answer, and Firefox
     * repeats nothing over TCP.
     */
    private void place(TcpStranger stranger) {
        String ufrag = stranger.ufrag();
        if (ufrag == null) {
            handOver(stranger, TurnUsernames.loop(stranger.username()));
        } else if (hostCandidate) {
            IntStream.range(0, loops.length).filter(loop -> loops[loop].sessions().flows().knows(ufrag)).findFirst()
                    .ifPresent(loop -> handOver(stranger, loop));
        } else {
            directRefused.incrementAndGet();
            dismiss(stranger);
        }
    }

    private void handOver(TcpStranger stranger, int loop) {
        if (loop < 0 || loop >= loops.length) {
            dismiss(stranger);
            return;
        }
        forget(stranger);
        if (!loops[loop].welcome(stranger.socket(), stranger.bytes, stranger.client(), stranger.unanswered())) {
            close(stranger.socket());
        }
    }

    private void dismiss(TcpArrival arrival) {
        if (arrival.isInvalid()) {
            invalid.incrementAndGet();
        }
        forget(arrival);
        close(arrival.socket());
    }

    private void forget(TcpArrival arrival) {
        if (!arrivals.remove(arrival)) {
            return;
        }
        arrival.socket().keyFor(selector).cancel();
        if (arrival instanceof TcpStranger stranger) {
            handshakes.remove(addressOf(stranger), stranger);
            byAddress.computeIfPresent(addressOf(stranger), (address, ofAddress) -> {
                ofAddress.remove(stranger);
                return ofAddress.isEmpty() ? null : ofAddress;
            });
        }
    }

    static void close(SocketChannel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // it is gone either way
        }
    }

    @Override
    public void close() {
        running = false;
        selector.wakeup();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
            for (ServerSocketChannel server : servers) {
                server.close();
            }
            arrivals.forEach(arrival -> close(arrival.socket()));
            adopted.forEach(arrival -> close(arrival.socket()));
            selector.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.warn("the port of TURN over TCP did not close", e);
        }
    }

    /** Without users nobody gets an allocation here. */
    static final class Nobody implements TurnServerCore.Listener {
        @Override
        public void allocated(TurnAllocation allocation) {
            throw new IllegalStateException("an allocation without users");
        }

        @Override
        public void released(TurnAllocation allocation) {
            throw new IllegalStateException("an allocation without users");
        }
    }
}
