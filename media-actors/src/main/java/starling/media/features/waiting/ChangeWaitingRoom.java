package starling.media.features.waiting;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ClientId;
import starling.core.json.Json;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.media.channel.Moderated;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;
import starling.media.features.moderation.ChangeModeration;
import starling.media.features.moderation.LocalModeration;

/**
 * Reads or switches the waiting room, or decides about guests. The first of two decisions about a guest counts. Crosses nodes.
 *
 * @param client whom to admit or refuse; empty for all
 * @param by empty for the backend
 */
@NullMarked
public record ChangeWaitingRoom(Kind kind, Optional<ClientId> client,
        Optional<ModerationChange.Caller> by) implements CoordinatorRequest<ChangeWaitingRoom.Result> {

    public enum Kind {
        READ, ENABLE, DISABLE, ADMIT, REFUSE
    }

    /**
     * @param room the waiting room afterwards, as JSON
     * @param decided those whom this request has admitted or refused
     */
    public record Result(ChangeModeration.Decision decision, String room, List<ClientId> decided) {}

    @Override
    public Result answer(Coordinator coordinator) {
        Replica<Moderation> state = coordinator.state(LocalModeration.STATE);
        Replica<WaitingList> list = coordinator.state(WaitingList.STATE);
        Moderation before = state.value();
        if (by.filter(caller -> !before.moderates(caller.client(), caller.rights())).isPresent()) {
            return refuse(coordinator, ModerationChange.Problem.NO_MODERATOR);
        }
        List<WaitingList.Guest> guests = list.value().guests().stream()
                .filter(guest -> (kind == Kind.ADMIT || kind == Kind.REFUSE)
                        && client.orElse(guest.client()).equals(guest.client()))
                .toList();
        List<ClientId> clients = guests.stream().map(WaitingList.Guest::client).distinct().toList();
        Moderation after = before.with(switch (kind) {
            case READ, REFUSE -> before.admissions();
            case ENABLE, DISABLE ->
                before.admissions().turn(kind == Kind.ENABLE, ChangeModeration.present(coordinator));
            case ADMIT -> before.admissions().admit(clients);
        });
        if (!after.equals(before)) {
            if (after.bytes() > Moderation.MAX_BYTES) {
                return refuse(coordinator, ModerationChange.Problem.TOO_LARGE);
            }
            state.set(after);
        }
        if (!guests.isEmpty()) {
            list.set(list.value().decide(guests, kind == Kind.ADMIT ? Outcome.ADMITTED : Outcome.REFUSED));
        }
        return new Result(
                kind == Kind.READ ? nothing(coordinator, Optional.empty()) : ChangeModeration.toEnforce(coordinator),
                Json.writeText(list.value().json(after.admissions().isOn())), clients);
    }

    private static Result refuse(Coordinator coordinator, ModerationChange.Problem problem) {
        return new Result(nothing(coordinator, Optional.of(problem)), "", List.of());
    }

    private static ChangeModeration.Decision nothing(Coordinator coordinator,
            Optional<ModerationChange.Problem> problem) {
        return new ChangeModeration.Decision(coordinator.session().orElseThrow(), problem, Moderated.NONE, List.of());
    }
}
