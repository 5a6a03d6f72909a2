package starling.media.engine.track;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.allocation.PictureReason;
import starling.core.allocation.TrackShare;
import starling.core.codec.LayerReader;
import starling.core.codec.PacketLayer;
import starling.core.layer.LayerMeter;
import starling.core.layer.TrackSizes;
import starling.core.load.VideoLimit;
import starling.core.load.VideoShedding;
import starling.core.media.MediaKind;
import starling.core.media.SendTrack;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.media.WantedEncodings;
import starling.core.stream.SendStream;
import starling.media.engine.EncodingSwitch;
import starling.media.engine.MediaState;
import starling.media.engine.ReceivedVideo;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;
import starling.media.engine.way.SessionTools;

/**
 * One track on its way to one receiver. It turns what the receiver asks for, and its share of the bandwidth, into the target of the layer
 * selection, and reports what the receiver gets. Used by the loop's thread alone.
 */
final class OutgoingTrack implements TrackSubscription.Owner, VideoShedding.Track {
    private static final int NONE = WantedEncodings.NONE;
    /** An encoding that has just begun brings its key frame by itself. */
    private static final long FIRST_KEY_FRAME_NANOS = 300_000_000L;
    /** Slower than any camera in the dark: a sender that sends nothing for so long has stopped, or its picture stands still. */
    private static final long SILENT_NANOS = 2_000_000_000L;

    private final SessionTools session;
    private final SendTrack track;
    private final TrackSender sender;
    private final TrackSubscription subscription;
    private final TrackSizes sizes = new TrackSizes();
    /** These two are null for audio, and without bandwidth estimation. */
    private final @Nullable Downlink line;
    private final @Nullable TrackShare share;
    private final PictureLog pictures;
    /** The largest size that the receiver asks for, and the most frames a second (0 = no limit). */
    private int requested = NONE;
    private int maxFrameRate;
    private int priority;
    /** What an overloaded loop allows, and the size that this leaves of the request. */
    private VideoLimit limit = VideoLimit.NONE;
    private int asked = NONE;

    /** The size that the receiver got last, and whether its own request or bandwidth is the reason for the next one. */
    private int shown = NONE;
    private boolean byReceiver;

    /**
     * It sends nothing before {@link #want} says so.
     *
     * @param line of the receiver; null for audio, and without bandwidth estimation
     */
    OutgoingTrack(SessionTools session, SendTrack track, TrackSender sender, SourceTable table,
            @Nullable Downlink line) {
        this.session = session;
        this.track = track;
        this.sender = sender;
        this.subscription = new TrackSubscription(this, track, sender, table, session.loop());
        this.line = line;
        this.share = line == null ? null : new TrackShare();
        this.pictures = new PictureLog(session.counters(), session.loop());
    }

    SendTrack track() {
        return track;
    }

    /** Under which the receiver gets it. */
    long ssrc() {
        return track.media().ssrc();
    }

    TrackSender sender() {
        return sender;
    }

    SendStream stream() {
        return sender.stream();
    }

    /** Of the receiver's bandwidth; null: it gets what it wants in any case. */
    @Nullable
    TrackShare share() {
        return share;
    }

    /**
     * Sets the largest size that the receiver gets, as soon as its bandwidth allows. With {@link WantedEncodings#NONE} the track
     * subscribes to nothing: it costs nothing per packet, and nothing is fetched for it alone.
     */
    void want(int size, long nowNanos) {
        if (size == requested) {
            return;
        }
        if (isVideo()) {
            pictures.onAsked(requested, size);
        }
        requested = size;
        if (size == NONE) {
            limit = VideoLimit.NONE; // the loop looks only at tracks that are requested
        }
        onAsked(nowNanos);
    }

    private void onAsked(long nowNanos) {
        asked = limit.size(requested);
        updateShare();
        if (asked == NONE) {
            subscription.stop();
            return;
        }
        review(nowNanos);
        onLineChanged(nowNanos);
    }

    @Override
    public VideoLimit limit() {
        return limit;
    }

    @Override
    public void limit(VideoLimit next) {
        if (next != limit) {
            limit = next;
            asked = limit.size(requested);
            updateShare();
            if (share != null) {
                share.awaitEstimate();
            }
            onAsked(session.loop().nowNanos());
            onLineChanged(session.loop().nowNanos());
        }
    }

    @Override
    public boolean hasSizes() {
        return sizes.sent().count() > 1;
    }

    @Override
    public int priority() {
        return priority;
    }

    @Override
    public int size() {
        return sizes.sent().within(requested);
    }

    @Override
    public int temporalLayer() {
        return Math.max(0,
                Math.min(sizes.layers().temporalLayerFor(maxFrameRate), sizes.layers().temporalLayers() - 1));
    }

