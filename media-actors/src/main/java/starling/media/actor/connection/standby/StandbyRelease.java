package starling.media.actor.connection.standby;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.member.CloseReason;
import starling.core.signaling.Effect;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.ConnectionEffects;
import starling.media.actor.connection.Continuations;
import starling.media.move.StandbyNodes;
import starling.media.port.ClusterPort;
import starling.media.port.MovedConnection;

/**
 * Releases a standby that has keys, and so learns whether it has taken over (ADR 63). Until then it holds back an end of the connection that may be none.
 * A {@link StandbyKeeper} has one for all its appointments.
 */
@NullMarked
final class StandbyRelease {
    private static final Duration RETRY = Duration.ofSeconds(1);
    /** An unreachable standby has expired by then, and a takeover has succeeded or failed. */
    private static final Duration HARMLESS = Appointment.EXPIRY.plusSeconds(30);
    /** How a takeover looks to an owner that is cut off. Such an end is reported only when it is known to be one, or after {@link #DOUBT_LIMIT}. */
    private static final Set<CloseReason> DOUBTFUL = Set.of(CloseReason.ICE_CONNECTION_STATE_FAILED,
            CloseReason.SIGNALING_TIMEOUT, CloseReason.DATA_CHANNEL_FAILED, CloseReason.DATA_CHANNEL_UNREAD);
    /** If this node is cut off, the client may miss these ends and continue on its standby. So they wait for the release, too. */
    private static final Set<CloseReason> DECIDED_HERE = Set.of(CloseReason.DISCONNECTED_API,
            CloseReason.LIFETIME_EXPIRED, CloseReason.CHANNEL_LOCKED);
    /** After the connection has ended. A standby that none of them reaches expires. */
    private static final int LAST_RELEASES = 10;
    private static final Duration DOUBT_LIMIT = Duration.ofHours(1);
    /** Once this node is back in the cluster, the others have so long to name a successor. */
    private static final Duration REJOINED = Duration.ofSeconds(30);

    /**
     * @param copied what the standby may hold
     * @param unanswered runs after each attempt that another follows
     * @param released gets whether it is certain that the standby has not taken over
     */
    private record Request(Appointment over, MovedConnection copied, long harmlessNanos, Runnable unanswered,
            Consumer<Boolean> released) {}

    private final Connection connection;
    private final Continuations steps;
    private Effect.@Nullable Close heldEnd;
    private CompletionStage<?> latestAttempt = CompletableFuture.completedStage(true);
    private long doubtUntilNanos = Long.MIN_VALUE;

    /** @param steps the keeper's, so that it can cancel a release */
    StandbyRelease(Connection connection, Continuations steps) {
        this.connection = connection;
        this.steps = steps;
    }

    /** Asks until the outcome is known, or the standby is harmless. If it has taken over, the connection departs. See {@link Request}. */
    void start(Appointment over, MovedConnection copied, Runnable unanswered, Consumer<Boolean> released) {
        ask(new Request(over, copied, connection.now() + HARMLESS.toNanos(), unanswered, released));
    }

    private void ask(Request request) {
        CompletionStage<Optional<StandbyNodes.Successor>> attempt = cluster().standbys()
                .map(nodes -> request.over.release(nodes, request.copied.belonging().moves(), cluster()::serves))
                .orElseGet(() -> CompletableFuture.failedStage(new IllegalStateException("this node is no member")));
        latestAttempt = attempt;
        steps.await(attempt, successor -> {
            successor.ifPresent(found -> leaveTo(found.node(), request.copied));
            // A standby that has restarted may have forgotten its takeover.
            request.released.accept(successor.isEmpty() && !mayBeReplaced(request.over));
        }, why -> onUnknown(request));
    }

    private void onUnknown(Request request) {
        if (heldEnd != null && (cluster().standbys().isEmpty() || !cluster().serves())) {
            doubtUntilNanos = Math.min(connection.now() + REJOINED.toNanos(),
                    request.harmlessNanos + DOUBT_LIMIT.toNanos());
        }
        if (connection.now() >= Math.max(request.harmlessNanos, doubtUntilNanos)) {
            request.released.accept(false);
        } else {
            steps.after(RETRY, () -> ask(request));
            request.unanswered.run();
        }
    }

    private void leaveTo(String successor, MovedConnection copied) {
        ConnectionEffects effects = connection.effects();
        if (heldEnd != null && heldEnd.cause() == CloseReason.DISCONNECTED_API) {
            cluster().standbys()
                    .ifPresent(
                            nodes -> nodes.disconnect(effects.channel(), effects.id(), effects.apiReason().toString()));
        }
        effects.depart(new MovedConnection(copied.member(), copied.belonging(), successor, copied.transport()));
        effects.enter(ConnectionState.CLOSING); // there is nothing to forward
    }

    /** Whether the client may continue on that standby in spite of this end. */
    boolean isDoubtful(Effect.Close end, Appointment over) {
        // The goodbye that a client sent to a hung node does not reach a standby that has taken over.
        return (cluster().hasHung() && mayBeReplaced(over)) || DOUBTFUL.contains(end.cause())
                || DECIDED_HERE.contains(end.cause())
                || (end.cause() == CloseReason.CLUSTER_NO_MAJORITY && !connection.media().ice().isConnected());
    }

    /** Carries out all of these effects but the end, and closes the media. */
    void holdEnd(Effect.Close end, List<Effect> effects) {
        heldEnd = end;
        if (DECIDED_HERE.contains(end.cause())) {
            connection.effects().tellNode(new NodeCommand.EndHeld(connection.effects().id()));
        }
        connection.effects().execute(effects.stream().filter(effect -> !(effect instanceof Effect.Close)).toList());
        connection.media().close();
    }

    /** Does nothing if no end was held back, or a standby has continued the connection. */
    void reportHeldEnd() {
        if (heldEnd != null) {
            connection.effects().end(heldEnd);
        }
    }

    /** The connection's actor stops before the standby has answered. */
    void continueWithoutActor(Appointment over) {
        over.repeatRelease(latestAttempt, connection.node().clocks().timers(), LAST_RELEASES);
    }

    /** Whether the cluster may have removed this node since the appointment. */
    private boolean mayBeReplaced(Appointment since) {
        return !cluster().serves()
                || !cluster().standbys().map(StandbyNodes::self).equals(Optional.of(since.nodes().self()));
    }

    private ClusterPort cluster() {
        return connection.node().cluster();
    }
}
