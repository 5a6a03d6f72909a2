package starling.cluster.move;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import starling.cluster.members.ConnectionDirectory;
import starling.cluster.members.ConnectionEntity.Location;
import starling.core.id.ConnectionId;
import starling.core.signaling.Mobility;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveTarget;

/**
 * Migrates connections of this node under a grant of their entities, and reports the new location. The entity is asked before the first step, so it
 * adds nothing to the pause in the call.
 *
 * @param self this node's name
 */
record GrantedMoves(String self, ConnectionDirectory directory, Later later, RandomGenerator random) {

    CompletionStage<MoveOutcome> move(MovePort port, ConnectionId connection, MoveTarget target, boolean draining) {
        Optional<Location> here = port.epoch(connection).map(epoch -> new Location(self, epoch));
        if (here.isEmpty()) {
            return refused(MoveOutcome.Kind.GONE, "it is not on this node");
        }
        Location from = here.get();
        long move = random.nextLong();
        CompletionStage<MoveOutcome> outcome = directory.beginMove(connection, move, from)
                .thenCompose(verdict -> switch (verdict) {
                    case GRANTED -> port.move(connection, target);
                    // A drain must not wait for another node. Without the entity, the handover still keeps the call on one node.
                    case UNKNOWN -> draining || !directory.hasAuthority()
                            ? port.move(connection, target)
                            : refused(MoveOutcome.Kind.BUSY,
                                    "the cluster has not granted its migration (expected: all nodes answer; try again, or drain its node)");
                    case BUSY -> refused(MoveOutcome.Kind.BUSY, Mobility.NOT_YET.why());
                    case STALE -> refused(MoveOutcome.Kind.GONE, "it has moved to another node");
                });
        renew(connection, move, from, outcome.toCompletableFuture());
        return outcome.whenComplete((how, failure) -> directory.endMove(connection, move,
                Optional.of(new Location(target.node(), from.epoch() + 1))
                        .filter(to -> MoveOutcome.MOVED.equals(how))));
    }

    /** Also restores the grant in an entity that was lost meanwhile. */
    private void renew(ConnectionId connection, long move, Location from, CompletableFuture<MoveOutcome> outcome) {
        later.run(ConnectionDirectory.RENEWAL, () -> {
            if (!outcome.isDone()) {
                directory.beginMove(connection, move, from);
                renew(connection, move, from, outcome);
            }
        });
    }

    private static CompletionStage<MoveOutcome> refused(MoveOutcome.Kind kind, String why) {
        return CompletableFuture.completedStage(new MoveOutcome(kind, why));
    }
}