    /** The highest temporal layer that the receiver asks for and the loop allows. */
    private int askedTemporal() {
        int wanted = sizes.layers().temporalLayerFor(maxFrameRate);
        return limit.temporal(wanted) < temporalLayer() ? limit.temporal(wanted) : wanted;
    }

    /** @param framesPerSecond 0 = no limit */
    void limitFrameRate(int framesPerSecond, long nowNanos) {
        if (isVideo() && framesPerSecond != maxFrameRate) {
            maxFrameRate = framesPerSecond;
            onLayers(nowNanos);
            onLineChanged(nowNanos);
        }
    }

    /** See {@link TrackShare#priority()}. */
    void prefer(int rank, long nowNanos) {
        priority = rank;
        if (share != null && share.priority() != rank) {
            share.priority(rank);
            onLineChanged(nowNanos);
        }
    }

    /**
     * Before {@link #want}, which is going to be told that size: continues in the middle of the video that another node has forwarded, if
     * this node has it, too. Otherwise it begins with a key frame.
     */
    void resume(MediaState.Outgoing state, int size, long nowNanos) {
        if (state.encoding() == NONE || size == NONE || state.stream().place().isEmpty()) {
            return;
        }
        if (line != null) {
            sender.pace(line.isPaced());
        }
        if (!subscription.resume(state.encoding(), size, state.stream().place().get(), nowNanos)) {
            return;
        }
        requested = size;
        asked = size;
        updateShare();
        if (share != null) {
            share.resume(sizes.sent().within(sizes.areSpatial() ? asked : subscription.wanted()), nowNanos);
        }
        select(possible(), false, nowNanos, nowNanos); // it may have been on its way to another encoding, or this one has stopped meanwhile
    }

    MediaState.Outgoing state(long nowNanos) {
        boolean continues = sender.isUpToDate() && isResumable();
        return new MediaState.Outgoing(ssrc(), continues ? subscription.current() : NONE, stream().state(nowNanos));
    }

    /** The next node starts with all layers, and reads a dependency descriptor only from a key frame on. */
    private boolean isResumable() {
        LayerMeter layers = sizes.layers();
        return !layers.hasLayers()
                || !LayerReader.needsKeyFrame(track.codec()) && sender.selector().forwardsAll(layers);
    }

    /** The video that it forwards at present. */
    Optional<Source> picture() {
        return isVideo() && subscription.current() != NONE
                ? Optional.ofNullable(subscription.source())
                : Optional.empty();
    }

    /** Tells its share what there is to allocate, and what that takes. */
    void measure() {
        updateShare();
        Source any = subscription.source(); // each knows the rates of all encodings of its track
        for (int size = 0; share != null && any != null && size < SourceKey.ENCODINGS; size++) {
            for (int temporal = 0; temporal < PacketLayer.COUNT; temporal++) {
                share.measured(size, temporal, sizes.kbps(size, temporal, any.news().kbps(size)));
            }
        }
    }

    private void updateShare() {
        updateSizes();
        if (share != null) {
            share.layers(sizes.areSpatial(), sizes.layers().temporalLayers(), askedTemporal());
            share.want(asked, sizes.sent());
            // Without TWCC the estimate starts low and grows slowly: only loss shows that the downlink is too thin.
            share.keepLayers(!sender.isNumbered() && line != null && !line.wasEverThin());
        }
    }

    private void updateSizes() {
        sizes.encodings(subscription.sent());
        Source source = subscription.source();
        if (source != null) { // a paused track keeps what it knew
            sizes.layers(source.layers());
        }
    }

    /** Its share of the bandwidth may have changed. */
    void review(long nowNanos) {
        if (share != null && line != null) {
            // Suspended video does not limit its sender: an encoder takes ten seconds or more to regain its resolution.
            feedback(line.estimator().suspension().isActive() ? 0 : share.senderLimitKbps());
        }
        int possible = possible();
        if (possible != NONE) {
            select(possible, true, nowNanos, nowNanos);
        } else if (isSubscribed()) {
            subscription.stop();
        }
        // A still picture that the receiver has costs nothing, while resuming would send it again.
        boolean idle = isSilent() && sender.isUpToDate() && !sender.isStalled(nowNanos);
        subscription.setSuspended(!idle && line != null && line.estimator().suspension().blocksKeyFrames());
    }

    /** The largest size that the receiver wants and has bandwidth for. */
    private int possible() {
        if (share == null || asked == NONE) {
            return asked;
        }
        return share.isPaused() ? NONE : Math.min(asked, Math.max(0, share.given()));
    }

