package starling.media.actor.branch;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.MediaKind;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;

/**
 * What the members here have chosen, for who asks why something does not arrive, and whether anybody in the session has ever left a picture out: from
 * then on senders are spared what nobody takes. That has its price when somebody takes it again, which other sessions need not pay. Part of
 * {@link BranchActor}.
 */
final class BranchChoices {
    private final BranchContext branch;
    private final ChannelMembers members;
    private final Map<ConnectionId, Choice> choices = new HashMap<>();
    private final Set<ChannelMembers.Entry> spared = new HashSet<>();
    private boolean sparing;

    BranchChoices(BranchContext branch, ChannelMembers members) {
        this.branch = branch;
        this.members = members;
    }

    void chosen(BranchCommand.Chosen message) {
        if (members.here(message.receiver()) == null) {
            return;
        }
        choices.put(message.receiver(), message.choice());
        if (!sparing && message.choice().all().anyMatch(taken -> !taken.video())) {
            sparing = true;
            tellBookkeeping();
            flush();
        }
    }

    /** Whatever the bookkeeping says. */
    void heard(HubNews news) {
        if (news instanceof HubNews.Sparing now && now.life() == branch.life()) {
            sparing = true;
            flush();
        } else if (news instanceof HubNews.Attached && sparing) {
            tellBookkeeping(); // it may be another one than before
        }
    }

    private void tellBookkeeping() {
        branch.node().cluster().tell(new BranchNews.Sparing(branch.channel(), branch.life()));
    }

    /** Members may have come or gone. */
    void flush() {
        choices.keySet().removeIf(receiver -> members.here(receiver) == null);
        if (!sparing) {
            return;
        }
        spared.removeIf(entry -> !entry.equals(members.here(entry.member.connectionId())));
        for (ChannelMembers.Entry entry : members.all()) {
            if (entry.member.sends(MediaKind.VIDEO) && spared.add(entry)) {
                entry.actor.tell(new StreamChange.Spared());
            }
        }
    }

    Map<ConnectionId, Choice> all() {
        return Map.copyOf(choices);
    }
}
