package starling.cluster.formation;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.cluster.ledger.LedgerState;

/**
 * The answer to a {@link Ping}. On its way it is flat.
 *
 * @param leader who leads instead, empty if unknown; only with {@link Verdict#NOT_LEADER}
 * @param contactAgeNanos age of the leader's contact with the majority when it answered
 * @param state of the ledger if it is news; else null
 * @param viewNumber of the view that the leader knows
 * @param by who has answered
 */
public record PingAnswer(Verdict verdict, String leader, long term, long contactAgeNanos, @Nullable LedgerState state,
        @JsonUnwrapped Picture picture, long viewNumber, @JsonUnwrapped Life by) implements MembershipMessage {

    /** What the node asked thinks of the node that asks. */
    public enum Verdict {
        OK,
        /** It is not the leader and cannot know. */
        NOT_LEADER,
        /** The node is being registered at this moment, or the first entry of the ledger is being written. */
        WAIT,
        /** No node of this name is registered, the majority says so. */
        NOT_REGISTERED,
        /** The node belongs to another cluster. */
        FOREIGN_CLUSTER,
        /** Another process with the same name is alive. */
        DUPLICATE_NAME,
        /** Another node's name gives the same node key. */
        KEY_CONFLICT
    }

    public PingAnswer {
        requireNonNull(verdict, "verdict");
        leader = leader == null ? "" : leader;
        requireNonNull(picture, "picture");
        by = by == null ? Life.UNKNOWN : by;
    }

    /**
     * The leader itself, for the day when others have to know that it has died.
     *
     * @param process as in its pings, 0 from a node of an earlier release
     * @param incarnation of its clustered half, 0 if there is none
     */
    public record Life(long process, long incarnation) {
        static final Life UNKNOWN = new Life(0, 0);
    }

    /**
     * How the leader sees the present formation.
     *
     * @param formation its number
     * @param beginning whether its founder is still at work
     * @param members names of members, to be joined through
     * @param listed the memberships that count; all others are over, or not begun
     * @param down memberships to be removed for good
     * @param dead the latest memberships whose processes have ended for certain; followers have no links to each other, and cannot see that
     */
    public record Picture(long formation, boolean beginning, List<String> members, List<Long> listed,
            List<Long> down, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> dead) {
        private static final Picture NONE = new Picture(0, false, List.of(), List.of(), List.of());

        public Picture {
            members = members == null ? List.of() : List.copyOf(members);
            listed = listed == null ? List.of() : List.copyOf(listed);
            down = down == null ? List.of() : List.copyOf(down);
            dead = dead == null ? List.of() : List.copyOf(dead);
        }

        Picture(long formation, boolean beginning, List<String> members, List<Long> listed, List<Long> down) {
            this(formation, beginning, members, listed, down, List.of());
        }
    }

    static PingAnswer refusal(Verdict verdict, String leader) {
        return new PingAnswer(verdict, leader, 0, 0, null, Picture.NONE, -1, Life.UNKNOWN);
    }
}