    /**
     * @param receiver whether the receiver is the reason to select anew
     * @param ask when to ask for a key frame if the track changes to another encoding now
     */
    private void select(int size, boolean receiver, long ask, long nowNanos) {
        // A receiver with enough bandwidth is open to spatial layers that the sender adds later: they then need no key frame.
        boolean reduced = sizes.areSpatial() && share != null && share.isReduced();
        int spatial = !sizes.isSingleEncoding() ? PacketLayer.TOP : reduced ? size : asked;
        int temporal = share == null ? askedTemporal() : share.givenTemporal();
        if (sizes.of(subscription.sent().best(size), spatial) != targetSize()) {
            byReceiver = receiver;
        }
        subscription.select(size, spatial, temporal, ask, nowNanos);
    }

    private void onLineChanged(long nowNanos) {
        if (line != null) {
            line.onChanged(nowNanos);
            session.reschedule();
        }
    }

    @Override
    public void onEncodingsChanged(SentEncodings before, long nowNanos) {
        pictures.onEncodings(before);
        updateSizes();
        if (isSubscribed()) {
            select(subscription.wanted(), false, before.count() == 0 ? nowNanos : nowNanos + FIRST_KEY_FRAME_NANOS,
                    nowNanos);
            onLineChanged(nowNanos);
        }
    }

    @Override
    public void onLayers(long nowNanos) {
        if (isSubscribed()) {
            updateShare();
            select(subscription.wanted(), false, nowNanos, nowNanos);
        }
        if (subscription.current() != NONE && currentSize() != shown) {
            onSwitched(); // the sender has started or stopped a spatial layer
        }
    }

    @Override
    public void onSwitched() {
        updateSizes();
        int size = currentSize();
        pictures.onPicture(shown, size);
        if (shown != NONE && shown != size) {
            session.events().encodingSwitched(
                    new EncodingSwitch(track.source().connection(), shown, size, requested, share != null, byReceiver));
        }
        shown = size;
        byReceiver = false;
    }

    @Override
    public boolean isTargetKnown() {
        return share == null || !isSimulcast() || share.given() >= 0;
    }

    /** See {@link TrackSubscription#feedback(int)}. */
    void feedback(int value) {
        subscription.feedback(value);
    }

    /** The receiver cannot go on without one. */
    void requestKeyFrame(long nowNanos) {
        subscription.requestKeyFrame(nowNanos);
    }

    void close() {
        requested = NONE;
        asked = NONE;
        subscription.stop();
    }

    boolean isRequested() {
        return requested != NONE;
    }

    /** Whether it is requested, and not paused by an overloaded loop. */
    boolean isWanted() {
        return asked != NONE;
    }

    /** False while it is blocked, or paused for lack of bandwidth. */
    boolean isSubscribed() {
        return subscription.wanted() != NONE;
    }

    /** Whether it is subscribed and has a sender. A receiver may ignore packets of other tracks. */
    boolean isLive() {
        return isSubscribed() && subscription.sent().sent() != 0;
    }

    /** See {@link TrackSubscription#heardNanos}. */
    long heardNanos() {
        return subscription.heardNanos();
    }

    boolean isVideo() {
        return track.codec().kind() == MediaKind.VIDEO;
    }

    boolean isSimulcast() {
        return subscription.sent().count() > 1;
    }

    private int currentSize() {
        return sizes.of(subscription.current(), sender.selector().shownSpatial());
    }

    private int targetSize() {
        return sizes.of(subscription.target(), sender.selector().target().spatial());
    }

    /** Why the receiver gets no larger picture of it. */
    PictureReason reason() {
        if (limit != VideoLimit.NONE) {
            return PictureReason.NODE_OVERLOADED;
        }
        if (isWanted() && subscription.isSuspended()) {
            return PictureReason.LINE;
        }
        PictureReason reason = PictureReason.of(asked, currentSize(), targetSize(), sizes.sent(), share);
        return reason != PictureReason.NOTHING_ASKED && isSilent() ? PictureReason.NOT_SENT : reason;
    }

    /** The size that the receiver gets; {@link WantedEncodings#NONE}: nothing comes. */
    int encoding() {
        return isSilent() ? NONE : currentSize();
    }

    private boolean isSilent() {
        return subscription.current() != NONE && session.loop().nowNanos() - stream().lastArrivalNanos() > SILENT_NANOS;
    }

    /** What the receiver gets of it; not for audio. */
    ReceivedVideo video() {
        int size = currentSize();
        int temporalLayers = Math.min(sender.selector().temporal() + 1, sizes.layers().temporalLayers());
        int temporal = temporalLayers == sizes.layers().temporalLayers() ? PacketLayer.TOP : temporalLayers - 1;
        Source source = subscription.source();
        int kbps = size == NONE || source == null || isSilent()
                ? 0
                : sizes.kbps(size, temporal, source.news().kbps(size));
        return new ReceivedVideo(track.source().connection(), ssrc(), hasSizes(), requested, size, reason(), kbps,
                pictures.switches(), size != NONE && sizes.layers().temporalLayers() > 1 ? temporalLayers : 0);
    }
}
