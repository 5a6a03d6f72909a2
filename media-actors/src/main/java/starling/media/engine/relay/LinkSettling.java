package starling.media.engine.relay;

import org.jspecify.annotations.Nullable;
import starling.core.sctp.Reliability;
import starling.core.sctp.SctpAssociation;
import starling.core.sctp.SctpStream;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.messaging.Rounds;
import starling.media.engine.messaging.Settling;

/**
 * What two nodes say to each other for {@link Settling}, in the association that carries their messages. Each has one question of each
 * kind open at most. Older nodes ignore them. Used by the link's loop alone.
 */
final class LinkSettling {
    /** Payload id, behind the messages of each stream that has had some: on how many streams it comes (8 bits). */
    private static final int FENCE = 3;
    /** What came before these has reached the readers. */
    private static final int HANDED_OUT = 4;
    /** Tell me when what your clients have said has reached all readers. */
    private static final int ASK = 5;
    private static final int SETTLED = 6;

    private final LoopTools tools;
    private final Settling settling;
    private final Runnable wake;
    private Answer handedOut;
    private Answer settled;
    /** Sets of streams, a bit for each: with messages since the latest fence, and where the present one is still to be sent. */
    private long used;
    private long unfenced;
    private int fencesToSend;
    private int fencesReceived;
    private boolean owesAsk;
    private @Nullable Runnable onHandedOut;
    private @Nullable Runnable onSettled;

    /** @param wake has {@link #write} called */
    LinkSettling(LoopTools tools, Settling settling, Runnable wake) {
        this.tools = tools;
        this.settling = settling;
        this.wake = wake;
        this.handedOut = new Answer(HANDED_OUT, settling.arrived());
        this.settled = new Answer(SETTLED, settling.saidHere());
    }

    /** A message was queued there. */
    void onMessage(SctpStream stream) {
        used |= 1L << stream.id();
    }

    /** Messages of these streams, a bit for each, were sent through other nodes. */
    void onRouted(long streams) {
        used |= streams;
    }

    void afterHandedOut(Runnable done) {
        if (used == 0) {
            done.run();
            return;
        }
        onHandedOut = done;
        unfenced = used;
        fencesToSend = Long.bitCount(used);
        used = 0;
        wake.run();
    }

    void afterSettled(Runnable done) {
        onSettled = done;
        owesAsk = true;
        wake.run();
    }

    /**
     * What finds no room waits for the next turn.
     *
     * @param labelsTold whether the first stream has all news of the labels that are read here
     */
    void write(SctpAssociation association, SctpStream[] streams, boolean labelsTold) {
        for (long left = unfenced; left != 0; left &= left - 1) {
            int id = Long.numberOfTrailingZeros(left);
            if (queue(association, streams[id], FENCE, fencesToSend)) {
                unfenced &= ~(1L << id);
            }
        }
        owesAsk = owesAsk && !(labelsTold && queue(association, streams[0], ASK, 0));
        handedOut.write(association, streams[0]);
        settled.write(association, streams[0]);
    }

    private boolean queue(SctpAssociation association, SctpStream stream, int payloadId, int value) {
        return association.queue(stream, payloadId, new byte[]{(byte) value}, Reliability.FULL, tools.nowNanos());
    }

    void received(int payloadId, byte[] message) {
        switch (payloadId) {
            case FENCE -> {
                if (message.length > 0 && ++fencesReceived >= message[0]) {
                    fencesReceived = 0;
                    handedOut.await();
                }
            }
            case ASK -> settled.await();
            case HANDED_OUT -> endFence();
            case SETTLED -> endAsk();
            default -> {
                // of a later version
            }
        }
    }

    /** The association is over: its messages will not arrive any more, and the next one has to be asked again. */
    void onEnded() {
        handedOut.forget();
        settled.forget();
        handedOut = new Answer(HANDED_OUT, settling.arrived());
        settled = new Answer(SETTLED, settling.saidHere());
        used = 0;
        unfenced = 0;
        fencesReceived = 0;
        owesAsk = onSettled != null;
        endFence();
    }

    /** The other node is gone: nobody waits for it. */
    void close() {
        onEnded();
        endAsk();
    }

    private void endFence() {
        Runnable done = onHandedOut;
        onHandedOut = null;
        if (done != null) {
            done.run();
        }
    }

    private void endAsk() {
        Runnable done = onSettled;
        onSettled = null;
        if (done != null) {
            done.run();
        }
    }

    /** To questions of one association, so that a late one is not taken for the answer to the next one's. */
    private final class Answer implements Runnable {
        private final int payloadId;
        private final Rounds rounds;
        private boolean owed;

        Answer(int payloadId, Rounds rounds) {
            this.payloadId = payloadId;
            this.rounds = rounds;
        }

        void await() {
            rounds.after(this);
        }

        void forget() {
            rounds.forget(this);
        }

        /** Any thread. */
        @Override
        public void run() {
            tools.commands().tell(() -> {
                owed = true;
                wake.run();
            });
        }

        void write(SctpAssociation association, SctpStream stream) {
            owed = owed && !queue(association, stream, payloadId, 0);
        }
    }
}
