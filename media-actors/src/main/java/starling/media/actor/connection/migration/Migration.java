package starling.media.actor.connection.migration;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.RegionName;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.signaling.Mobility;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.MemberMove;
import starling.media.actor.connection.ArrivalPlace;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.ConnectionPart;
import starling.media.actor.connection.standby.StandbyKeeper;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;

/** The part that takes a connection to another node, and completes its arrival from one; both at once if it migrates again quickly. */
@NullMarked
public final class Migration implements ConnectionPart {

    private final Connection connection;
    private final Optional<StandbyKeeper> standby;
    /** Null unless it is on its way to another node. */
    private @Nullable Departure departure;
    /** Null unless it has just come from one. */
    private @Nullable Arrived arrived;
    /** The next attempt then restarts ICE. */
    private boolean promotionFailed;

    /** @param standby has to be released or promoted before the connection migrates */
    public Migration(Connection connection, Optional<StandbyKeeper> standby) {
        this.connection = connection;
        this.standby = standby;
    }

    @Override
    public List<Effect> onMessage(ConnectionCommand message) {
        if (message instanceof ConnectionCommand.Move wish) {
            begin(wish);
        } else if (message instanceof ConnectionCommand.MoveStep step) {
            if (arrived != null) {
                return arrived.onStep(step);
            }
            step.reply().complete(MoveAnswer.refused("it does not expect the connection"));
        } else if (message instanceof MemberMove.Described described && departure != null) {
            return departure.onDescribed(described);
        } else if (message instanceof MemberMove.Released && departure != null) {
            return departure.onReleased();
        }
        return List.of();
    }

    /** Sets out, or says why not. */
    private void begin(ConnectionCommand.Move wish) {
        if (!RegionName.isAllowed(wish.to().region(), connection.effects().regions())) {
            wish.reply().complete(new MoveOutcome(MoveOutcome.Kind.REGION_FORBIDDEN,
                    "it may use only the regions " + connection.effects().regions()));
            return;
        }
        Optional<StandbyKeeper> keeper = standby.filter(any -> connection.protocol().mobility() == Mobility.READY);
        Optional<StandbyKeeper.Promotion> promotion = keeper.flatMap(kept -> kept.promotionOn(wish.to().node()));
        if (promotion.isPresent() && !promotionFailed && connection.effects().state() == ConnectionState.LIVE
                && connection.movable().offers().holdForPromotion()) {
            departure = new Departure(connection, wish, keeper.get(), promotion.get());
            departure.begin();
        } else {
            promotionFailed = false;
            keeper.ifPresentOrElse(kept -> kept.release(() -> depart(wish)), () -> depart(wish));
        }
    }

    private void depart(ConnectionCommand.Move wish) {
        ConnectionState state = connection.effects().state();
        Mobility mobility = state == ConnectionState.LIVE ? connection.protocol().mobility() : Mobility.NOT_YET;
        if (state.hasEnded()) {
            wish.reply().complete(new MoveOutcome(MoveOutcome.Kind.GONE, "it is not on this node any more"));
        } else if (mobility == Mobility.READY && standby.filter(StandbyKeeper::hasStandby).isPresent()) {
            wish.reply().complete(new MoveOutcome(MoveOutcome.Kind.AWAITS_RELEASE, "its standby node does not answer"));
        } else if (mobility != Mobility.READY) {
            wish.reply().complete(new MoveOutcome(
                    mobility == Mobility.NOT_YET ? MoveOutcome.Kind.BUSY : MoveOutcome.Kind.IMMOVABLE, mobility.why()));
        } else {
            departure = new Departure(connection, wish);
            departure.begin();
        }
    }

    @Override
    public List<Effect> filter(List<Effect> wanted) {
        Departure leaving = departure;
        if (leaving == null) {
            return wanted;
        }
        List<Effect> now = leaving.filter(wanted);
        departure = leaving.isOver() ? null : leaving;
        promotionFailed = leaving.hasTriedPromotion();
        return now;
    }

    @Override
    public void stop() {
        if (departure != null) {
            departure.onEnded();
        }
    }

    @Override
    public List<Effect> onArrived(ArrivalPlace here, Handover handover, Late late) {
        arrived = new Arrived(connection, here.move(), handover.heard());
        return arrived.tell(late);
    }

    @Override
    public boolean isNew(Label label, String json) {
        if (arrived != null && arrived.isOver(connection.now())) {
            arrived = null;
        }
        return arrived == null || arrived.isNew(label, json, connection.now());
    }
}
