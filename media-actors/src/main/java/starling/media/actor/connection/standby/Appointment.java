package starling.media.actor.connection.standby;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.media.channel.NodeLife;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;
import starling.media.move.StandbyNodes;
import starling.media.move.StandbyRequest;
import starling.media.port.Timers;

/**
 * One node as the standby of one connection.
 *
 * @param nodes the cluster during the owner's membership in which the standby was appointed
 */
@NullMarked
record Appointment(StandbyNodes nodes, NodeLife standby, ConnectionId connection, long number) {
    /** Without a checkpoint for this long the standby ends, so that an owner that cannot reach it knows when it is harmless. */
    static final Duration EXPIRY = Duration.ofSeconds(90);

    /** Returns the answer's body; fails if the standby refuses or is silent. */
    CompletionStage<byte[]> ask(StandbyRequest.Step step, byte[] body) {
        if (body.length > MoveRequest.MAX_BODY_BYTES) {
            return CompletableFuture.failedStage(new IllegalArgumentException(
                    "its state has " + body.length + " bytes (expected: at most " + MoveRequest.MAX_BODY_BYTES + ")"));
        }
        return nodes.ask(standby, new StandbyRequest(connection, number, step, body)).thenApply(answer -> {
            if (answer.refuses()) {
                throw new IllegalStateException(answer.refusal());
            }
            return answer.body();
        });
    }

    /** Releases the standby again if that attempt fails, as long as it does not answer. It would otherwise revive an ended connection if this node died. */
    void repeatRelease(CompletionStage<?> attempt, Timers timers, int times) {
        attempt.whenComplete((answer, silence) -> {
            if (silence != null && times > 0) {
                timers.after(Duration.ofSeconds(1), () -> repeatRelease(
                        askRelease(nodes, standby),
                        timers, times - 1));
            }
        });
    }

    private CompletionStage<MoveAnswer> askRelease(StandbyNodes by, NodeLife node) {
        return by.ask(node, new StandbyRequest(connection, number, StandbyRequest.Step.RELEASE, new byte[0]));
    }

    /** Whether owner and standby both are still the members that they were. */
    boolean holds(StandbyNodes now) {
        return now.self().equals(nodes.self()) && now.isMember(standby);
    }

    /**
     * Ends the appointment. Fails while it is unknown whether the standby has taken over or still can.
     *
     * @param epoch that a takeover gives the connection
     * @return where the connection has continued; empty if it is still the owner's
     */
    CompletionStage<Optional<StandbyNodes.Successor>> release(StandbyNodes now, int epoch, BooleanSupplier hasLease) {
        boolean wasRemoved = !now.self().equals(nodes.self());
        // After a site cut, the standby has rejoined as a new member, too.
        Optional<NodeLife> there = now.memberNamed(standby.node()).filter(life -> wasRemoved || life.equals(standby));
        boolean present = there.isPresent();
        if (!present && !(hasLease.getAsBoolean() && now.isMember(now.self()))) {
            return CompletableFuture
                    .failedStage(new IllegalStateException("a node that is being removed sees all others leave"));
        }
        CompletionStage<MoveAnswer> released = present
                ? askRelease(now, there.get())
                : CompletableFuture.completedStage(MoveAnswer.DONE);
        if (!wasRemoved) { // which a takeover needs
            return released.thenApply(answer -> {
                // A node that has hung learns of its removal seconds after it wakes, but its lease has already expired.
                if (answer.refuses() && !hasLease.getAsBoolean()) {
                    throw new IllegalStateException(standby.node() + " may have taken over");
                }
                return Optional.empty();
            });
        }
        return released.thenCompose(any -> now.successors(List.of(connection))).thenApply(found -> {
            Optional<StandbyNodes.Successor> successor = Optional.ofNullable(found.get(connection))
                    .filter(each -> each.epoch() >= epoch);
            if (successor.isEmpty() && !present) {
                throw new IllegalStateException(standby.node() + " may have taken over before it left the cluster");
            }
            return successor;
        });
    }
}
