package starling.media.engine.track;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.allocation.PictureReason;
import starling.core.allocation.TrackShare;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.core.media.SendTrack;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.media.WantedEncodings;
import starling.core.stream.SendState;
import starling.core.stream.SendStream;
import starling.media.engine.EncodingSwitch;
import starling.media.engine.MediaState;
import starling.media.engine.ReceivedVideo;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.route.Receiver;
import starling.media.engine.route.ReceiverFeedback;
import starling.media.engine.route.SenderClock;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;
import starling.media.engine.way.SessionTools;

/**
 * One track on its way to one receiver: which encoding it gets. Of a simulcast track it forwards one and moves to another at a key frame. It
 * is a receiver of that source, of the one it moves to, and of the one that is wanted even while that is not sent: so its sender knows that
 * somebody would see it. Used by the loop's thread alone.
 */
final class OutgoingTrack extends Receiver {
    private static final int NONE = WantedEncodings.NONE;
    /** An encoding that has just begun brings its key frame by itself. */
    private static final long FIRST_KEY_FRAME_NANOS = 300_000_000L;
    /** After one without the parameters that a decoder needs to change. */
    private static final long NEXT_KEY_FRAME_NANOS = 1_000_000_000L;
    /** Slower than any camera in the dark: whoever sends nothing for so long has stopped, or his picture stands still. */
    private static final long SILENT_NANOS = 2_000_000_000L;

    private final SessionTools session;
    private final SendTrack track;
    private final TrackSender sender;
    private final SendStream stream;
    private final SourceTable table;
    private final LoopTools tools;
    /** By encoding; null: it is no receiver of that one. */
    private final Source[] sources;
    /** These two are null for sound, and where nobody asks what lines carry. */
    private final Downlink line;
    private final TrackShare share;
    private final PictureLog pictures;
    /** The encoding that is forwarded; {@link #NONE} until something can begin. */
    private int current = NONE;
    /** The best there is for the receiver; it is moved to. */
    private int target = NONE;
    /** What the receiver wants, and the most of that its line carries. */
    private int asked = NONE;
    private int wanted = NONE;
    private SentEncodings sent = SentEncodings.UNKNOWN;
    private int feedback;
    /** When to ask for a key frame of the target. */
    private long askNanos = Long.MAX_VALUE;
    /** What the receiver got last, and whether its own wish or line changes that. */
    private int shown = NONE;
    private boolean byReceiver;

    /**
     * It sends nothing before {@link #want} says so.
     *
     * @param line of the receiver; null for sound, and where nobody asks what it carries
     */
    OutgoingTrack(SessionTools session, SendTrack track, TrackSender sender, SourceTable table,
            @Nullable Downlink line) {
        this.session = session;
        this.track = track;
        this.table = table;
        this.tools = session.loop();
        this.sources = new Source[track.codec().kind() == MediaKind.VIDEO ? SourceKey.ENCODINGS : 1];
        this.line = line;
        this.share = this.line == null ? null : new TrackShare();
        this.pictures = new PictureLog(session.counters(), tools);
        this.sender = sender;
        this.stream = sender.stream();
    }

    SendTrack track() {
        return track;
    }

    /** Under which the receiver gets it. */
    long ssrc() {
        return track.media().ssrc();
    }

    /**
     * Which encoding the receiver wants to see; it gets no larger one, and this one as soon as its line carries it. With
     * {@link WantedEncodings#NONE} the track is no receiver of any source: it costs nothing per packet, and nothing is fetched for it alone.
     */
    void want(int encoding, long nowNanos) {
        if (encoding == asked) {
            return;
        }
        if (isVideo()) {
            pictures.onAsked(asked, encoding);
        }
        asked = encoding;
        if (share != null) {
            share.want(asked, sent);
        }
        if (encoding == NONE) {
            stop();
            return;
        }
        review(nowNanos);
        onLineChanged(nowNanos);
    }

    /** See {@link TrackShare#priority()}. */
    void prefer(int priority, long nowNanos) {
        if (share != null && share.priority() != priority) {
            share.priority(priority);
            onLineChanged(nowNanos);
        }
    }

    /**
     * Before {@link #want}, which is going to be told that encoding: it goes on in the middle of the picture that another node has forwarded,
     * if this one has it, too. Else it begins with a key frame.
     */
    void resume(MediaState.Outgoing state, int encoding, long nowNanos) {
        if (state.encoding() == NONE || encoding == NONE || state.stream().place().isEmpty()) {
            return;
        }
        SendState.Place place = state.stream().place().get();
        Source source = table.subscribe(new SourceKey(track.source(), state.encoding()));
        if (!sender.resumeAt(place, source)) {
            table.unsubscribe(source);
            return;
        }
        asked = encoding;
        sent = source.encodings();
        wanted = Math.min(asked, state.encoding());
        current = state.encoding();
        target = current;
        if (share != null) {
            share.want(asked, sent);
            share.resume(sent.within(wanted), nowNanos);
            sender.pace(line.isPaced());
        }
        receive();
        goOnWith(current);
        sender.sendMissed(place, nowNanos);
        wanted = possible();
        choose(false, nowNanos, nowNanos); // it may have been on its way to another encoding, or this one has stopped meanwhile
    }

