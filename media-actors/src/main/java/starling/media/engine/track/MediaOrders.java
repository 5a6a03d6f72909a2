package starling.media.engine.track;

import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.rights.Sending;
import starling.media.engine.MediaState;
import starling.media.engine.way.SessionTools;

/**
 * What a connection is to send and to get, as the control plane orders it: each order replaces the one before, and what comes before media is
 * up holds from its begin on. Used by the loop's thread alone.
 */
public final class MediaOrders {
    private final SessionTools session;
    /** Null while it is not up. */
    private @Nullable SessionMedia media;
    private NegotiatedMedia tracks = new NegotiatedMedia(List.of(), List.of());
    private Set<TrackKey> blocked = Set.of();
    private WantedEncodings wanted = WantedEncodings.BEST;
    private int videoKbps;
    private Sending sending = Sending.ALL;
    /** No part of the state: the branch of the next node says it again. */
    private Sparing sparing = Sparing.NONE;
    /** Null unless a standby waits to begin its media. Takes the time. */
    private @Nullable LongConsumer resumption;
    /** Nothing is forwarded until the next negotiation. */
    private boolean suspended;

    public MediaOrders(SessionTools session) {
        this.session = session;
    }

    public void begin(SessionMedia begun, long nowNanos) {
        media = begun;
        media.negotiate(tracks, nowNanos);
    }

    /** In place of {@link #begin} and all orders before. */
    public void resume(SessionMedia begun, MediaState state, long nowNanos) {
        resumeWithNextTracks(() -> begun, state, now -> state.tracks());
        negotiate(tracks, nowNanos);
    }

    /** The same, but media begins only with the next {@link #negotiate}. {@code progress} gives the state of the tracks at that time. */
    public void resumeWithNextTracks(Supplier<SessionMedia> begin, MediaState state,
            LongFunction<MediaState.Tracks> progress) {
        tracks = state.orders().tracks();
        blocked = state.orders().blocked();
        wanted = state.orders().wanted();
        videoKbps = state.orders().videoKbps();
        sending = state.orders().sending();
        resumption = nowNanos -> {
            resumption = null;
            media = begin.get();
            media.resume(tracks, progress.apply(nowNanos), nowNanos);
            session.reschedule();
        };
    }

    /** Begins the waiting media with the tracks that it had. */
    public void resumeEarly(long nowNanos) {
        if (resumption != null) {
            resumption.accept(nowNanos);
        }
    }

    /** Forwards nothing from or to the client until the next {@link #negotiate}. */
    public void suspend(long nowNanos) {
        setSuspended(true, nowNanos);
    }

    private void setSuspended(boolean next, long nowNanos) {
        if (suspended != next) {
            suspended = next;
            restrict(sending);
            change(nowNanos);
        }
    }

    public MediaState.Orders state() {
        return new MediaState.Orders(tracks, blocked, wanted, videoKbps, sending);
    }

    public void end() {
        resumption = null;
        media = null;
    }

    public void negotiate(NegotiatedMedia all, long nowNanos) {
        tracks = all;
        if (resumption != null) {
            resumption.accept(nowNanos);
        } else if (media != null) {
            media.negotiate(tracks, nowNanos);
            session.reschedule();
        }
        setSuspended(false, nowNanos);
    }

    /** The client gets nothing of these sources, and of all others what they send. */
    public void block(Set<TrackKey> sources, long nowNanos) {
        blocked = sources;
        change(nowNanos);
    }

    /** Which simulcast encodings the client gets. */
    public void want(WantedEncodings encodings, long nowNanos) {
        wanted = encodings;
        change(nowNanos);
    }

    private void change(long nowNanos) {
        if (media != null) {
            media.onWanted(nowNanos);
        }
    }

    /** What the client may send as video, kbit/s; 0 = no limit but that of its section. */
    public void limitVideo(int kbps, long nowNanos) {
        videoKbps = kbps;
        if (media != null) {
            media.onNeeds(nowNanos);
        }
    }

    /** Of what the client sends only this goes on to anybody. */
    public void restrict(Sending allowed) {
        sending = allowed;
        if (media != null) {
            media.onRestricted();
        }
    }

    public Sending sending() {
        return suspended ? Sending.NONE : sending;
    }

    /** Somebody will want this encoding of the client's video soon. */
    public void prepare(int encoding, long nowNanos) {
        if (media != null) {
            media.prepare(encoding, nowNanos);
        }
    }

    /** What the client is spared of a track that nobody takes. */
    public void spareUntaken(Sparing how, long nowNanos) {
        sparing = session.limits().watchedOnly() ? how : Sparing.NONE;
        if (media != null) {
            media.onNeeds(nowNanos);
        }
    }

    /** Ignored while media is not up: only running media reports the stall that leads to probes. */
    public void probe(List<TrackKey> sources, long nowNanos) {
        if (media != null) {
            media.probe(sources, nowNanos);
        }
    }

    Sparing sparing() {
        return sparing;
    }

    int priority(TrackKey source) {
        return wanted.priority(source.connection());
    }

    int maxFrameRate(TrackKey source) {
        return wanted.maxFrameRate(source.connection());
    }

    int videoKbps() {
        return videoKbps;
    }

    /**
     * Which encoding of a track the client is to get, {@link WantedEncodings#NONE} if nothing of it. Nobody gets anything of himself: that
     * stands for a track that waits for somebody.
     */
    int wanted(TrackKey source) {
        boolean nobody = source.connection().equals(session.id());
        if (nobody || suspended || blocked.contains(source)) {
            return WantedEncodings.NONE;
        }
        return source.kind() == MediaKind.AUDIO ? 0 : wanted.of(source.connection());
    }
}
