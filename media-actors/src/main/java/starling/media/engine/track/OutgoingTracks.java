package starling.media.engine.track;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.core.media.MediaKind;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.srtp.IndexWatcher;
import starling.core.srtp.SrtpSendContext.Start;
import starling.core.srtp.SrtpSender;
import starling.core.stream.SendState;
import starling.media.engine.MediaState;
import starling.media.engine.route.SourceTable;
import starling.media.engine.way.SessionTools;

/**
 * What one client is sent, as each negotiation has it as a whole, and its line. An SSRC goes on as long as a track has it, whose source may be
 * another one each time: numbers, time and the cipher's state never begin anew under it. Used by the loop's thread alone.
 */
final class OutgoingTracks {
    private static final OutgoingTrack[] NONE = {};
    /** A faster video would use up its SRTP indices while a slow standby confirms a checkpoint. */
    private static final int MAX_RESERVED_KBPS = 10_000;

    private final SessionTools session;
    private final SourceTable sources;
    private final ToIntFunction<TrackKey> wanted;
    private final ToIntFunction<TrackKey> priority;
    private final ToIntFunction<TrackKey> maxFrameRate;
    /** Null until it receives video. */
    private @Nullable Downlink line;
    /** Whether the client has declared encryption. */
    private boolean marked;
    private OutgoingTrack[] all = NONE;
    private final AudioDownlink audio;

    /**
     * @param wanted which encoding of a track the client is to get, see {@link MediaOrders#wanted}
     * @param priority of a track on a thin line
     * @param maxFrameRate of a track; 0 = no limit
     */
    OutgoingTracks(SessionTools session, SourceTable sources, ToIntFunction<TrackKey> wanted,
            ToIntFunction<TrackKey> priority, ToIntFunction<TrackKey> maxFrameRate) {
        this.session = session;
        this.sources = sources;
        this.wanted = wanted;
        this.priority = priority;
        this.maxFrameRate = maxFrameRate;
        this.audio = new AudioDownlink(session);
    }

    OutgoingTrack[] all() {
        return all;
    }

    /** Null while it receives no video. */
    @Nullable
    Downlink line() {
        return line;
    }

    void onSecond(long nowNanos) {
        audio.onSecond(all, line, marked, nowNanos);
    }

    /** The RTT including a queue that has just built up, which receiver reports show only many seconds later. */
    long queuedRttNanos(long nowNanos) {
        return session.session().roundTripNanos() + (line == null ? 0 : line.estimator().queueNanos(nowNanos));
    }

    /** What redundant audio takes of the downlink. */
    int redundancyKbps() {
        return audio.redundancyKbps();
    }

    /** @param before how far another node has come with them */
    void negotiate(List<SendTrack> tracks, boolean encrypted, MediaState.Tracks before, long nowNanos) {
        marked = encrypted;
        before.line().ifPresent(state -> {
            line = new Downlink(session, this);
            line.resume(state, nowNanos);
        });
        OutgoingTrack[] former = all;
        OutgoingTrack[] next = new OutgoingTrack[tracks.size()];
        for (OutgoingTrack out : former) {
            int at = tracks.indexOf(out.track());
            if (at >= 0) {
                next[at] = out;
            } else {
                out.close();
            }
        }
        for (int i = 0; i < next.length; i++) {
            if (next[i] == null) {
                next[i] = open(tracks.get(i), before, nowNanos);
            }
        }
        all = next;
        forgetSsrcs(former);
        if (line != null) {
            line.onChanged(nowNanos);
        }
    }

    private OutgoingTrack open(SendTrack track, MediaState.Tracks before, long nowNanos) {
        if (line == null && (session.limits().receivableOnly() || session.out().isStream())
                && track.codec().kind() == MediaKind.VIDEO) {
            line = new Downlink(session, this);
        }
        Downlink lineOfTrack = track.codec().kind() == MediaKind.VIDEO ? line : null;
        Optional<MediaState.Outgoing> state = before.outgoing().stream()
                .filter(one -> one.ssrc() == track.media().ssrc()).findFirst();
        OutgoingTrack out = new OutgoingTrack(session, track,
                sender(track, lineOfTrack, state.map(MediaState.Outgoing::stream)), sources, lineOfTrack);
        int encoding = wanted.applyAsInt(track.source());
        state.ifPresent(known -> out.resume(known, encoding, nowNanos));
        out.prefer(priority.applyAsInt(track.source()), nowNanos);
        out.limitFrameRate(maxFrameRate.applyAsInt(track.source()), nowNanos);
        out.want(encoding, nowNanos);
        return out;
    }

    /** That of the track before, if it had the same SSRC. */
    private TrackSender sender(SendTrack track, @Nullable Downlink lineOfTrack, Optional<SendState> before) {
        for (OutgoingTrack out : all) {
            if (out.ssrc() == track.media().ssrc()) {
                out.sender().follow(track, lineOfTrack);
                return out.sender();
            }
        }
        return new TrackSender(session, track, lineOfTrack, before);
    }

    /**
     * People come and go for days. An SSRC that is gone never comes back in a connection, see {@link SendTrack}; that of
     * retransmissions may be refused and accepted again as long as its track is there.
     */
    private void forgetSsrcs(OutgoingTrack[] former) {
        Set<Long> used = Stream.of(all).map(OutgoingTrack::ssrc).collect(Collectors.toSet());
        Set<Integer> gone = new HashSet<>();
        for (OutgoingTrack out : former) {
            if (!used.contains(out.ssrc())) {
                gone.add((int) out.ssrc());
                if (out.track().rtx().exists()) {
                    gone.add((int) out.track().rtx().ssrc());
                }
            }
        }
        if (!gone.isEmpty()) {
            session.out().forget(gone);
        }
    }

    /** Leaves SRTP indices of every SSRC to a standby; empty if it has to use new SSRCs. */
    Optional<Map<Integer, Start>> reserve(IndexWatcher watcher, long nowNanos) {
        SrtpSender srtp = session.out().srtp();
        srtp.beginReservations();
        // A later answer could accept RTX, whose SSRC would have no limit then.
        if (Stream.of(all).anyMatch(
                out -> out.isVideo() && (!out.track().rtx().exists() || out.video().kbps() > MAX_RESERVED_KBPS))) {
            return Optional.empty();
        }
        Map<Integer, Start> starts = new HashMap<>();
        int ssrcs = 0;
        for (OutgoingTrack out : all) {
            SendState state = out.stream().state(nowNanos);
            // Timestamps and picture ids of a video can be continued only once it has begun.
            srtp.reserve((int) out.ssrc(), (int) state.nextSequence(), out.isVideo() && state.timestamp() < 0, watcher)
                    .ifPresent(start -> starts.put((int) out.ssrc(), start));
            ssrcs++;
            if (out.track().rtx().exists()) {
                int rtx = (int) out.track().rtx().ssrc();
                srtp.reserve(rtx, state.rtxSequence() + 1, false, watcher).ifPresent(start -> starts.put(rtx, start));
                ssrcs++;
            }
        }
        return starts.size() == ssrcs ? Optional.of(starts) : Optional.empty();
    }

    /** What the client is to get has changed. */
    void onWanted(long nowNanos) {
        for (OutgoingTrack out : all) {
            out.prefer(priority.applyAsInt(out.track().source()), nowNanos);
            out.limitFrameRate(maxFrameRate.applyAsInt(out.track().source()), nowNanos);
            out.want(wanted.applyAsInt(out.track().source()), nowNanos);
        }
    }

    void close() {
        for (OutgoingTrack out : all) {
            out.close();
        }
        all = NONE;
    }
}
