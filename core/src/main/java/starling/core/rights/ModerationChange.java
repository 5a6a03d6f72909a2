package starling.core.rights;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ClientId;
import starling.core.json.JsonText;

/**
 * What somebody wants of a session's {@link Moderation}. Whether he may is decided where it is done, so that no right is used after it was
 * taken. Crosses nodes.
 *
 * @param client whom it is about; empty: the channel
 * @param by empty: the application
 */
public record ModerationChange(Kind kind, Optional<ClientId> client, Ruling ruling, Optional<Caller> by) {
    /** Of the text about one who is let in again, beside his name. */
    private static final int INVITED_BYTES = 45;

    public enum Kind {
        READ,
        /** The ruling is added to that of the client. */
        RULE,
        /** What the ruling has muted is no longer. */
        UNMUTE,
        /** Nothing was ever decided about the client. */
        RESET, LOCK, UNLOCK
    }

    /** @param rights that the calling connection has entered with */
    public record Caller(ClientId client, Rights rights) {}

    public enum Problem {
        NO_MODERATOR,
        /** No client turns on the microphone or camera of another one. */
        NOT_HIMSELF, MAY_NOT_UNMUTE, TOO_LARGE
    }

    /** @param moderation as it is from now on */
    public record Outcome(Optional<Problem> problem, Moderation moderation) {}

    /** @param present who may come back if it is locked now, the most important first */
    public Outcome applyTo(Moderation before, List<ClientId> present) {
        Optional<Problem> refusal = by.flatMap(caller -> refusal(caller, before));
        if (refusal.isPresent()) {
            return new Outcome(refusal, before);
        }
        List<ClientId> about = client.stream().toList();
        Moderation after = switch (kind) {
            case READ -> before;
            case RULE -> before.with(about, was -> was.then(ruling));
            case UNMUTE -> before.with(about, was -> was.unmuted(ruling.mutes().keySet()));
            case RESET -> before.with(about, was -> Ruling.NONE);
            case LOCK -> before.locked() ? before : lock(before, present);
            case UNLOCK -> new Moderation(false, before.with(before.rulings().keySet(), Ruling::uninvited).rulings());
        };
        // A kick is an empty ruling, also when it comes from a node of b07657a0.
        boolean removes = kind == Kind.RESET || (kind == Kind.RULE && (ruling.bars() || ruling.equals(Ruling.NONE)));
        after = after.with(removes ? before.admissions().without(about) : before.admissions());
        return kind == Kind.RULE && !ruling.equals(Ruling.NONE) && after.bytes() > Moderation.MAX_BYTES
                ? new Outcome(Optional.of(Problem.TOO_LARGE), before)
                : new Outcome(Optional.empty(), after);
    }

    private Optional<Problem> refusal(Caller caller, Moderation now) {
        Standing own = now.standing(caller.client(), caller.rights());
        boolean moderates = now.moderates(caller.client(), caller.rights());
        boolean himself = client.equals(Optional.of(caller.client()));
        boolean unmutesAnother = !himself && (kind == Kind.UNMUTE
                || kind == Kind.RESET && client.filter(other -> !now.of(other).mutes().isEmpty()).isPresent());
        if (kind == Kind.UNMUTE && himself && !moderates) {
            return ruling.mutes().keySet().stream().allMatch(muted -> own.mutes().getOrDefault(muted, true))
                    ? Optional.empty()
                    : Optional.of(Problem.MAY_NOT_UNMUTE);
        }
        if (!moderates) {
            return Optional.of(Problem.NO_MODERATOR);
        }
        return unmutesAnother ? Optional.of(Problem.NOT_HIMSELF) : Optional.empty();
    }

    /** Half of the room is left for what moderators decide later. */
    private static Moderation lock(Moderation open, List<ClientId> present) {
        int room = Moderation.MAX_BYTES / 2 - open.bytes();
        List<ClientId> invited = new ArrayList<>();
        for (ClientId client : present.stream().distinct().filter(each -> !open.of(each).bars()).toList()) {
            room -= INVITED_BYTES + JsonText.of(TextNode.valueOf(client.value())).bytes();
            if (room >= 0) {
                invited.add(client);
            }
        }
        return new Moderation(true,
                open.with(invited, was -> was.then(Ruling.of(Map.of(Ruling.ENTER, true)))).rulings());
    }
}
