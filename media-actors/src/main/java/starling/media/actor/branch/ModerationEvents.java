package starling.media.actor.branch;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import starling.core.member.Member;
import starling.core.member.ModerationNotify;
import starling.core.rights.Moderation;
import starling.core.rights.Standing;
import starling.media.port.NodeContext;

/**
 * Who is told what of rights, mutes and the lock. Everybody hears of mutes, and of his own rights; the rest goes only to those whose application
 * has given them rights, and so knows of such things. Nobody hears of others who only receive: they may be thousands.
 */
final class ModerationEvents {
    private final NodeContext node;
    private final ChannelMembers members;
    private final ChannelEvents events;

    ModerationEvents(NodeContext node, ChannelMembers members, ChannelEvents events) {
        this.node = node;
        this.members = members;
        this.events = events;
    }

    void changed(Moderation before, Moderation now) {
        for (ChannelMembers.Known sender : members.senders()) {
            tellOthers(sender.member, sender.member.standing(before), sender.member.standing(now));
        }
        members.announcedHere().forEach(entry -> missed(entry, before, now));
    }

    /** Tells a member what has changed for itself. */
    void missed(ChannelMembers.Entry entry, Moderation before, Moderation now) {
        Member member = entry.member;
        List<String> told = new ArrayList<>(differences(member, member.standing(before), member.standing(now), true));
        if (before.locked() != now.locked() && member.given().isPresent()) {
            told.add(ModerationNotify.lock(now.locked(), node.clocks().instant()));
        }
        events.toOne(entry, told);
    }

    /** Behind its {@code connection.created}: what is not as usual, of itself and, if it is here, for itself. */
    void announced(ChannelMembers.Known newcomer, Moderation now) {
        Member member = newcomer.member;
        if (member.role().sends()) {
            tellOthers(member, Standing.USUAL, member.standing(now));
        }
        if (!(newcomer instanceof ChannelMembers.Entry entry) || member.given().isEmpty() && now.rulings().isEmpty()) {
            return;
        }
        boolean knowsRights = member.given().isPresent();
        List<String> told = new ArrayList<>(differences(member, Standing.USUAL, member.standing(now), true));
        members.senders().stream().map(sender -> sender.member).filter(member::knows)
                .forEach(sender -> told.addAll(differences(sender, Standing.USUAL, sender.standing(now), knowsRights)));
        if (knowsRights && now.locked()) {
            told.add(ModerationNotify.lock(true, node.clocks().instant()));
        }
        events.toOne(entry, told);
    }

    private void tellOthers(Member about, Standing before, Standing now) {
        if (before.equals(now)) {
            return;
        }
        Instant at = node.clocks().instant();
        ModerationNotify.mutes(about, before, now, at)
                .forEach(json -> events.toOthers(about, json, EventRound.Kind.MUTE));
        if (!before.rights().equals(now.rights())) {
            events.toOthers(about, ModerationNotify.rights(about, now.rights(), at), EventRound.Kind.RIGHTS);
        }
    }

    private List<String> differences(Member about, Standing before, Standing now, boolean withRights) {
        if (before.equals(now)) {
            return List.of();
        }
        Instant at = node.clocks().instant();
        List<String> all = new ArrayList<>(ModerationNotify.mutes(about, before, now, at));
        if (withRights && !before.rights().equals(now.rights())) {
            all.add(ModerationNotify.rights(about, now.rights(), at));
        }
        return all;
    }
}
