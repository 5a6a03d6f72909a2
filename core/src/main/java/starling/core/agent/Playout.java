package starling.core.agent;

import org.jspecify.annotations.NullMarked;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.OpusLength;
import starling.core.media.HeaderExtension;
import starling.core.media.RtpStream;
import starling.core.rtcp.NtpTime;
import starling.core.rtcp.RtcpWriter;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpHeader;

/**
 * Queues an agent's audio and marks, and turns them into an RTP stream in real time. Pauses are filled with silence, so that receivers,
 * recordings and the diagnosis see what they see of any quiet microphone. Not thread safe.
 */
@NullMarked
public final class Playout {
    /** The stream never leaves the node under these numbers: each receiver gets its own. */
    public static final RtpStream STREAM = new RtpStream(111, 1);

    private static final int MAX_BYTES = 1 << 20;
    /** One for each packet of a full queue. All of them may be reported at once. */
    private static final int MAX_MARKS = 6_000;
    private static final long MAX_NANOS = 120_000_000_000L;
    /** Audio up to this late keeps its timestamps, and the receivers' jitter buffers absorb the delay. Anything later follows a pause. */
    private static final long JITTER_NANOS = 120_000_000L;
    /** Live audio may leave this early. A standing backlog beyond that would be a delay for ever, so its quiet packets are skipped. */
    private static final long LIVE_AHEAD_NANOS = 40_000_000L;
    /** Beyond this backlog, loud live audio is skipped too. */
    private static final long LIVE_BACKLOG_NANOS = 240_000_000L;
    private static final int LIVE = 0x80;
    private static final int VOICE = 0x80;
    private static final int QUIET_LEVEL = 50;
    /** The diagnosis takes 127 for a muted microphone. */
    private static final int SILENCE_LEVEL = 126;
    /** One mono CELT frame of 20 ms with the silence flag. */
    private static final byte[] SILENCE = {(byte) 0xF8, (byte) 0xFF, (byte) 0xFE};
    private static final int SAMPLES_PER_MILLI = 48;
    private static final long MILLI_NANOS = 1_000_000L;
    private static final int IDLE_BYTES = 4_096;

    private final AgentFrames reports;
    private final long originNanos;
    private final StandingBacklog backlog;
    /** The agent's frames, each behind its length. */
    private byte[] queue = new byte[IDLE_BYTES];
    private int head;
    private int tail;
    private int marks;
    private long queuedNanos;
    /** What was queued before the live audio that has arrived since the last poll; -1 if none has. */
    private long queuedAtArrivalNanos = -1;
    /** Where the audio that has left ends. */
    private long nextNanos;
    private boolean speaking;
    /** Whether audio was withheld, or loud audio skipped, since the last mark. */
    private boolean withheld;
    private long packets;
    private long octets;

    public Playout(AgentFrames reports, long nowNanos) {
        this.reports = reports;
        this.originNanos = nowNanos;
        this.nextNanos = nowNanos;
        this.backlog = new StandingBacklog(nowNanos);
    }

    /** Takes a frame of {@link AgentFrames.Requests#enqueue}; false if the queue is full. */
    public boolean add(byte[] frame, int length) {
        long nanos = frame[0] == AgentFrames.MARK
                ? 0
                : duration(frame, AgentFrames.AUDIO_HEADER, length - AgentFrames.AUDIO_HEADER);
        int needed = tail - head + Short.BYTES + length;
        if (needed > MAX_BYTES || queuedNanos + nanos > MAX_NANOS || (nanos == 0 && marks == MAX_MARKS)) {
            return false;
        }
        if (head + needed > queue.length) {
            moveTo(3 * needed > 2 * queue.length ? new byte[2 * needed] : queue);
        }
        BigEndian.put16(queue, tail, length);
        System.arraycopy(frame, 0, queue, tail + Short.BYTES, length);
        tail += Short.BYTES + length;
        if (queuedAtArrivalNanos < 0 && nanos > 0 && (frame[1] & LIVE) != 0) {
            queuedAtArrivalNanos = queuedNanos;
        }
        queuedNanos += nanos;
        marks += nanos == 0 ? 1 : 0;
        return true;
    }

    private void moveTo(byte[] next) {
        System.arraycopy(queue, head, next, 0, tail - head);
        queue = next;
        tail -= head;
        head = 0;
    }

    public int heldBytes() {
        return queue.length;
    }

