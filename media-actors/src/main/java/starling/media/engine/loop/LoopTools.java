package starling.media.engine.loop;

import java.security.SecureRandom;
import starling.core.buffer.PacketBuffer;
import starling.core.ice.IceScratch;
import starling.core.srtp.SrtpScratch;

/**
 * What a media loop lends to everything that lives on it: time, timers, packets, memory to work in, random numbers, counters, and the
 * way in for other threads. Used by the loop's thread alone, but for {@link #commands}, {@link #random} and {@link #isLoopThread}.
 */
public final class LoopTools {
    private final int loop;
    private final Thread thread;
    private final LoopCounters counters;
    private final LoopCommands commands;
    private final LoopDefects defects;
    private final TimerWheel timers;
    private final PacketPool packets = new PacketPool();
    private final byte[] scratch = new byte[PacketBuffer.HEADROOM + PacketBuffer.MAX_DATAGRAM
            + PacketBuffer.TAILROOM];
    private final SrtpScratch srtpScratch = new SrtpScratch();
    private final IceScratch iceScratch = new IceScratch();
    private final SecureRandom random;
    private final LoopLoad load;
    private long nowNanos;

    /** With random numbers that nobody can foretell. */
    public LoopTools(int loop, Thread thread, LoopCounters counters, Runnable wakeUp, long nowNanos) {
        this(loop, thread, counters, new SecureRandom(), wakeUp, nowNanos);
    }

    /**
     * @param loop its number
     * @param random the loop's own, so that loops never wait for each other
     * @param wakeUp ends the loop's sleep if it sleeps; called by any thread
     */
    public LoopTools(int loop, Thread thread, LoopCounters counters, SecureRandom random, Runnable wakeUp,
            long nowNanos) {
        this.loop = loop;
        this.thread = thread;
        this.random = random;
        this.counters = counters;
        this.commands = new LoopCommands(wakeUp, this::onDefect);
        this.defects = new LoopDefects(loop, counters);
        this.timers = new TimerWheel(nowNanos, this::onDefect);
        this.load = new LoopLoad(nowNanos);
        this.nowNanos = nowNanos;
    }

    /** The loop's number. */
    public int loop() {
        return loop;
    }

    /** A duty cycle begins. */
    public void begin(long now) {
        nowNanos = now;
    }

    public LoopLoad load() {
        return load;
    }

    /** The clock as read at the beginning of this duty cycle. */
    public long nowNanos() {
        return nowNanos;
    }

    public boolean isLoopThread() {
        return Thread.currentThread() == thread;
    }

    public LoopCounters counters() {
        return counters;
    }

    /** Any thread: the way in for others. */
    public LoopCommands commands() {
        return commands;
    }

    public TimerWheel timers() {
        return timers;
    }

    public PacketPool packets() {
        return packets;
    }

    /** One outgoing packet under construction, with headroom; valid until the next use. */
    public byte[] scratch() {
        return scratch;
    }

    public SrtpScratch srtpScratch() {
        return srtpScratch;
    }

    public IceScratch iceScratch() {
        return iceScratch;
    }

    public SecureRandom random() {
        return random;
    }

    /** Something threw although nothing should: the work of the others goes on. */
    public void onDefect(Throwable defect) {
        defects.onDefect(defect, nowNanos);
    }
}
