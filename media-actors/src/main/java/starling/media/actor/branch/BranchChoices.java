package starling.media.actor.branch;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;

/**
 * What the members here have chosen, for who asks why something does not arrive. While anybody in the channel leaves a track out, senders are
 * spared what nobody takes; that has its price when somebody takes it again, which nobody is to pay at other times. Part of {@link BranchActor},
 * whose timers it uses.
 */
final class BranchChoices {
    /** So often other branches hear that somebody here leaves a track out, */
    private static final Duration RENEWAL = Duration.ofSeconds(10);
    /** and so long that counts: one word may be lost. */
    private static final Duration LEASE = Duration.ofSeconds(25);

    sealed interface Timer extends BranchCommand {}

    private record Renew() implements Timer {}

    private record Over() implements Timer {}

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
        if (leavesOut(message.choice()) && !branch.timers().isTimerActive(Renew.class)) {
            renew();
        }
    }

    private static boolean leavesOut(Choice choice) {
        return choice.all().anyMatch(taken -> !taken.audio() || !taken.video());
    }

    /** Whatever the bookkeeping says. */
    void heard(HubNews news) {
        if (news instanceof HubNews.Sparing now && now.life() == branch.life()) {
            spare();
        }
    }

    void onTimer(Timer timer) {
        if (timer instanceof Over) {
            sparing = false;
            spared.forEach(entry -> entry.actor.tell(new StreamChange.Spared(false)));
            spared.clear();
        } else if (choices.values().stream().anyMatch(BranchChoices::leavesOut)) {
            renew();
        }
    }

    private void renew() {
        branch.node().cluster().tell(new BranchNews.Sparing(branch.channel(), branch.life()));
        branch.later(new Renew(), RENEWAL);
        spare();
    }

    private void spare() {
        sparing = true;
        branch.later(new Over(), LEASE);
        flush();
    }

    /** Members may have come or gone. */
    void flush() {
        choices.keySet().removeIf(receiver -> members.here(receiver) == null);
        if (!sparing) {
            return;
        }
        spared.removeIf(entry -> !entry.equals(members.here(entry.member.connectionId())));
        for (ChannelMembers.Known sender : members.senders()) {
            if (sender instanceof ChannelMembers.Entry entry && spared.add(entry)) {
                entry.actor.tell(new StreamChange.Spared(true));
            }
        }
    }

    Map<ConnectionId, Choice> all() {
        return Map.copyOf(choices);
    }
}
