package starling.media.actor.connection;

import akka.actor.typed.javadsl.ActorContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.id.RegionName;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.signaling.Mobility;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveSteps;
import starling.media.port.NodeContext;

/**
 * What a connection has to do with other nodes: the one that it is on its way to, and the one that it has just come from; both at once if it
 * moves on quickly. What the protocol wants done passes through here. Part of {@link ConnectionActor}, whose context it uses.
 */
final class ConnectionMoves {
    private final ActorContext<ConnectionCommand> context;
    private final NodeContext node;
    private final ClientProtocol protocol;
    private final ConnectionEffects effects;
    private final ConnectionMedia media;
    private final Optional<StandbyKeeper> standby;
    /** Null unless it is on its way to another node. */
    private @Nullable Departure departure;
    /** Null unless it has just come from one. */
    private @Nullable Arrived arrived;

    ConnectionMoves(ActorContext<ConnectionCommand> context, NodeContext node, ClientProtocol protocol,
            ConnectionEffects effects, ConnectionMedia media) {
        this.context = context;
        this.node = node;
        this.protocol = protocol;
        this.effects = effects;
        this.media = media;
        this.standby = node.settings().signaling().standby()
                ? Optional.of(new StandbyKeeper(new ConnectionParts(context, node, protocol, effects, media)))
                : Optional.empty();
    }

    /** Empty unless {@code cluster_standby} is set. */
    Optional<StandbyKeeper> standby() {
        return standby;
    }

    /** Sets out, or says why not. */
    void begin(ConnectionCommand.Move wish) {
        if (!RegionName.isAllowed(wish.to().region(), effects.regions())) {
            wish.reply().complete(new MoveOutcome(MoveOutcome.Kind.REGION_FORBIDDEN,
                    "it may use only the regions " + effects.regions()));
            return;
        }
        standby.filter(any -> protocol.mobility() == Mobility.READY)
                .ifPresentOrElse(keeper -> keeper.release(() -> depart(wish)), () -> depart(wish));
    }

    private void depart(ConnectionCommand.Move wish) {
        Mobility mobility = departure == null && effects.isConnected() ? protocol.mobility() : Mobility.NOT_YET;
        if (effects.hasEnded()) {
            wish.reply().complete(new MoveOutcome(MoveOutcome.Kind.GONE, "it is not on this node any more"));
        } else if (mobility == Mobility.READY && standby.filter(StandbyKeeper::hasStandby).isPresent()) {
            wish.reply().complete(new MoveOutcome(MoveOutcome.Kind.AWAITS_RELEASE, "its standby node does not answer"));
        } else if (mobility != Mobility.READY) {
            wish.reply().complete(new MoveOutcome(
                    mobility == Mobility.NOT_YET ? MoveOutcome.Kind.BUSY : MoveOutcome.Kind.IMMOVABLE, mobility.why()));
        } else {
            departure = new Departure(new DepartureProgress(context), effects, media, protocol.movable().orElseThrow(),
                    node.clocks().monotonic(), new MoveSteps(wish.to(), effects.id(), node.random().nextLong()),
                    wish.reply());
            departure.begin();
        }
    }

    /** Also after it has left, until nothing more is to be passed on. */
    boolean isUnderWay() {
        return departure != null;
    }

    /** Whether what is changed now would stay behind. */
    boolean isHandedOver() {
        return departure != null && departure.isHandedOver();
    }

    List<Effect> onDescribed(MemberMove.Described described) {
        return departure == null ? List.of() : departure.onDescribed(described);
    }

    List<Effect> onReleased() {
        return departure == null ? List.of() : departure.onReleased();
    }

    /** Does what of it is this node's to do. */
    void execute(List<Effect> wanted) {
        Departure leaving = departure;
        if (leaving == null) {
            effects.execute(standby.isPresent() ? standby.get().filter(wanted) : wanted);
            return;
        }
        effects.execute(leaving.filter(wanted));
        if (effects.hasEnded() && !leaving.isHandedOver()) {
            leaving.onEnded();
        }
        if (leaving.isOver()) {
            departure = null;
            execute(List.of()); // one that stays needs a standby again
        }
    }

    /** The actor ends, however far a move has got. */
    void stop() {
        standby.ifPresent(StandbyKeeper::stop);
        if (departure != null) {
            departure.onEnded();
        }
    }

    /** It has come from another node; returns what the client is still to get. */
    List<Effect> arrive(Handover handover, ArrivalPlace here, Late late) {
        Arrived from = new Arrived(here.move(), handover.heard(), now());
        arrived = from;
        effects.arrive(handover, here);
        return tell(from, late);
    }

    /** That node says something more. */
    List<Effect> onStep(ConnectionCommand.MoveStep step) {
        Arrived from = arrived;
        if (from == null) {
            step.reply().complete(MoveAnswer.refused("it does not expect the connection"));
            return List.of();
        }
        return from.onStep(step).map(late -> tell(from, late)).orElse(List.of());
    }

    private List<Effect> tell(Arrived from, Late late) {
        late.disconnect().ifPresent(reason -> context.getSelf().tell(ConnectionCommand.Removed.orDisconnect(reason)));
        return from.tell(late, protocol, now());
    }

    /** Whether the client has not got this from that node. */
    boolean isNew(Label label, String json) {
        if (arrived != null && arrived.isOver(now())) {
            arrived = null;
        }
        return arrived == null || arrived.isNew(label, json, now());
    }

    private long now() {
        return node.clocks().nanos();
    }
}
