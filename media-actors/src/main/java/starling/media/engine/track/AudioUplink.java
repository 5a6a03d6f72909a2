package starling.media.engine.track;

import java.util.concurrent.TimeUnit;
import starling.core.audio.AudioGaps;
import starling.core.audio.DelayControl;
import starling.core.audio.LossMeter;
import starling.core.audio.RedReceiver;
import starling.core.audio.RepairDelay;
import starling.core.buffer.PacketBuffer;
import starling.core.stream.ReceiveStream;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.way.SessionTools;

/**
 * Repairs one stream of audio from a client: recovers lost packets from RED, and delays the stream where retransmissions need the time. Its output
 * is plain Opus. Used by the loop's thread alone.
 */
final class AudioUplink {
    /** With less loss, RED is not worth a re-offer and twice the audio. */
    private static final int LOSSY_PERCENT = 3;
    /** Recovered packets pass the sender's packet limit, and each goes to every receiver. Opus makes 100 a second at most. */
    private static final int MAX_RECOVERED_PER_SECOND = 100;
    private static final double FADE = 0.8;

    /** Takes the repaired packets. */
    interface Output {
        /** @return whether it keeps the buffer */
        boolean forward(PacketBuffer packet, long sequence, long nowNanos);
    }

    private final SessionTools session;
    private final LoopTools tools;
    private final ReceiveStream stream;
    private final Output output;
    private final RedReceiver red;
    private final AudioGaps gaps;
    private final RepairDelay delay = new RepairDelay();
    private final DelayControl delayControl = new DelayControl();
    private final LossMeter loss = new LossMeter();
    private long countedPackets;
    private long countedLost;
    private long countedRetransmitted;
    private long countedLostAudio;
    /** Of the last seconds, fading. */
    private double recentlyLost;
    private double recentlyRecovered;
    private int recoveredThisSecond;
    private boolean outageThisSecond;
    private boolean reportedEncryptedRed;

    AudioUplink(SessionTools session, ReceiveStream stream, Output output) {
        this.session = session;
        this.tools = session.loop();
        this.stream = stream;
        this.red = new RedReceiver(stream);
        this.gaps = new AudioGaps(stream);
        this.output = output;
    }

    /** Takes a RED packet; true if the buffer is kept. */
    boolean onRed(PacketBuffer packet, int opusPayloadType, long nowNanos) {
        session.counters().increment(ConnectionCounter.RECEIVED_RTP_RED);
        boolean wellFormed = red.read(packet, opusPayloadType);
        if (red.looksEncrypted() && !reportedEncryptedRed) {
            reportedEncryptedRed = true;
            session.events().encryptedRed();
        }
        if (!wellFormed) {
            tools.counters().increment(LoopCounter.MALFORMED);
            return onPlain(packet, nowNanos); // of another payload type, so it only fills its sequence number
        }
        boolean late = !stream.isNewest(packet);
        PacketBuffer recovered = tools.packets().take();
        while (recoveredThisSecond < MAX_RECOVERED_PER_SECOND && red.recover(packet, recovered, nowNanos)) {
            recoveredThisSecond++;
            session.counters().increment(ConnectionCounter.AUDIO_UPLINK_RECOVERED_BY_RED);
            countRecovered(1);
            if (pass(recovered, recovered.sequence, late, nowNanos)) {
                recovered = tools.packets().take();
            }
        }
        tools.packets().give(recovered);
        red.unwrap(packet);
        return onPlain(packet, nowNanos);
    }

    /** Takes an Opus packet; true if the buffer is kept. */
    boolean onPlain(PacketBuffer packet, long nowNanos) {
        boolean late = !stream.isNewest(packet);
        return pass(packet, stream.onRtp(packet, nowNanos), late, nowNanos);
    }

    private boolean pass(PacketBuffer packet, long sequence, boolean late, long nowNanos) {
        boolean audio = sequence >= 0 && !packet.isEmpty();
        long latenessNanos = 0;
        if (audio && !red.onAudio(packet, late)) {
            packet.length = 0;
            countedRetransmitted++; // RED has recovered it already
        } else if (audio && late) {
            latenessNanos = gaps.latenessNanos(packet);
            delayControl.onLate(latenessNanos);
        } else if (audio) {
            int gap = gaps.onNewest(packet);
            outageThisSecond |= gap > DelayControl.LONGEST_BURST;
            delayControl.onAudio(gap);
        }
        boolean kept = (sequence >= 0 && delay.holds(packet, latenessNanos, nowNanos))
                || output.forward(packet, sequence, nowNanos);
        release(nowNanos);
        return kept;
    }

    /** Forwards the packets that need not wait any longer. */
    void release(long nowNanos) {
        release(nowNanos, nowNanos);
    }

    private void release(long dueNanos, long nowNanos) {
        for (PacketBuffer due = delay.poll(dueNanos); due != null; due = delay.poll(dueNanos)) {
            if (!output.forward(due, due.sequence, nowNanos)) {
                tools.packets().give(due);
            }
        }
    }

    long nextDeadlineNanos() {
        return delay.nextDeadlineNanos();
    }

    /** Forwards all that waits: the stream ends. */
    void flush(long nowNanos) {
        release(Long.MAX_VALUE, nowNanos);
    }

    void onSecond() {
        long rttNanos = session.session().roundTripNanos();
        long packets = stream.counters().packets() - countedPackets;
        // A packet that comes very late takes its loss back, but totals do not shrink.
        long lost = Math.max(0, stream.packetsLost() - countedLost);
        long retransmitted = Math.max(0, stream.counters().retransmitted() - countedRetransmitted);
        long lostAudio = Math.max(0, stream.packetsLost() - gaps.lostPadding() - countedLostAudio);
        countedLostAudio += lostAudio;
        countedPackets += packets;
        countedLost += lost;
        countedRetransmitted += retransmitted;
        session.counters().add(ConnectionCounter.AUDIO_UPLINK_LOST, lostAudio);
        session.counters().add(ConnectionCounter.AUDIO_UPLINK_RECOVERED_BY_NACK, retransmitted);
        countRecovered(retransmitted);
        recentlyLost = FADE * (recentlyLost + lostAudio);
        recentlyRecovered *= FADE;

        if (rttNanos > 0) {
            stream.setRoundTripNanos(rttNanos);
        }
        loss.onSecond(packets + lost, outageThisSecond ? 0 : lost, rttNanos, false);
        outageThisSecond = false;
        recoveredThisSecond = 0;
        delay.setTarget(delayControl.onSecond(rttNanos));
        session.counters().set(ConnectionCounter.AUDIO_UPLINK_DELAY_MS, TimeUnit.NANOSECONDS.toMillis(delay.nanos()));
    }

    private void countRecovered(long packets) {
        recentlyRecovered += packets;
        session.counters().add(ConnectionCounter.RECOVERED_RTP, packets);
        tools.counters().add(LoopCounter.AUDIO_RECOVERED, packets);
    }

    /** Of the audio that was lost lately. */
    int recoveredPercent() {
        return (int) Math.min(100, 100 * recentlyRecovered / Math.max(1, recentlyLost));
    }

    /** Whether redundancy would help now. In libwebrtc's pacer, it would hold up the retransmissions that repair bursts. */
    boolean needsRed() {
        boolean retransmits = stream.track().feedback().nack() && loss.hasShortRtt() && delayControl.repairsBursts();
        return loss.percent() >= LOSSY_PERCENT && !loss.isCongested() && !retransmits;
    }

    boolean isCongested() {
        return loss.isCongested();
    }
}
