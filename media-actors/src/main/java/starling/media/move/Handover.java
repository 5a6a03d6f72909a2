package starling.media.move;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.member.Member;
import starling.core.signaling.SignalingState;
import starling.core.terms.ClientPreferences;
import starling.media.engine.MediaState;

/**
 * The body of {@link MoveRequest.Step#HOLD}: all of a connection. Holds secrets.
 *
 * @param heard of whom the client was told since the move began that they came or went: the next node may hear of it later
 */
public record Handover(Member member, Belonging belonging, String to, SignalingState signaling, MediaState media,
        Wishes wishes, List<String> heard, IceTimes ice) {
    /** The same connection, so much older. */
    public Handover after(long nanos) {
        return new Handover(member, new Belonging(belonging.from(), belonging.moves(), belonging.session(),
                belonging.ageMillis() + TimeUnit.NANOSECONDS.toMillis(nanos), belonging.luggage(), belonging.ties()),
                to,
                new SignalingState(signaling.negotiation(), signaling.service(), signaling.rpcMethods(),
                        signaling.peers(),
                        signaling.lifetimeNanos().map(left -> Math.max(0, left - nanos))),
                media, wishes, heard, ice);
    }

    /** How long ICE has been in these states, on all nodes so far. */
    public record IceTimes(long checkingMillis, long disconnectedMillis) {}

    /** Which simulcast encodings the client wants, and what it takes at all. */
    public record Wishes(BySender<Optional<Integer>> encodings, BySender<Sizes> byFocus,
            Set<ConnectionId> focused, Choice choice,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ClientPreferences> preferences) {
        public Wishes {
            choice = choice == null ? Choice.ALL : choice; // from a node that knows no choice yet
            preferences = preferences == null ? Optional.empty() : preferences;
        }
    }

    /** The encodings of a sender while he has the focus, and while he has not. */
    public record Sizes(int focused, int unfocused) {}

    /** What is wished of everybody, and of single senders instead. */
    public record BySender<T>(T common, Map<ConnectionId, T> single) {}
}
