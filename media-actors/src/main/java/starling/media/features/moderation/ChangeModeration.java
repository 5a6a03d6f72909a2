package starling.media.features.moderation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import starling.core.id.ClientId;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.media.channel.Moderated;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;

/** Changes or reads the permissions, mutes and lock of a session. The caller's permission is checked in the same step. */
public record ChangeModeration(ModerationChange change) implements CoordinatorRequest<ChangeModeration.Decision> {

    /**
     * @param moderated the state from now on; {@link Moderated#NONE} if there is nothing to enforce
     * @param nodes the names of the nodes that have to enforce it
     */
    public record Decision(SessionId session, Optional<ModerationChange.Problem> problem, Moderated moderated,
            List<String> nodes) {}

    @Override
    public Decision answer(Coordinator coordinator) {
        Replica<Moderation> state = coordinator.state(LocalModeration.STATE);
        SessionId session = coordinator.session().orElseThrow();
        ModerationChange.Outcome outcome = change.applyTo(state.value(),
                change.kind() == ModerationChange.Kind.LOCK ? present(coordinator) : List.of());
        boolean changed = !outcome.moderation().equals(state.value());
        if (changed) {
            state.set(outcome.moderation());
        }
        // The only call that every client may make must not keep all nodes busy.
        boolean idle = !changed && change.kind() == ModerationChange.Kind.UNMUTE && change.by().isPresent();
        return outcome.problem().isPresent() || idle
                ? new Decision(session, outcome.problem(), Moderated.NONE, List.of())
                : toEnforce(coordinator);
    }

    /** The current state, for all nodes of the channel. */
    public static Decision toEnforce(Coordinator coordinator) {
        return new Decision(coordinator.session().orElseThrow(), Optional.empty(),
                Moderated.of(coordinator.state(LocalModeration.STATE).snapshot()),
                coordinator.locals().stream().map(local -> local.node().node()).toList());
    }

    /** Guests on their first connection last, and otherwise senders first. */
    public static List<ClientId> present(Coordinator coordinator) {
        return Stream.concat(coordinator.participants()
                .filter(MemberFacts::rememberedByLock)
                .sorted(Comparator
                        .comparing((MemberFacts each) -> each.clientId().value().equals(each.connectionId().value()))
                        .thenComparing(each -> !each.role().sends()))
                .map(MemberFacts::clientId),
                coordinator.pendingClients()).toList();
    }
}
