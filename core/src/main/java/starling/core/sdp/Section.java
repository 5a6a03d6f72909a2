package starling.core.sdp;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.media.MediaKind;
import starling.core.media.ReceiveTrack;
import starling.core.media.TrackKey;

/** One {@code m=} section of our offers over the life of a connection. Its place and kind never change. */
final class Section {
    /** What the section is used for in the next offer. */
    enum Use {
        /** Data channels; such a section has no kind. */
        DATA_CHANNELS,
        /** The client's own track comes in here. */
        OWN,
        /** A remote track goes out here. */
        REMOTE,
        /** Nothing, but it stays alive under its mid. */
        INACTIVE,
        /** Nothing; port 0. Once the client has agreed it may come back under a new mid. */
        STOPPED
    }

    /** Null: the section is for data channels. */
    final @Nullable MediaKind kind;
    String mid;
    Use use;
    /** Own and remote: exactly one. Inactive: what it might carry. */
    List<CodecFormat> formats;
    /** In the first offer, of which the first section holds the BUNDLE's transport: never stopped by us. */
    final boolean permanent;
    /** Whether the client has answered the section's present use. */
    boolean settled;
    /** Whether no answer can have had its mid yet. False on a node that has taken over, which does not know. */
    boolean midIsNew;
    /** Remote only. */
    TrackKey source;
    /** Remote only: the sender's format, of which {@link #formats} is what the receiver needs to know. */
    CodecFormat sourceFormat;
    long ssrc;
    long rtxSsrc;
    /** Own only: the client is to send nothing for a while. */
    boolean paused;
    /** Own audio only: the client has accepted RED; RED stands before Opus, which makes the client send it. */
    boolean acceptsRed;
    boolean prefersRed;
    /**
     * Own only: what it sent before its latest pause, of which an inactive answer says too little. Kept after the pause, as such an answer may
     * come twice.
     */
    Optional<ReceiveTrack> beforePause = Optional.empty();

    Section(@Nullable MediaKind kind, String mid, Use use, List<CodecFormat> formats, boolean permanent) {
        this.kind = kind;
        this.mid = mid;
        this.use = use;
        this.formats = formats;
        this.permanent = permanent;
    }

    Section(NegotiationState.Use state) {
        this(state.kind().orElse(null), state.mid(), Use.valueOf(state.use()), state.formats(), state.permanent());
        settled = state.settled();
        acceptsRed = true; // until the next answer shows otherwise
        if (state.track().isPresent()) {
            source = state.track().get().source();
            sourceFormat = state.track().get().format();
        }
        ssrc = state.ssrc();
        rtxSsrc = state.rtxSsrc();
    }

    NegotiationState.Use state() {
        return new NegotiationState.Use(Optional.ofNullable(kind), mid, use.name(), formats, permanent, settled,
                Optional.ofNullable(source).map(key -> new NegotiationState.Track(key, sourceFormat)), ssrc, rtxSsrc);
    }

    /** The word behind {@code m=}. */
    String media() {
        return kind == null ? "application" : kind.text();
    }

    CodecFormat format() {
        return formats.get(0);
    }

    /** The remote track is gone, or not wanted by the client. */
    void release(boolean canStop) {
        use = permanent || !canStop ? Use.INACTIVE : Use.STOPPED;
        source = null;
        sourceFormat = null;
        settled = false;
    }

    /** Whether a new remote track may go out here. */
    boolean isFree() {
        return settled && !permanent && (use == Use.INACTIVE || use == Use.STOPPED);
    }

    /**
     * The client has answered. A stopped section that it keeps alive is kept by
     * us, too; one that it refuses is stopped.
     */
    void settle(boolean accepted) {
        if (use == Use.STOPPED && accepted) {
            use = Use.INACTIVE;
        } else if (!accepted) {
            use = Use.STOPPED;
        }
        settled = true;
        midIsNew = false;
    }
}
