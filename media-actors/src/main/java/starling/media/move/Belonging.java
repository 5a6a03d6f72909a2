package starling.media.move;

import java.util.Map;
import starling.core.id.SessionId;

/**
 * What a connection is in its channel and to its node, beside its {@link Member}: the branch that it leaves writes it, and the one that it
 * comes to goes on from there. Crosses nodes as JSON.
 *
 * @param from name of the node that it leaves
 * @param moves how often it has moved, this time included
 * @param ageMillis since it was announced; clocks of nodes need not agree
 * @param luggage what the node's listeners want theirs on the next node to know, each under a name of its own
 * @param ties for the next branch alone
 */
public record Belonging(String from, int moves, SessionId session, long ageMillis, Map<String, String> luggage,
        ChannelTies ties) {

    /** Of a listed member of which there is no more to say. */
    public Belonging(String from, int moves, SessionId session, long ageMillis, Map<String, String> luggage) {
        this(from, moves, session, ageMillis, luggage, ChannelTies.NONE);
    }
}