    MediaState.Outgoing state(long nowNanos) {
        return new MediaState.Outgoing(ssrc(), sender.isUpToDate() ? current : NONE, stream.state(nowNanos));
    }

    /** The picture that it forwards at present. */
    Optional<Source> picture() {
        return isVideo() && current != NONE ? Optional.of(sources[current]) : Optional.empty();
    }

    /** Its share of the receiver's line may be another one than before. */
    void review(long nowNanos) {
        if (share != null) {
            feedback(share.limitKbps());
        }
        int possible = possible();
        if (possible == NONE && wanted != NONE) {
            stop();
        } else if (possible != wanted) {
            wanted = possible;
            choose(true, nowNanos, nowNanos);
        } else if (current == NONE) {
            ask(nowNanos); // of a picture that stands still nothing comes that would do so
        }
    }

    private int possible() {
        if (share == null || asked == NONE) {
            return asked;
        }
        return share.isPaused() ? NONE : Math.min(asked, Math.max(0, share.given()));
    }

    private void onLineChanged(long nowNanos) {
        if (line != null) {
            line.onChanged(nowNanos);
        }
    }

    /** Sets what the receiver asks of the sender, see {@link ReceiverFeedback}. Changes below 5 % are not passed on. */
    void feedback(int value) {
        boolean changed = Math.abs(value - feedback) * 20 > feedback;
        if (changed) {
            feedback = value;
        }
        for (int i = 0; changed && i < sources.length; i++) {
            if (sources[i] != null) {
                sources[i].onFeedback();
            }
        }
    }

    @Override
    protected int feedback() {
        return feedback;
    }

    boolean isWanted() {
        return asked != NONE;
    }

    /** False while it is blocked, or paused for lack of bandwidth. */
    boolean isSubscribed() {
        return wanted != NONE;
    }

    /** The latest {@link Source#heardNanos} of the encodings that it subscribes to. */
    long heardNanos() {
        long latest = Long.MIN_VALUE;
        for (Source source : sources) {
            latest = source == null ? latest : Math.max(latest, source.heardNanos());
        }
        return latest;
    }

    boolean isVideo() {
        return sources.length > 1;
    }

    boolean isSimulcast() {
        return sent.count() > 1;
    }

    /** Why the receiver gets no larger picture of it. */
    PictureReason reason() {
        PictureReason reason = PictureReason.of(asked, current, target, sent, share);
        return reason != PictureReason.NOTHING_ASKED && isSilent() ? PictureReason.NOT_SENT : reason;
    }

    /** The encoding that the receiver gets; {@link WantedEncodings#NONE}: nothing comes. */
    int encoding() {
        return isSilent() ? NONE : current;
    }

    private boolean isSilent() {
        return current != NONE && tools.nowNanos() - stream.lastArrivalNanos() > SILENT_NANOS;
    }

    /** What the receiver gets of it; not for sound. */
    ReceivedVideo video() {
        int kbps = current == NONE || isSilent() ? 0 : sources[current].kbps(current);
        return new ReceivedVideo(track.source().connection(), ssrc(), isSimulcast(), asked, current, reason(), kbps,
                pictures.switches());
    }

    /** Of the receiver's line; null: it gets what it wants in any case. */
    TrackShare share() {
        return share;
    }

    /** Tells its share what its encodings take. */
    void measure() {
        share.want(asked, sent);
        Source any = target == NONE ? null : sources[target]; // each knows all of its track
        for (int i = 0; any != null && i < sources.length; i++) {
            share.measured(i, any.kbps(i));
        }
    }

    void close() {
        asked = NONE;
        stop();
    }

    /** Nothing of it flows until something is wanted again, which begins with a key frame. */
    private void stop() {
        stream.onSourceChanged();
        wanted = NONE;
        forwards(NONE);
        target = NONE;
        receive();
    }

    @Override
    protected void onEncodings(SentEncodings encodings, long nowNanos) {
        if (encodings.equals(sent)) {
            return;
        }
        long ask = sent.count() == 0 ? nowNanos : nowNanos + FIRST_KEY_FRAME_NANOS;
        pictures.onEncodings(sent);
        sent = encodings;
        if (wanted != NONE) {
            choose(false, ask, nowNanos);
            onLineChanged(nowNanos);
        }
    }