    /** Drops all that is queued, and reports its marks as not played. */
    public void clear() {
        for (; head < tail; head += Short.BYTES + BigEndian.u16(queue, head)) {
            if (queue[head + Short.BYTES] == AgentFrames.MARK) {
                reports.mark(BigEndian.i32(queue, head + Short.BYTES + 1), false);
            }
        }
        reports.cleared(queuedNanos / MILLI_NANOS);
        queuedNanos = 0;
        queuedAtArrivalNanos = -1;
        marks = 0;
        speaking = false;
        withheld = false;
    }

    /**
     * Writes the next RTP packet that is due, and reports the marks before it.
     *
     * @param permitted false while a mute or a missing permission withholds the agent's audio
     * @return false if no packet is due
     */
    public boolean poll(PacketBuffer packet, boolean permitted, long nowNanos) {
        if (nowNanos - nextNanos > JITTER_NANOS) {
            nextNanos = nowNanos;
            speaking = false;
        }
        if (queuedAtArrivalNanos >= 0) {
            backlog.onArrival(nextNanos + queuedAtArrivalNanos - nowNanos, nowNanos);
            queuedAtArrivalNanos = -1;
        }
        while (head < tail) {
            int frame = head + Short.BYTES;
            boolean live = queue[frame] == AgentFrames.AUDIO && (queue[frame + 1] & LIVE) != 0;
            if (nextNanos - nowNanos > (live ? LIVE_AHEAD_NANOS : 0)) {
                return false;
            }
            head = frame + BigEndian.u16(queue, head);
            if (queue[frame] == AgentFrames.MARK) {
                reports.mark(BigEndian.i32(queue, frame + 1), !withheld);
                marks--;
                withheld = false;
                continue;
            }
            int level = BigEndian.u8(queue, frame + 1) & ~LIVE;
            int opus = frame + AgentFrames.AUDIO_HEADER;
            long nanos = duration(queue, opus, head - opus);
            queuedNanos -= nanos;
            speaking = true;
            long backlogNanos = Math.min(backlog.nanos(), nextNanos + queuedNanos - nowNanos);
            if (!live || backlogNanos < (level < QUIET_LEVEL ? LIVE_BACKLOG_NANOS : LIVE_AHEAD_NANOS)) {
                withheld |= !permitted;
                write(packet, level, queue, opus, head - opus);
                return true;
            }
            backlog.onSkipped(nanos);
            withheld |= level < QUIET_LEVEL;
        }
        if (speaking || nextNanos > nowNanos) {
            return false;
        }
        if (queue.length > IDLE_BYTES) {
            moveTo(new byte[IDLE_BYTES]);
        }
        write(packet, SILENCE_LEVEL, SILENCE, 0, SILENCE.length);
        return true;
    }

    private void write(PacketBuffer packet, int level, byte[] opus, int offset, int length) {
        int at = packet.offset + RtpExtensionWriter.PREPENDED;
        RtpHeader.writeFixed(packet.bytes, at, STREAM.payloadType(), false, (int) (packets++ & 0xFFFF),
                timestamp(nextNanos), STREAM.ssrc());
        System.arraycopy(opus, offset, packet.bytes, at + RtpHeader.FIXED_SIZE, length);
        RtpExtensionWriter.prepend(packet.bytes, at, HeaderExtension.AUDIO_LEVEL.id(),
                level < QUIET_LEVEL ? level | VOICE : level, 1);
        packet.length = RtpExtensionWriter.PREPENDED + RtpHeader.FIXED_SIZE + length;
        octets += length;
        nextNanos += duration(opus, offset, length);
    }

    /** Recordings wait for one. Its clock is the time since the stream began, which RFC 3550 section 6.4.1 allows. */
    public void writeSenderReport(PacketBuffer packet, long nowNanos) {
        packet.length = RtcpWriter.senderReport(packet.bytes, packet.offset, STREAM.ssrc(),
                NtpTime.plusNanos(NtpTime.ofEpoch(0, 0), nowNanos - originNanos), timestamp(nowNanos), packets, octets,
                0);
    }

    private long timestamp(long nanos) {
        return ((nanos - originNanos) * SAMPLES_PER_MILLI / MILLI_NANOS) & 0xFFFF_FFFFL;
    }

    private static long duration(byte[] opus, int offset, int length) {
        return OpusLength.samples(opus, offset, length) * MILLI_NANOS / SAMPLES_PER_MILLI;
    }
}
