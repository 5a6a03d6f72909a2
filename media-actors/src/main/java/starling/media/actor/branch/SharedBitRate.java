package starling.media.actor.branch;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.StreamChange;

/**
 * Those who send video in a channel, on whichever nodes, share the bit rate: each may send its own, divided by how many they are. Tells
 * those of this node whenever that has changed. Who sends simulcast counts, and sends what it would alone. Part of {@link BranchActor},
 * whose timers it uses.
 */
final class SharedBitRate {
    /** Who comes and goes meanwhile is one change: a room fills in a burst. */
    static final Duration DELAY = Duration.ofSeconds(1);
    /** Encoders of browsers cannot do with less; kbit/s. */
    static final int MIN_KBPS = 30;

    record Due() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members;
    private final boolean shares;
    private Map<ConnectionId, Integer> told = new HashMap<>();

    /** @param shares whether they do */
    SharedBitRate(BranchContext branch, ChannelMembers members, boolean shares) {
        this.branch = branch;
        this.members = members;
        this.shares = shares;
    }

    /** Somebody who sends has come or gone, perhaps. */
    void sendersChanged() {
        if (shares && !branch.timers().isTimerActive(Due.class)) {
            branch.later(new Due(), DELAY);
        }
    }

    /** One has moved here, whose media may have had another limit. */
    void arrived(ChannelMembers.Entry entry) {
        if (shares && entry.member.sends(MediaKind.VIDEO)) {
            int limit = limit(entry.member, senders());
            told.put(entry.member.connectionId(), limit);
            entry.actor.tell(new StreamChange.Limited(limit));
        }
    }

    private long senders() {
        return members.senders().stream().filter(known -> known.member.sends(MediaKind.VIDEO)).count();
    }

    void tell() {
        long senders = senders();
        Map<ConnectionId, Integer> limits = new HashMap<>();
        for (ChannelMembers.Entry entry : members.announcedHere()) {
            ConnectionId id = entry.member.connectionId();
            int limit = limit(entry.member, senders);
            if (limit != told.getOrDefault(id, 0)) {
                entry.actor.tell(new StreamChange.Limited(limit));
            }
            if (limit != 0) {
                limits.put(id, limit);
            }
        }
        told = limits;
    }

    /** What the member may send, kbit/s; 0: what it would alone. */
    private static int limit(Member member, long senders) {
        int own = member.details().map(details -> details.media().videoBitRate()).orElse(0);
        boolean alone = senders <= 1 || member.capabilities().simulcast() || !member.sends(MediaKind.VIDEO);
        return alone || own == 0 ? 0 : (int) Math.max(MIN_KBPS, own / senders);
    }
}
