package starling.media.engine.speech;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.rtp.RtpHeader;
import starling.core.spotlight.Speaker;
import starling.core.spotlight.SpeechGate;
import starling.core.spotlight.VoiceActivity;
import starling.core.stream.StretchNumbers;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.loop.LoopTools;

/**
 * The sound of one client before anybody gets it: tells which packets the others are to hear, and numbers these without gaps. The last ones of who
 * is not heard wait here, since a word has begun before it is known for one. Used by the loop's thread alone.
 */
public final class Voice {
    /** {@link SpeechGate#onPacket} asks for no more. */
    private static final int KEPT = 3;
    private static final long DETECTION_NANOS = 5_000_000_000L;

    private final ConnectionId connection;
    private final ChannelSpeech channel;
    private final LoopTools tools;
    private final Counts counts;
    private final Runnable left;
    private final StretchNumbers numbers = new StretchNumbers();
    /** Copies of what nobody got, in their order; of who is heard, what is about to go. */
    private final PacketBuffer[] kept = new PacketBuffer[KEPT];
    private int count;
    private boolean heard = true;
    /** Since when; 0: since before there was an order. */
    private long heardNanos;
    private boolean focused;
    /** The highest number of the sender so far. */
    private long newest = -1;
    /** Null while the channel has no order, or nothing came since. */
    private Speaker speaker;
    private @Nullable VoiceActivity detector;
    private long polledNanos;

    /** What its connection has come to. */
    public interface Counts {
        void add(ConnectionCounter counter, long amount);
    }

    /** @param left is told of its end */
    Voice(ConnectionId connection, ChannelSpeech channel, LoopTools tools, Counts counts, Runnable left) {
        this.connection = connection;
        this.channel = channel;
        this.tools = tools;
        this.counts = counts;
        this.left = left;
        channel.add(this);
    }

    ConnectionId connection() {
        return connection;
    }

    Speaker speaker() {
        return speaker;
    }

    void speaker(Speaker joined) {
        speaker = joined;
    }

    /**
     * Whether the others are to get this packet, which then has the number for that; those of {@link #pollEarly} come before it. It must have all
     * its header extensions. One that is late is treated as those beside it were, and belongs to nothing any more once its sender is not heard.
     */
    public boolean admits(PacketBuffer packet, long nowNanos) {
        if (packet.sequence > newest && !packet.isEmpty()) {
            newest = packet.sequence;
            int before = channel.onPacket(this, packet, nowNanos);
            if (before < 0) {
                unheard(before);
                keep(packet);
                return false;
            }
            if (!heard) {
                heard = true;
                heardNanos = nowNanos;
                begin(packet, before);
            }
            if (speaker != null && !focused) {
                counts.add(ConnectionCounter.SPOTLIGHT_UNFOCUS_AUDIO_PUBLISH, 1 + count);
            }
        }
        if (!heard || !channel.hears(this)) {
            return false;
        }
        packet.sequence = numbers.map(packet.sequence);
        return packet.sequence >= 0;
    }

    /** Whether the client speaks. Detection starts with the first call, and stops a few seconds after the last. */
    public boolean pollSpeaking(long nowNanos) {
        polledNanos = nowNanos;
        if (detector == null) {
            detector = new VoiceActivity(connection, nowNanos);
        }
        return detector.isSpeaking(nowNanos);
    }

    /** Null unless it was polled lately. */
    @Nullable
    VoiceActivity detector(long nowNanos) {
        if (detector != null && nowNanos - polledNanos >= DETECTION_NANOS) {
            detector = null;
        }
        return detector;
    }

    /** Whether the node needs its audio to detect speech. */
    public boolean isJudged() {
        return channel.hasOrder() || detector(tools.nowNanos()) != null;
    }

    /** Whether the others got the last packet. */
    public boolean isHeard() {
        return heard;
    }

    private void unheard(int why) {
        if (heard && speaker != null && !focused && heardNanos != 0) {
            counts.add(ConnectionCounter.SPOTLIGHT_FOCUS_FAILED, 1);
        }
        heard = false;
        counts.add(why == SpeechGate.NO_ROOM
                ? ConnectionCounter.SPOTLIGHT_UNFOCUS_AUDIO_NO_ROOM
                : ConnectionCounter.SPOTLIGHT_UNFOCUS_AUDIO_OUT_PACKET, 1);
    }

    /** Whether it is shown large from now on. */
    void focused(boolean now, long nowNanos) {
        if (now && !focused) {
            counts.add(ConnectionCounter.SPOTLIGHT_FOCUS_SUCCEEDED, 1);
            counts.add(ConnectionCounter.SPOTLIGHT_AUDIBLE_TO_FOCUS_DELAY_US,
                    heard && heardNanos != 0 ? TimeUnit.NANOSECONDS.toMicros(nowNanos - heardNanos) : 0);
        }
        focused = now;
    }

    private void keep(PacketBuffer packet) {
        PacketBuffer copy = count < KEPT ? tools.packets().take() : removeFirst();
        copy.copy(packet);
        kept[count++] = copy;
    }

    private PacketBuffer removeFirst() {
        PacketBuffer first = kept[0];
        count--;
        System.arraycopy(kept, 1, kept, 0, count);
        kept[count] = null;
        return first;
    }

    /** The marker bit tells a decoder that there was silence (RFC 3551 section 4.1). */
    private void begin(PacketBuffer packet, int before) {
        while (count > before) {
            tools.packets().give(removeFirst());
        }
        PacketBuffer first = count == 0 ? packet : kept[0];
        RtpHeader.setMarker(first.bytes, first.offset, true);
        numbers.begin(first.sequence);
        for (int i = 0; i < count; i++) {
            kept[i].sequence = numbers.map(kept[i].sequence);
        }
    }

    /** The next packet that goes before the one just admitted, and belongs to the caller; null: there is none. */
    public PacketBuffer pollEarly() {
        return count == 0 ? null : removeFirst();
    }

    /** The client goes on with another SSRC and numbering. */
    public void restart() {
        numbers.restart();
        newest = -1;
        drop();
    }

    /** The channel's order is withdrawn. */
    void forget() {
        speaker = null;
        focused = false;
        heardNanos = 0;
        drop();
    }

    private void drop() {
        while (count > 0) {
            tools.packets().give(removeFirst());
        }
    }

    /** The client sends no sound any more. */
    public void close() {
        drop();
        channel.remove(this);
        left.run();
    }
}
