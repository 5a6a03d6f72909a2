package starling.media.engine.route;

import java.util.concurrent.atomic.AtomicLong;
import starling.core.buffer.PacketBuffer;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.PacketPool;

/**
 * Packets from one loop to another: single producer, single consumer, bounded. A packet is copied into a buffer of the producer's,
 * which the consumer keeps; it leaves an empty one of its own in its place, which the producer takes back. So a buffer has one
 * owner at any time, a steady flow allocates nothing, and a ring takes the memory of the packets that wait in it. A full ring
 * refuses the packet; the producer counts it.
 */
final class LoopRing {
    private final PacketPool pool;
    private final RingBudget budget;
    private final int capacity;
    private final int mask;
    private final PacketBuffer[] packets;
    private final Addressee[] addressees;
    private final AtomicLong head = new AtomicLong();
    private final AtomicLong tail = new AtomicLong();
    /** The producer's: up to here it has taken back what the consumer left. */
    private long takenBack;
    /** The producer's: packets borrowed from the budget. */
    private int borrowed;

    /** Somebody on the consumer's loop. */
    interface Addressee {
        /** Takes a packet, which belongs to this loop from now on. */
        void onPacket(PacketBuffer packet, long nowNanos);
    }

    /**
     * @param pool the producer's
     * @param capacity packets that may wait
     */
    LoopRing(PacketPool pool, int capacity, RingBudget budget) {
        this.pool = pool;
        this.budget = budget;
        this.capacity = capacity;
        int length = Integer.highestOneBit(2 * capacity - 1);
        this.mask = length - 1;
        this.packets = new PacketBuffer[length];
        this.addressees = new Addressee[length];
    }

    /** Producer's thread: copies the packet for somebody on the other loop; false when full. */
    boolean offer(Addressee to, PacketBuffer packet) {
        long t = tail.getPlain();
        long h = head.getAcquire();
        if (t - h == capacity) {
            return false;
        }
        takeBack(h);
        if (t - h == RingBudget.BASE_CAPACITY + borrowed) {
            if (!budget.borrow()) {
                return false;
            }
            borrowed += RingBudget.BASE_CAPACITY;
        } else if (borrowed > 0 && t - h < RingBudget.BASE_CAPACITY / 2) {
            releaseBudget();
        }
        PacketBuffer copy = pool.take();
        copy.copy(packet);
        int slot = (int) t & mask;
        packets[slot] = copy;
        addressees[slot] = to;
        tail.setRelease(t + 1);
        return true;
    }

    /** Producer's thread: the backlog is gone, or the ring ends. */
    void releaseBudget() {
        budget.release(borrowed);
        borrowed = 0;
    }

    private void takeBack(long end) {
        for (; takenBack < end; takenBack++) {
            int slot = (int) takenBack & mask;
            pool.give(packets[slot]);
            packets[slot] = null;
        }
    }

    /** Consumer's thread: hands over at most {@code limit} packets; returns how many. One that fails is lost alone. */
    int drain(LoopTools consumer, int limit) {
        long h = head.getPlain();
        int count = (int) Math.min(tail.getAcquire() - h, limit);
        for (int i = 0; i < count; i++) {
            int slot = (int) (h + i) & mask;
            PacketBuffer packet = packets[slot];
            Addressee to = addressees[slot];
            packets[slot] = consumer.packets().take();
            addressees[slot] = null;
            try {
                to.onPacket(packet, consumer.nowNanos());
            } catch (RuntimeException | Error e) {
                consumer.onDefect(e);
            }
        }
        head.setRelease(h + count);
        return count;
    }

    /** Any thread. */
    boolean isEmpty() {
        return tail.getAcquire() == head.getAcquire();
    }
}
