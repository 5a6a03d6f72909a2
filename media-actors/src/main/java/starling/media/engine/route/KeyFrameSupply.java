package starling.media.engine.route;

import starling.core.stream.KeyframeGate;
import starling.core.stream.PacketStore;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;

/**
 * Where the receivers of one source get key frames from: its sender is asked. If that makes none when asked, what came since the latest is
 * kept for those who come. Browsers are such senders while their picture stands still, a whiteboard between two strokes. Used by the loop's
 * thread alone.
 */
final class KeyFrameSupply implements TimerWheel.Expiry {
    /** So many key frames who makes none of such a picture is asked for while it moves, until it stands still again. */
    private static final int RENEWALS = 6;
    /** Who has made one while the picture stood still does so again, and each costs every receiver. A shared screen pauses every few seconds. */
    private static final long KNOWN_NANOS = 30_000_000_000L;
    /** How long NACKs wait for a key frame after an outage. It covers a lost PLI and its repetition. */
    private static final long KEY_FRAME_WAIT_NANOS = 1_000_000_000L;
    /** The same for a sender that may ignore PLIs, so that only retransmissions help. */
    private static final long SHORT_KEY_FRAME_WAIT_NANOS = 300_000_000L;

    private final Source source;
    private final LoopTools tools;
    private final SentPackets sent;
    private final PacketStore store;
    private final KeyframeGate gate = new KeyframeGate();
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private boolean keeps;
    /** When unanswered requests set {@link #keeps}. */
    private long ignoredNanos = Long.MIN_VALUE;
    private int renewals;
    /** Whether the picture stood still a second ago. */
    private boolean stood;
    /** Whether a key frame was asked for that nobody needs, and until when there is no use in asking again. */
    private boolean trying;
    private long knownUntilNanos = Long.MIN_VALUE;

    KeyFrameSupply(Source source, LoopTools tools, SentPackets sent) {
        this.source = source;
        this.tools = tools;
        this.sent = sent;
        this.store = sent.kept();
    }

    /** Somebody needs one. */
    void request(long nowNanos) {
        gate.request(nowNanos);
        onTimer(nowNanos);
    }

    /** One begins. */
    void onKeyFrame(long nowNanos) {
        if (keeps && renewals == 0 && store.isTooMuch() && gate.isAnswer(nowNanos)) {
            keep(false); // it makes few by itself, but hears
        }
        if (trying && gate.isAnswer(nowNanos)) {
            knownUntilNanos = nowNanos + KNOWN_NANOS;
        }
        trying = false;
        gate.onKeyFrame(nowNanos);
        tools.timers().schedule(timer, gate.nextDeadlineNanos());
    }

    /** Requests during an outage were lost, and say nothing about the sender. See {@link Source#onOutage}. */
    long onOutage(long outageNanos, long nowNanos) {
        if (gate.onOutage(nowNanos) && ignoredNanos > nowNanos - outageNanos) {
            keep(false);
            renewals = 0;
        }
        return nowNanos + (keeps ? SHORT_KEY_FRAME_WAIT_NANOS : KEY_FRAME_WAIT_NANOS);
    }

    /** None is to come, and nobody waits for it in vain. */
    void onStopped(long nowNanos) {
        gate.onKeyFrame(nowNanos);
    }

    /** Whether what came since the latest is kept. */
    boolean keeps() {
        return keeps;
    }

    void keep(boolean pictures) {
        keeps = pictures;
        store.keepPictures(pictures);
    }

    /** The packet that begins the latest, if everything since is kept; -1 if not. */
    long latest() {
        return keeps || isStill(tools.nowNanos()) ? store.keyFrame() : -1;
    }

    boolean isStill(long nowNanos) {
        return source.highestSequence() >= 0 && sent.isStill(nowNanos);
    }

    /** Once a second: sees to it that a picture which stands still, or may do so at any moment, can be had. */
    void tidy(long nowNanos) {
        Upstream upstream = source.upstream();
        if (upstream == null || !upstream.isClient() || !source.isSent()) {
            return;
        }
        boolean still = isStill(nowNanos);
        if (still && !stood && nowNanos >= knownUntilNanos && (!keeps || store.isHalfFull())) {
            trying = true;
            request(nowNanos); // whether it answers tells which kind of sender it is
        } else if (!still && renewals > 0 && store.isHalfFull()) {
            renewals--;
            request(nowNanos);
        }
        stood = still;
    }

    @Override
    public void onTimer(long nowNanos) {
        Upstream upstream = source.upstream();
        if (upstream == null) {
            return;
        }
        if (gate.poll(nowNanos)) {
            upstream.requestKeyFrame(nowNanos);
            if (gate.isIgnored() && source.highestSequence() >= 0) {
                ignoredNanos = keeps ? ignoredNanos : nowNanos;
                source.keepPictures();
                onIgnored(upstream, nowNanos);
            }
            if (source.keyFrame() >= 0) {
                source.tellPicturesKept(nowNanos);
            }
        }
        tools.timers().schedule(timer, gate.nextDeadlineNanos());
    }

    /** While the picture stands still there is no use in asking on: who waits gets what is kept, or else the picture that comes next. */
    private void onIgnored(Upstream upstream, long nowNanos) {
        if (isStill(nowNanos)) {
            renewals = upstream.isClient() ? RENEWALS : 0; // others are asked anew where their client is
            gate.onKeyFrame(nowNanos);
            upstream.onKeyFrameGivenUp(nowNanos);
        }
    }

    void close() {
        tools.timers().cancel(timer);
    }
}
