package starling.media.engine.track;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.health.FlowHistory;
import starling.core.health.FlowMemory;
import starling.core.health.LineState;
import starling.core.health.ReceivedState;
import starling.core.health.SentState;
import starling.core.media.TrackKey;
import starling.core.stream.SendCounters;
import starling.media.engine.way.SessionTools;

/**
 * Writes down once a second what one client's line and tracks do, so that it can be told later when a picture stood still, and why. Used by the
 * loop's thread alone.
 */
final class FlowWatch {
    private static final Logger LOG = LoggerFactory.getLogger(FlowWatch.class);
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final long MILLI_NANOS = 1_000_000L;
    /** The sender keeps to it if it sends so much of what it may. */
    private static final int LIMITED_PERCENT = 60;
    private static final int ALL_PERCENT = 100;
    private static final int REPORT_PARTS = 256;

    private final SessionTools session;
    private final FlowMemory<TrackKey> memory;
    private final long beganNanos;
    private long lookedNanos;
    private long heard;
    private boolean bFramesLogged;
    /** The tracks at the last look, and their meters. */
    private IncomingTrack[] sent = {};
    private FlowMeter[] sentMeters = {};
    private OutgoingTrack[] received = {};
    private FlowMeter[] receivedMeters = {};

    FlowWatch(SessionTools session, FlowMemory<TrackKey> memory) {
        this.session = session;
        this.memory = memory;
        this.beganNanos = session.loop().nowNanos();
        this.lookedNanos = beganNanos;
    }

    /**
     * To be called once a second.
     *
     * @param lineState bits of {@link LineState} but those that are found here
     * @param lineKbps what the line to the client carries; 0: nobody knows
     * @param videoLimitKbps what the client may send as video; 0: what it likes
     */
    void look(IncomingTrack[] incoming, OutgoingTrack[] outgoing, int lineState, int lineKbps, long videoLimitKbps,
            long nowNanos) {
        int second = second(nowNanos);
        long millis = Math.max(1, (nowNanos - lookedNanos) / MILLI_NANOS);
        lookedNanos = nowNanos;
        memory.forget(second);
        followSent(incoming, second);
        followReceived(outgoing, second);
        for (int i = 0; i < sent.length; i++) {
            lookAt(sent[i], sentMeters[i], videoLimitKbps, millis, second, nowNanos);
        }
        int lostPercent = lookAtReceived(millis, second);
        long signs = session.counters().signs();
        int state = lineState | (signs == heard ? 0 : LineState.HEARD) | (session.out().isStream() ? LineState.TCP : 0);
        heard = signs;
        memory.add(FlowMemory.LINE, second, state, lostPercent, lineKbps, roundTripMillis());
    }

    private int second(long nowNanos) {
        return (int) ((nowNanos - beganNanos) / SECOND_NANOS);
    }

    private int roundTripMillis() {
        return (int) (Math.max(0, session.session().roundTripNanos()) / MILLI_NANOS);
    }

    private void followSent(IncomingTrack[] now, int second) {
        if (now == sent) {
            return;
        }
        FlowMeter[] meters = new FlowMeter[now.length];
        for (int i = 0; i < now.length; i++) {
            meters[i] = meter(sent, sentMeters, now[i], i);
            if (meters[i] == null) {
                meters[i] = new FlowMeter(memory.open(new TrackKey(session.id(), now[i].track().kind()), second));
            }
        }
        closeOthers(sentMeters, meters, second);
        sent = now;
        sentMeters = meters;
    }

    private void followReceived(OutgoingTrack[] now, int second) {
        if (now == received) {
            return;
        }
        FlowMeter[] meters = new FlowMeter[now.length];
        for (int i = 0; i < now.length; i++) {
            meters[i] = meter(received, receivedMeters, now[i], i);
            if (meters[i] == null) {
                TrackKey source = now[i].track().source();
                boolean waits = source.connection().equals(session.id()); // for somebody, and has nothing until then
                meters[i] = new FlowMeter(waits ? FlowMemory.NONE : memory.open(source, second));
            }
        }
        closeOthers(receivedMeters, meters, second);
        received = now;
        receivedMeters = meters;
    }

