package starling.media.actor.connection.standby;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import starling.core.media.TransportKind;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.Continuations;
import starling.media.engine.MediaCheckpoint;
import starling.media.move.Handover;
import starling.media.move.MoveForm;
import starling.media.move.StandbyRequest;
import starling.media.port.MovedConnection;

/**
 * Keeps a standby's copy of a connection current. An offer waits for its checkpoint, because the standby's first offer must have all sections that the client
 * knows. Nothing else waits, apart from messages behind such an offer.
 */
@NullMarked
final class Checkpoints {
    private static final Duration INTERVAL = Appointment.EXPIRY.dividedBy(3);
    /** Between two checkpoints that no offer waits for. */
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** A slow standby delays an offer no longer. */
    private static final Duration HOLD_LIMIT = Duration.ofMillis(500);
    private static final int MAX_HELD = 500;

    private final Connection connection;
    private final Appointment appointment;
    private final int generation;
    /** The only network of the client on which the standby answers; 0: it answers on all. */
    private final int network;
    private final Consumer<String> failed;
    private final Continuations steps;
    private final Continuations holdLimit;
    private final List<Effect> held = new ArrayList<>(0);
    private Optional<MovedConnection> copied = Optional.empty();
    private long offers;
    private long releasedOffers;
    private boolean copying;
    private boolean pausing;
    private boolean outdated;

    Checkpoints(Connection connection, Appointment appointment, int generation, int network, Consumer<String> failed) {
        this.connection = connection;
        this.appointment = appointment;
        this.generation = generation;
        this.network = network;
        this.failed = failed;
        this.steps = new Continuations(connection.context());
        this.holdLimit = new Continuations(connection.context());
    }

    /** The connection as the standby would have it; empty if no checkpoint was sent. */
    Optional<MovedConnection> copied() {
        return copied;
    }

    void changed() {
        outdated = true;
        if (!copying && (!pausing || releasedOffers < offers)) {
            copy();
        }
    }

    private void copy() {
        copying = true;
        if (isBeingPromoted()) {
            steps.after(PAUSE, this::copy);
            return;
        }
        outdated = false;
        steps.after(INTERVAL, () -> failed.accept("its channel or media loop does not answer"));
        CompletableFuture<BranchCommand.Copied> reply = new CompletableFuture<>();
        connection.effects().tellChannel(
                new BranchCommand.Checkpoint(appointment.connection(), appointment.standby().node(),
                        appointment.nodes().knowsPromotion(appointment.standby()), reply));
        steps.await(reply, this::copyMedia, failed);
    }

    /** The promotion brings the exact state. */
    private boolean isBeingPromoted() {
        return connection.effects().state() == ConnectionState.DEPARTING;
    }

    private void copyMedia(BranchCommand.Copied channel) {
        // The loop must have all filters and permissions whose revisions the checkpoint names.
        if (!isBeingPromoted() && connection.media().flush(connection.now())) {
            steps.await(connection.media().moves().checkpoint(appointment.connection(), generation),
                    media -> send(channel, media), failed);
        } else {
            steps.after(PAUSE, this::copy);
        }
    }

    private void send(BranchCommand.Copied channel, MediaCheckpoint media) {
        int current = media.expected().network();
        if (network != 0 && current != 0 && current != network) {
            failed.accept("the client has changed to another network");
            return;
        }
        long covered = offers;
        String to = appointment.standby().node();
        copied = Optional.of(new MovedConnection(channel.member(), channel.belonging(), to, TransportKind.DIRECT_UDP));
        Handover handover = connection.handover(copied.get(), media.state(), List.of());
        steps.await(appointment.ask(StandbyRequest.Step.COPY,
                MoveForm.CHECKPOINT.compress(new StandbyRequest.Checkpoint(handover, channel.channel()))),
                done -> onConfirmed(covered), failed);
    }

    private void onConfirmed(long covered) {
        connection.media().moves().confirmCheckpoint(appointment.connection());
        if (covered < offers) {
            copy();
            return;
        }
        releaseOffers();
        copying = false;
        pausing = true;
        steps.after(PAUSE, () -> {
            pausing = false;
            steps.after(outdated ? Duration.ZERO : INTERVAL, this::copy);
        });
    }

    private void releaseOffers() {
        releasedOffers = offers;
        holdLimit.cancel();
    }

    /** Returns the effects that need not wait, and those that have waited. */
    List<Effect> filter(List<Effect> wanted) {
        List<Effect> now = new ArrayList<>();
        if (releasedOffers == offers || held.size() >= MAX_HELD) {
            now.addAll(held);
            held.clear();
        }
        for (Effect effect : wanted) {
            if (effect instanceof Effect.Send send && send.label() == Label.SIGNALING) {
                held.add(effect);
                offers++;
                holdLimit.after(HOLD_LIMIT, this::releaseOffers);
                changed();
            } else {
                (effect instanceof Effect.Send && !held.isEmpty() ? held : now).add(effect);
            }
        }
        return now;
    }

    /** Returns what has waited. */
    List<Effect> stop() {
        steps.cancel();
        holdLimit.cancel();
        return held;
    }
}
