package starling.media.engine.track;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.route.SenderClock;
import starling.media.engine.route.Sink;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;
import starling.media.engine.way.SessionTools;

/**
 * Reports when the sender that a WHEP player is shown has stalled, and which of the probed senders send. It judges by what reaches the
 * player's loop, so the senders may be on any node. Used by the loop's thread alone.
 */
final class SenderWatch implements TimerWheel.Expiry {
    /** Browsers send sender reports for a still picture at most 1.5 s apart, and with DTX an audio packet every 400 ms. */
    private static final long STALL_NANOS = 2_000_000_000L;
    /** The time for a new subscription to deliver, also from another node. */
    private static final long GRACE_NANOS = 1_000_000_000L;
    private static final long PROBE_NANOS = 100_000_000L;

    private final SessionTools session;
    private final SourceTable sources;
    private final OutgoingTracks outgoing;
    private final ToIntFunction<TrackKey> wanted;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private final Map<TrackKey, Probe> probes = new LinkedHashMap<>();
    private List<TrackKey> probed = List.of();
    /** Null while the player subscribes to nothing: it waits for a sender, or the tracks are blocked. */
    private @Nullable ConnectionId shown;
    private long shownNanos;

    /** @param wanted see {@link MediaOrders#wanted} */
    SenderWatch(SessionTools session, SourceTable sources, OutgoingTracks outgoing, ToIntFunction<TrackKey> wanted) {
        this.session = session;
        this.sources = sources;
        this.outgoing = outgoing;
        this.wanted = wanted;
    }

    /** Replaces the probed tracks. Senders that are found in the same round are reported in this order. */
    void probe(List<TrackKey> tracks, long nowNanos) {
        probed = tracks;
        onChanged(nowNanos);
    }

    /** The player's tracks have changed, or what it may get. A blocked track is not probed: its sender is no substitute. */
    void onChanged(long nowNanos) {
        Map<TrackKey, Probe> former = new LinkedHashMap<>(probes);
        probes.clear();
        for (TrackKey track : probed) {
            if (wanted.applyAsInt(track) != WantedEncodings.NONE) {
                Probe known = former.remove(track);
                probes.put(track, known == null ? new Probe(track) : known);
            }
        }
        former.values().forEach(Probe::close);
        session.loop().timers().schedule(timer, nowNanos);
    }

    @Override
    public void onTimer(long nowNanos) {
        long next = checkShown(nowNanos);
        for (Probe probe : probes.values()) {
            if (probe.received) {
                probe.received = false;
                session.events().senderActive(probe.source.key().connection());
            }
            next = nowNanos + PROBE_NANOS;
        }
        session.loop().timers().schedule(timer, next);
    }

    /** Returns when to check again. */
    private long checkShown(long nowNanos) {
        ConnectionId sender = null;
        long heardNanos = Long.MIN_VALUE;
        for (OutgoingTrack out : outgoing.all()) {
            if (out.isSubscribed()) {
                sender = out.track().source().connection();
                heardNanos = Math.max(heardNanos, out.heardNanos());
            }
        }
        if (sender == null || !sender.equals(shown)) {
            shown = sender;
            shownNanos = nowNanos;
            return nowNanos + GRACE_NANOS;
        }
        long stallNanos = Math.max(heardNanos + STALL_NANOS, shownNanos + GRACE_NANOS);
        if (nowNanos < stallNanos) {
            return stallNanos;
        }
        if (probed.stream().map(TrackKey::connection).noneMatch(sender::equals)) {
            session.events().senderStalled(sender);
        }
        return nowNanos + GRACE_NANOS;
    }

    void close() {
        probes.values().forEach(Probe::close);
        probes.clear();
        session.loop().timers().end(timer);
    }

    /** Subscribes to a track, with simulcast to its smallest encoding, and notes that media arrives. */
    private final class Probe extends Sink {
        private final Source source;
        private boolean received;

        Probe(TrackKey track) {
            source = sources.subscribe(new SourceKey(track, 0));
            source.add(this);
        }

        void close() {
            source.remove(this);
            sources.unsubscribe(source);
        }

        @Override
        protected void forward(PacketBuffer packet) {
            received |= !packet.isEmpty();
        }

        @Override
        protected boolean goesBack() {
            return false;
        }

        @Override
        protected boolean hasLine() {
            return false;
        }

        @Override
        protected void flush() {}

        @Override
        protected void onClock(SenderClock clock) {}

        @Override
        protected void onEncodings(SentEncodings encodings) {}

        @Override
        protected void onRates(int[] kbps) {}
    }
}