    /**
     * @param receiver whether the receiver is the reason to choose anew
     * @param ask when to ask for a key frame if the track moves to another encoding now
     */
    private void choose(boolean receiver, long ask, long nowNanos) {
        int best = sent.best(wanted);
        if (best != target) {
            target = best;
            byReceiver = receiver;
            boolean stopped = current != NONE && !sent.isSent(current);
            askNanos = best == current ? Long.MAX_VALUE : stopped ? nowNanos : ask;
        }
        receive();
        ask(nowNanos);
    }

    /** Makes it a receiver of what it needs; being told more by a source on the way, it may begin anew within. */
    private void receive() {
        for (int i = 0; i < sources.length; i++) {
            if (needs(i) && sources[i] == null) {
                sources[i] = table.subscribe(new SourceKey(track.source(), i));
                sources[i].add(this);
            } else if (!needs(i) && sources[i] != null) {
                Source left = sources[i];
                sources[i] = null;
                left.remove(this);
                table.unsubscribe(left);
            }
        }
    }

    private boolean needs(int encoding) {
        return wanted != NONE && (encoding == current || encoding == target || encoding == sent.within(wanted));
    }

    private void ask(long nowNanos) {
        if (nowNanos < askNanos || target == NONE) {
            return;
        }
        if (current == NONE && sources[target].keyFrame() >= 0) {
            goBack();
        } else if (sources[target].requestKeyFrame(nowNanos)) {
            askNanos = Long.MAX_VALUE;
        }
    }

    @Override
    protected void onPicturesKept(long nowNanos) {
        if (current == NONE && target != NONE && sources[target].keyFrame() >= 0) {
            askNanos = nowNanos;
            ask(nowNanos);
        }
    }

    /**
     * Begins with the latest key frame, as the sender would make none. Not before it is known which encoding the line carries: to another one
     * only the next key frame leads.
     */
    private void goBack() {
        if (share == null || !isSimulcast() || share.given() >= 0) {
            askNanos = Long.MAX_VALUE;
            goOnWith(target);
            sender.goBack(this::beginAnew);
        }
    }

    private void beginAnew() {
        onRestarted(current);
        askNanos = tools.nowNanos();
        ask(askNanos);
    }

    /** The receiver cannot go on without one. */
    void requestKeyFrame(long nowNanos) {
        int encoding = current == NONE || !sent.isSent(current) ? target : current;
        if (encoding != NONE) {
            sources[encoding].requestKeyFrame(nowNanos);
        }
    }

    /** The way to the receiver. */
    TrackSender sender() {
        return sender;
    }

    SendStream stream() {
        return stream;
    }

    @Override
    protected void forward(PacketBuffer packet, long nowNanos) {
        if (packet.encoding != current && !begins(packet, nowNanos)) {
            return;
        }
        sender.forward(packet, nowNanos);
    }

    @Override
    protected void skip(PacketBuffer packet) {
        if (packet.encoding == current) {
            sender.skip(packet);
        }
    }

    /** Whether the track goes on with this packet of another encoding than before. */
    private boolean begins(PacketBuffer packet, long nowNanos) {
        int encoding = packet.encoding;
        if (sources[encoding] == null) {
            return false;
        }
        if (current == NONE) {
            if (!stream.wants(packet.keyFrame, nowNanos)) {
                ask(nowNanos);
                return false;
            }
        } else if (encoding != target || !packet.keyFrame || !continues(packet)) {
            if (packet.keyFrame && encoding == target) {
                askNanos = Math.min(askNanos, nowNanos + NEXT_KEY_FRAME_NANOS);
            }
            ask(nowNanos);
            return false;
        } else {
            stream.onEncodingChanged();
        }
        askNanos = encoding == target ? Long.MAX_VALUE : nowNanos;
        goOnWith(encoding);
        return true;
    }

    private void goOnWith(int encoding) {
        forwards(encoding);
        SenderClock clock = sources[encoding].clock();
        if (clock != null) {
            onClock(encoding, clock);
        }
        tell();
        receive();
    }

    private void forwards(int encoding) {
        current = encoding;
        sender.source(encoding == NONE ? null : sources[encoding]);
    }

    /** A decoder may take what is not made for a change rather than show nothing. */
    private boolean continues(PacketBuffer packet) {
        return stream.canSwitchTo(packet) || !sent.isSent(current);
    }

    private void tell() {
        pictures.onPicture(shown, current);
        if (shown != NONE && shown != current) {
            session.events().encodingSwitched(
                    new EncodingSwitch(track.source().connection(), shown, current, asked, share != null, byReceiver));
        }
        shown = current;
        byReceiver = false;
    }

    @Override
    protected long touch() {
        return sender.touch();
    }

    @Override
    protected void onClock(int encoding, SenderClock clock) {
        if (encoding == current) {
            stream.onSourceReport(clock.ntp(), clock.rtp(), clock.arrivalNanos());
        }
    }

    @Override
    protected void onRestarted(int encoding) {
        if (encoding == current) {
            forwards(NONE);
            stream.onSourceChanged();
            receive();
        }
    }
}
