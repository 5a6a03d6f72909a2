package starling.media.engine.messaging;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.DataChannelsState;
import starling.core.id.ConnectionId;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;

/**
 * Sees to it that a client who changes its node gets each message once, and that its own stay in order. Used by one loop's thread alone.
 *
 * <p>
 * The old node notes the latest number of each sender from before the new one begins to read. The new one waits three times until all that
 * is under way in the cluster has {@linkplain Settling settled}:
 * <ol>
 * <li>Before it collects: what it gets then is so young that the old node has noted it, if the client got it there.
 * <li>Before the old node may stop: what was not collected has reached the client there.
 * <li>After the client has come: no more doubles can arrive, and what it says now cannot overtake what it said there.
 * </ol>
 */
public final class MessageMove implements TimerWheel.Expiry {
    /** A node that does not answer silences nobody for longer. */
    private static final long HOLD_BACK_NANOS = 10_000_000_000L;
    /** Far more than a move takes: one that is given up without a word leaves nothing behind. */
    private static final long LEAVING_NANOS = 120_000_000_000L;

    private enum Stage {
        TOO_EARLY, COLLECTING, LISTENING, ARRIVED, HERE
    }

    private final LoopTools tools;
    private final Rounds settled;
    private final SenderQueues queues;
    private final MessageSender sender;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private Map<ConnectionId, Long> heard = new HashMap<>();
    private Stage stage = Stage.HERE;
    /** Null unless it waits for a round. */
    private @Nullable Runnable waiting;
    private boolean leaving;
    private long leavingSinceNanos;
    private boolean tooMany;
    private boolean closed;

    MessageMove(LoopTools tools, Rounds settled, SenderQueues queues, MessageSender sender) {
        this.tools = tools;
        this.settled = settled;
        this.queues = queues;
        this.sender = sender;
    }

    /** On the new node, once the client is a reader of its labels there. */
    public void expect() {
        stage = Stage.TOO_EARLY;
        await(() -> {
            stage = Stage.COLLECTING;
            await(() -> stage = Stage.LISTENING);
        });
    }

    /** Whether what comes now is for the client; else it gets it on the old node. */
    public boolean collects() {
        return stage != Stage.TOO_EARLY;
    }

    /** Whether the old node may stop. */
    public boolean isListening() {
        return stage == Stage.LISTENING;
    }

    /** The client has come. */
    public void arrive(DataChannelsState.Exchange state, long nowNanos) {
        stage = Stage.ARRIVED;
        state.heard().forEach(one -> heard.put(new ConnectionId(one.sender()), one.number()));
        sender.holdBack(state.said());
        tools.timers().schedule(timer, nowNanos + HOLD_BACK_NANOS);
        await(() -> {
            stage = Stage.HERE;
            release();
            forgetHeard();
        });
    }

    /** On the old node, before the new one expects the client. */
    public void prepareToLeave(long nowNanos) {
        stay();
        leaving = true;
        leavingSinceNanos = nowNanos;
    }

    /** False: more senders were heard than can be told. */
    public boolean canLeave() {
        return !tooMany || !isLeaving();
    }

    /** The client says and gets nothing more here, unless it {@linkplain #stay stays}. */
    public List<DataChannelsState.Heard> leave() {
        // Should it only just have come: the next node has waited for the same as this one.
        release();
        return heard.entrySet().stream().map(one -> new DataChannelsState.Heard(one.getKey().value(), one.getValue()))
                .toList();
    }

    /** It does not leave after all. */
    public void stay() {
        leaving = false;
        tooMany = false;
        forgetHeard();
    }

    private boolean isLeaving() {
        return leaving && tools.nowNanos() - leavingSinceNanos < LEAVING_NANOS;
    }

    private void forgetHeard() {
        if (isOver()) {
            heard = new HashMap<>();
        }
    }

    /** Whether nobody needs this any more. */
    public boolean isOver() {
        return stage == Stage.HERE && !isLeaving();
    }

    /** The client is about to get a message. @return false: it has got it on another node */
    public boolean isNew(ConnectionId from, long number) {
        Long latest = heard.get(from);
        if (latest != null && number != 0 && number <= latest) {
            return false;
        }
        if (isLeaving()) {
            if (latest != null || heard.size() < DataChannelsState.Exchange.MAX_HEARD) {
                heard.put(from, number);
            } else {
                tooMany = true;
            }
        }
        return true;
    }

    /** The client is gone. Its last words still wait for their turn. */
    public void close() {
        closed = true;
        if (!sender.isHeldBack()) {
            stopWaiting();
        }
    }

    @Override
    public void onTimer(long nowNanos) {
        release();
    }

    private void release() {
        sender.release(queues);
        tools.timers().end(timer);
        if (closed) {
            stopWaiting();
        }
    }

    private void await(Runnable then) {
        stopWaiting();
        waiting = new Runnable() {
            @Override
            public void run() {
                tools.commands().tell(() -> {
                    if (equals(waiting)) {
                        waiting = null;
                        then.run();
                    }
                });
            }
        };
        settled.after(waiting);
    }

    private void stopWaiting() {
        if (waiting != null) {
            settled.forget(waiting);
            waiting = null;
        }
    }
}
