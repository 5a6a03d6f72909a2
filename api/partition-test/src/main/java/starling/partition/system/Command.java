package starling.partition.system;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.ClusterUnderTest.Outcome;

/**
 * An API call or a client's action in one channel. An unknown outcome permits both results.
 *
 * @param via the node that was asked
 */
@NullMarked
public record Command(String channel, Step step, int via, long sent, long answered, Outcome outcome, String answer) {
    /** The client id that steps for a single client select. */
    public static final String SUBJECT = "subject";
    /** The client id of {@link Step#JOIN}. */
    public static final String LATE_JOINER = "late";

    /** The beginning of the client ids of a broadcast's viewers. */
    public static final String VIEWER = "viewer";

    /** What a story can do. */
    public enum Step {
        DISCONNECT_CHANNEL, DISCONNECT, TERMINATE, KICK, BAN, MUTE, UNMUTE, LOCK, FILTER, SET_STATE, START_RECORDING, STOP_RECORDING, MOVE, JOIN, REJOIN, SUBJECT_LEAVES, OTHERS_LEAVE, GUEST_RECONNECTS, LIST, WAITING_ROOM, KNOCK, ADMIT
    }

    /** Classifies a response of the API. */
    public static Outcome outcomeOf(int status, String body) {
        if (status == 200) {
            return Outcome.DONE;
        }
        boolean unknown = status != 400
                || Stream.of("ClusterNodeUnreachable", "OutcomeUnknown", "Timeout").anyMatch(body::contains);
        return unknown ? Outcome.UNKNOWN : Outcome.REFUSED;
    }

    boolean isConfirmed() {
        return outcome == Outcome.DONE;
    }

    /** Whether it would end this connection. */
    boolean ends(Client client) {
        return client.channel.equals(channel) && switch (step) {
            case DISCONNECT_CHANNEL, TERMINATE -> true;
            case DISCONNECT, KICK, BAN -> client.name.equals(SUBJECT);
            default -> false;
        };
    }

    /** Whether it would stop media between these clients. A recording counts as the sender itself. */
    boolean blocks(Client sender, Client receiver) {
        return sender.channel.equals(channel) && switch (step) {
            case MUTE -> sender.name.equals(SUBJECT);
            case FILTER -> sender.name.equals(SUBJECT) && sender != receiver;
            case BAN -> ends(sender) || ends(receiver);
            case LOCK, WAITING_ROOM -> locksOut(sender) || locksOut(receiver);
            default -> false;
        };
    }

    boolean locksOut(Client client) {
        return client.name.equals(LATE_JOINER) && client.started >= answered;
    }

    @Override
    public String toString() {
        return step + " via node " + via + " (" + sent + " to " + answered + " ms, " + outcome + ")";
    }
}
