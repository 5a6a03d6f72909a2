package starling.media.actor.connection;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import starling.media.port.JoinQueue;
import starling.media.port.SignalingSocket;

/** A client's end of a WebSocket: keeps what it is sent until the test reads it. */
public final class TestSocket implements SignalingSocket {
    public volatile Optional<JoinQueue.Ticket> ticket = Optional.empty();
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    private final InetAddress client;
    private final boolean offers;
    private volatile boolean broken;
    private volatile boolean authorized;
    private volatile int handledChars;

    public TestSocket() {
        this(InetAddress.getLoopbackAddress());
    }

    /** @param client where he is */
    TestSocket(InetAddress client) {
        this(client, false);
    }

    private TestSocket(InetAddress client, boolean offers) {
        this.client = client;
        this.offers = offers;
    }

    /** Of a client that speaks HTTP. */
    static TestSocket offering() {
        return new TestSocket(InetAddress.getLoopbackAddress(), true);
    }

    @Override
    public boolean offers() {
        return offers;
    }

    /** From now on the client reads no more. */
    void breakOff() {
        broken = true;
    }

    @Override
    public Optional<JoinQueue.Ticket> ticket() {
        return ticket;
    }

    @Override
    public InetAddress client() {
        return client;
    }

    @Override
    public boolean send(String text) {
        return !broken && frames.add(text);
    }

    @Override
    public void handled(String text) {
        handledChars = handledChars + text.length();
    }

    @Override
    public void authorize() {
        authorized = true;
    }

    boolean authorized() {
        return authorized;
    }

    int handledChars() {
        return handledChars;
    }

    @Override
    public void close(int code, String reason) {
        frames.add("close " + code + " " + reason);
    }

    /** The next frame, or {@code close CODE REASON}. */
    String next() throws InterruptedException {
        String frame = frames.poll(LIMIT.toNanos(), TimeUnit.NANOSECONDS);
        if (frame == null) {
            throw new AssertionError("no frame within " + LIMIT);
        }
        return frame;
    }

    /** The next frame, which must be of this type. */
    String next(String type) throws InterruptedException {
        String frame = next();
        if (!frame.startsWith("{") || !ClientText.read(frame).path("type").asText().equals(type)) {
            throw new AssertionError("expected: " + type + ", was: " + frame);
        }
        return frame;
    }

    /** Whether a close waits to be read. */
    boolean sawClose() {
        return frames.stream().anyMatch(frame -> frame.startsWith("close"));
    }

    /** How many unread frames contain this text. */
    long count(String text) {
        return frames.stream().filter(frame -> frame.contains(text)).count();
    }

    boolean isQuiet() {
        return frames.isEmpty();
    }
}
