package starling.media.engine.track;

import starling.core.audio.LossMeter;
import starling.core.audio.RedReceiver;
import starling.core.audio.ReorderBuffer;
import starling.core.buffer.PacketBuffer;
import starling.core.stream.ReceiveStream;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.way.SessionTools;

/**
 * Repairs one stream of audio from a client: recovers lost packets from RED, and keeps the order while retransmissions are under way. Its output
 * is plain Opus. Used by the loop's thread alone.
 */
final class AudioUplink {
    /** With less loss, a gap of one packet disturbs less than waiting for it. */
    private static final int LOSSY_PERCENT = 3;
    /** A longer delay disturbs a conversation more than the gaps do. */
    private static final long MAX_WAIT_NANOS = 500_000_000L;
    private static final long WAIT_MARGIN_NANOS = 60_000_000L;
    /** Waiting is useless once a sender has retransmitted nothing for so long. */
    private static final int RETRANSMITS_SECONDS = 10;
    /** Each change of RED costs a re-offer. */
    private static final int RED_SECONDS = 30;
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
    private final ReorderBuffer order = new ReorderBuffer();
    private final LossMeter loss = new LossMeter();
    private long countedPackets;
    private long countedLost;
    private long countedRetransmitted;
    private long countedPadding;
    /** Of the last seconds, fading. */
    private double recentlyLost;
    private double recentlyRecovered;
    private int retransmitsFor;
    private int wantsRedFor;

    AudioUplink(SessionTools session, ReceiveStream stream, Output output) {
        this.session = session;
        this.tools = session.loop();
        this.stream = stream;
        this.red = new RedReceiver(stream);
        this.output = output;
    }

    /** Takes a RED packet; true if the buffer is kept. */
    boolean onRed(PacketBuffer packet, int opusPayloadType, long nowNanos) {
        session.counters().increment(ConnectionCounter.RECEIVED_RTP_RED);
        if (!red.read(packet, opusPayloadType)) {
            tools.counters().increment(LoopCounter.MALFORMED);
            return onPlain(packet, nowNanos); // of another payload type, so it only fills its sequence number
        }
        PacketBuffer recovered = tools.packets().take();
        while (red.recover(packet, recovered, nowNanos)) {
            session.counters().increment(ConnectionCounter.AUDIO_UPLINK_RECOVERED_BY_RED);
            countRecovered(1);
            if (pass(recovered, recovered.sequence, false, nowNanos)) {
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
        if (sequence >= 0 && !packet.isEmpty() && !red.onAudio(packet, late)) {
            packet.length = 0;
        }
        boolean kept = sequence >= 0 && order.holds(packet) || output.forward(packet, sequence, nowNanos);
        release(nowNanos);
        return kept;
    }

    /** Forwards the packets that need not wait any longer. */
    void release(long nowNanos) {
        for (PacketBuffer due = order.poll(nowNanos); due != null; due = order.poll(nowNanos)) {
            if (!output.forward(due, due.sequence, nowNanos)) {
                tools.packets().give(due);
            }
        }
    }

    long nextDeadlineNanos() {
        return order.nextDeadlineNanos();
    }

    /** Forwards all that waits: the stream ends. */
    void flush(long nowNanos) {
        order.maxWait(0);
        release(nowNanos);
    }

    void onSecond() {
        long rttNanos = session.session().roundTripNanos();
        long packets = stream.counters().packets() - countedPackets;
        long lost = stream.packetsLost() - countedLost;
        long retransmitted = stream.counters().retransmitted() - countedRetransmitted;
        long lostAudio = lost - (order.lostPadding() - countedPadding);
        countedPadding = order.lostPadding();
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
        loss.onSecond(packets + lost, lost, rttNanos, false);
        boolean lossy = loss.percent() >= LOSSY_PERCENT;
        retransmitsFor = retransmitted > 0 ? RETRANSMITS_SECONDS : Math.max(0, retransmitsFor - 1);
        wantsRedFor = lossy ? RED_SECONDS : Math.max(0, wantsRedFor - 1);
        long waitNanos = Math.min(MAX_WAIT_NANOS, 3 * rttNanos + WAIT_MARGIN_NANOS); // for up to three tries
        boolean waits = lossy && retransmitsFor > 0 && rttNanos + WAIT_MARGIN_NANOS <= MAX_WAIT_NANOS;
        order.maxWait(waits && System.getenv("NOHOLD") == null ? waitNanos : 0);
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

    /** Whether the sender should add redundancy. */
    boolean wantsRed() {
        return wantsRedFor > 0;
    }
}
