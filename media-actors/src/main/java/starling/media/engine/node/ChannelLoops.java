package starling.media.engine.node;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import starling.core.id.ChannelId;

/**
 * Which loop a new session goes to: the one that serves its channel already, so that a room never crosses threads, until
 * that loop has {@value #ROOM} members of the channel; from then on, and for a new channel, the loop with the fewest
 * sessions. A loop with little CPU left is chosen only if all are so. Thread safe.
 */
final class ChannelLoops {
    static final int ROOM = 48;

    private final int[] sessions;
    private final IntPredicate busy;
    private final Map<ChannelId, int[]> byChannel = new HashMap<>();

    ChannelLoops(int loops, IntPredicate busy) {
        this.busy = busy;
        this.sessions = new int[loops];
    }

    /** Chooses a loop and counts the session there. */
    int enter(ChannelId channel) {
        return enter(channel, -1);
    }

    /** @param avoided a loop that is chosen only if it is the only one */
    synchronized int enter(ChannelId channel, int avoided) {
        int first = avoided == 0 && sessions.length > 1 ? 1 : 0;
        int[] members = byChannel.computeIfAbsent(channel, c -> new int[sessions.length]);
        int loop = fullest(members, first, avoided);
        if (members[loop] == 0 || members[loop] >= ROOM) {
            loop = leastBusy(first, avoided);
        } else if (busy.test(loop)) {
            int other = leastBusy(first, avoided);
            loop = busy.test(other) ? loop : other;
        }
        members[loop]++;
        sessions[loop]++;
        return loop;
    }

    synchronized void leave(ChannelId channel, int loop) {
        sessions[loop]--;
        int[] members = byChannel.get(channel);
        members[loop]--;
        for (int count : members) {
            if (count > 0) {
                return;
            }
        }
        byChannel.remove(channel);
    }

    /** The loop with most members that still has room, or any full one. */
    private static int fullest(int[] members, int first, int avoided) {
        int best = first;
        for (int i = first + 1; i < members.length; i++) {
            boolean room = members[i] < ROOM;
            boolean bestRoom = members[best] < ROOM;
            if (i != avoided && room && (!bestRoom || members[i] > members[best])) {
                best = i;
            }
        }
        return best;
    }

    private int leastBusy(int first, int avoided) {
        int best = first;
        for (int i = first + 1; i < sessions.length; i++) {
            boolean better = busy.test(i) == busy.test(best) ? sessions[i] < sessions[best] : busy.test(best);
            if (i != avoided && better) {
                best = i;
            }
        }
        return best;
    }
}
