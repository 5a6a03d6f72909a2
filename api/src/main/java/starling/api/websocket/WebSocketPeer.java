package starling.api.websocket;

import akka.stream.stage.AsyncCallback;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import starling.core.agent.AgentLink;
import starling.media.port.JoinQueue;
import starling.media.port.SignalingSocket;

/**
 * The handle on a WebSocket that is given away: tells the {@link WebSocketStage} what to do, from any thread. Counts what it has
 * queued, so that a slow client is noticed at once.
 */
final class WebSocketPeer implements SignalingSocket {
    private final Visitor visitor;
    /** Null once the WebSocket is gone: who holds this handle would keep all stages of the connection. */
    private volatile @Nullable AsyncCallback<WebSocketPeer> stage;
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    /** The stage was called, and has not looked yet. */
    private final AtomicBoolean called = new AtomicBoolean();
    private final int maxQueuedBytes;
    private final AtomicInteger queuedBytes = new AtomicInteger();
    private final HeldBytes held;
    private volatile boolean authorized;
    private volatile boolean closing;
    /** Set before the handle is given away. */
    private Optional<AgentLink> agent = Optional.empty();

    /** What the stage is to do. */
    sealed interface Command {}

    record Send(byte[] frame) implements Command {}

    record Close(int code, String reason) implements Command {}

    /** The client does not read, or holds more than there is for all. */
    record Overflow() implements Command {}

    /** @param stage called when there is something to {@link #obey} */
    WebSocketPeer(Visitor visitor, AsyncCallback<WebSocketPeer> stage, int maxQueuedBytes) {
        this.visitor = visitor;
        this.stage = stage;
        this.maxQueuedBytes = maxQueuedBytes;
        this.held = new HeldBytes(visitor.share().apply(() -> tell(new Overflow())), visitor.socketBytes());
    }

    @Override
    public InetAddress client() {
        return visitor.address();
    }

    @Override
    public Optional<JoinQueue.Ticket> ticket() {
        return Optional.of(visitor.ticket());
    }

    @Override
    public Optional<String> forwardedFor() {
        return visitor.forwardedFor();
    }

    @Override
    public Optional<AgentLink> agent() {
        return agent;
    }

    void agent(AgentLink link) {
        agent = Optional.of(link);
    }

    /** What is kept for this client. */
    HeldBytes held() {
        return held;
    }

    boolean isAuthorized() {
        return authorized;
    }

    /** Nothing more will be sent. */
    void end() {
        closing = true;
    }

    /** The WebSocket is gone. */
    void forget() {
        stage = null;
        commands.clear();
    }

    private void tell(Command command) {
        AsyncCallback<WebSocketPeer> open = stage;
        if (open == null) {
            return;
        }
        commands.add(command);
        if (!called.getAndSet(true)) {
            open.invoke(this);
        }
    }

    /** For the stage: what it was told since it was called. */
    void obey(Consumer<Command> order) {
        called.set(false);
        for (Command command = commands.poll(); command != null; command = commands.poll()) {
            order.accept(command);
        }
    }

    /** In place of {@link #obey} while the socket is lent: the next frame to send, or null. */
    byte @Nullable [] pollFrame() {
        if (!(commands.peek() instanceof Send send)) {
            return null;
        }
        commands.poll();
        unqueue(send.frame());
        held.queued(-send.frame().length);
        return send.frame();
    }

    /** Whether the next command is one that only the stage can obey. */
    boolean isToEnd() {
        Command next = commands.peek();
        return next != null && !(next instanceof Send);
    }

    /** A frame is about to wait for the client; false if too much does. */
    boolean queue(byte[] frame) {
        held.queued(frame.length);
        return queuedBytes.addAndGet(frame.length) <= maxQueuedBytes;
    }

    /** A frame waits no more: it is handed to TCP. */
    void unqueue(byte[] frame) {
        queuedBytes.addAndGet(-frame.length);
    }

    @Override
    public boolean send(String text) {
        if (closing) {
            return false;
        }
        byte[] frame = Frames.text(text);
        if (!queue(frame)) {
            closing = true;
            tell(new Overflow());
            return false;
        }
        tell(new Send(frame));
        return true;
    }

    @Override
    public void handled(String text) {
        held.handled(text.length());
    }

    @Override
    public void authorize() {
        authorized = true;
        held.authorize();
    }

    @Override
    public void close(int code, String reason) {
        closing = true;
        tell(new Close(code, reason));
    }
}
