package starling.media.engine.route;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.media.engine.loop.LoopTools;

/**
 * Whoever takes a source's packets as they are, in their forward form, to bring them elsewhere. Called on the source's loop. The
 * clients of that loop are {@link Receiver}s instead.
 */
public abstract class Sink {
    /** What {@link Source#onFeedback(Sink, int)} was told last. */
    int feedback;
    /** Null: it had no past to catch up with. */
    private @Nullable LateSink late;
    /** The newest packet of the source when it came, which it has not got; -1: there was none. */
    private long missed = -1;

    /** Takes a packet that has just come. */
    final void take(PacketBuffer packet) {
        if (late == null) {
            forward(packet);
        } else {
            late.take(packet);
        }
    }

    /** It gets what the source has sent since the latest key frame first. */
    final void goBack(SentPackets sent, long newest, LoopTools tools) {
        late = new LateSink(this, sent, newest, tools);
    }

    /** It has the packets up to {@code after} by another way, and gets the stored ones behind that. */
    final void takeMissed(SentPackets sent, long after, long newest) {
        comesAfter(-1); // it lacks nothing of the past
        for (long sequence = after + 1; sequence <= newest; sequence++) {
            PacketBuffer stored = sent.get(sequence);
            if (stored != null) {
                take(stored);
            }
        }
        flush();
    }

    /** It gets nothing more of what was before. */
    final void goOn() {
        if (late != null) {
            late.end();
            late = null;
        }
    }

    /** It comes to a source that has sent so much, or whose numbers begin anew. */
    final void comesAfter(long newest) {
        missed = newest;
        goOn();
    }

    /** Whether it has got nothing of what a source has sent up to this packet. */
    final boolean hasNothingOf(long newest) {
        return newest >= 0 && missed == newest && late == null;
    }

    /** Gives a packet that the source has kept the form in which {@link #forward} got it. */
    protected final void restore(PacketBuffer stored) {
        if (late != null) {
            late.restamp(stored);
        }
    }

    /**
     * The number of the newest packet that was forwarded, or left out on purpose; -1 before the first.
     *
     * @param newest that the source has sent
     */
    protected final long highestSequence(long newest) {
        long highest = late == null ? -1 : late.highest();
        return highest < 0 ? newest : highest;
    }

    /** Takes a copy of the packet; an empty one tells that its number carries no media. */
    protected abstract void forward(PacketBuffer packet);

    /** That was all for the moment. */
    protected abstract void flush();

    /** The sender has told its clock. */
    protected abstract void onClock(SenderClock clock);

    /** The sender sends these encodings of the track now, this one perhaps among them. */
    protected abstract void onEncodings(SentEncodings encodings);

    /** What each encoding of the track takes, kbit/s; the array stays the source's. */
    protected abstract void onRates(int[] kbps);

    /** The sender may not make key frames when asked: see {@link Source#keepPictures}. */
    protected void onPicturesKept() {}

    /** Whether it wants what came since the latest key frame rather than wait for the next one. */
    protected boolean goesBack() {
        return true;
    }

    /** Whether receivers are behind it, whose lines carry so much and no more. */
    protected boolean hasLine() {
        return true;
    }

    /** Whether it is a recording or another tap, which can use audio that is seconds late. */
    protected boolean isTap() {
        return false;
    }

    /** Whether it may ask for what it took once more, sound and empty packets included. */
    protected boolean asksAgain() {
        return false;
    }
}