    /** Tracks mostly stay where they are, or move up. */
    private static @Nullable FlowMeter meter(Object[] tracks, FlowMeter[] meters, Object track, int from) {
        for (int i = 0; i < tracks.length; i++) {
            int at = (from + i) % tracks.length;
            if (tracks[at] == track) {
                return meters[at];
            }
        }
        return null;
    }

    private void closeOthers(FlowMeter[] before, FlowMeter[] now, int second) {
        for (int i = 0; i < before.length; i++) {
            if (meter(now, now, before[i], i) == null) {
                memory.close(before[i].slot, second);
            }
        }
    }

    private void lookAt(IncomingTrack in, FlowMeter meter, long videoLimitKbps, long millis, int second,
            long nowNanos) {
        long packets = 0;
        long lost = 0;
        long bytes = 0;
        boolean bFrames = false;
        int state = SentState.UNWATCHED;
        for (IncomingEncoding encoding : in.encodings()) {
            if (encoding.source().hasReceivers()) {
                state = 0;
            }
            if (encoding.stream() != null) {
                packets += encoding.stream().counters().packets();
                lost += encoding.stream().packetsLost();
                bytes += encoding.stream().counters().bytes();
                bFrames |= encoding.stream().hasBFrames();
            }
            AudioUplink audio = encoding.audio();
            state |= audio == null ? 0 : SentState.ofRecovered(audio.recoveredPercent());
        }
        int lostPercent = meter.lostPercent(packets, lost);
        int kbps = meter.kbps(bytes, millis);
        boolean limited = in.isVideo() && videoLimitKbps > 0
                && (in.isSimulcast() || in.isThrottled()
                        || (long) ALL_PERCENT * kbps >= LIMITED_PERCENT * videoLimitKbps);
        state |= limited ? SentState.LIMITED : 0;
        state |= in.isPaused() ? SentState.PAUSED : 0;
        state |= in.pulse().lacksKeyFrame(nowNanos) ? SentState.NO_KEY_FRAME : 0;
        state |= bFrames ? SentState.B_FRAMES : 0;
        if (bFrames && !bFramesLogged) {
            bFramesLogged = true;
            LOG.warn(
                    "B-FRAMES | channel_id={} connection_id={} sends {} with B-frames, which WebRTC receivers play jerkily or not at all:"
                            + " turn B-frames off in the encoder (OBS: B-frames 0; FFmpeg: -bf 0)",
                    session.channel(), session.id(),
                    in.track().codec());
        }
        memory.add(meter.slot, second, state, lostPercent, kbps, in.pulse().take());
    }

    /** @return what got lost on the way to the client, of all tracks */
    private int lookAtReceived(long millis, int second) {
        long sentTogether = 0;
        long lostTogether = 0;
        for (int i = 0; i < received.length; i++) {
            OutgoingTrack out = received[i];
            SendCounters counters = out.stream().counters();
            int kbps = receivedMeters[i].kbps(counters.octets(), millis);
            int lost = kbps == 0 ? 0 : counters.fractionLost();
            sentTogether += kbps;
            lostTogether += (long) kbps * lost;
            memory.add(receivedMeters[i].slot, second, ReceivedState.of(out.reason(), out.encoding()),
                    ALL_PERCENT * lost / REPORT_PARTS, kbps, 0);
        }
        return sentTogether == 0 ? 0 : (int) (ALL_PERCENT * lostTogether / sentTogether / REPORT_PARTS);
    }

    /** @return to be called on another thread: that takes a while */
    Supplier<FlowHistory<TrackKey>> history(long nowNanos) {
        return memory.history(second(nowNanos));
    }

    void close() {
        memory.close();
    }
}
