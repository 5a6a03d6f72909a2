package starling.media.features.moderation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import starling.core.member.Member;
import starling.core.member.ModerationNotify;
import starling.core.rights.Moderation;
import starling.core.rights.Standing;
import starling.media.feature.LocalChannel;
import starling.media.feature.Participant;

/**
 * Sends the notify events about permissions, mutes and the lock. All clients get mutes and their own permissions. The other events go only to clients that
 * were given permissions. Events about a viewer go only to that viewer, because there may be thousands.
 */
record ModerationEvents(LocalChannel channel) {

    void changed(Moderation before, Moderation now) {
        for (Participant sender : channel.participants().senders()) {
            notifyOthers(sender.member(), sender.member().standing(before), sender.member().standing(now));
        }
        channel.participants().announcedHere().forEach(client -> missed(client, before, now));
    }

    /** Notifies a client of what has changed for itself. */
    void missed(Participant.Local client, Moderation before, Moderation now) {
        Member member = client.member();
        List<String> events = new ArrayList<>(differences(member, member.standing(before), member.standing(now), true));
        if (before.locked() != now.locked() && member.given().isPresent()) {
            events.add(ModerationNotify.lock(now.locked(), channel.node().clocks().instant()));
        }
        channel.notifyOne(client, events);
    }

    /** Notifies the others of a new sender's non-default state. A new client here gets all non-default states. */
    void announced(Participant participant, Moderation now) {
        Member member = participant.member();
        if (member.role().sends()) {
            notifyOthers(member, Standing.USUAL, member.standing(now));
        }
        if (!(participant instanceof Participant.Local client) || member.given().isEmpty() && now.rulings().isEmpty()) {
            return;
        }
        boolean knowsRights = member.given().isPresent();
        List<String> events = new ArrayList<>(differences(member, Standing.USUAL, member.standing(now), true));
        channel.participants().senders().stream().map(sender -> sender.member()).filter(member::knows)
                .forEach(sender -> events
                        .addAll(differences(sender, Standing.USUAL, sender.standing(now), knowsRights)));
        if (knowsRights && now.locked()) {
            events.add(ModerationNotify.lock(true, channel.node().clocks().instant()));
        }
        channel.notifyOne(client, events);
    }

    private void notifyOthers(Member about, Standing before, Standing now) {
        if (before.equals(now)) {
            return;
        }
        Instant at = channel.node().clocks().instant();
        ModerationNotify.mutes(about, before, now, at)
                .forEach(json -> channel.notifyOthers(about, json, LocalChannel.Recipients.ALL));
        if (!before.rights().equals(now.rights())) {
            channel.notifyOthers(about, ModerationNotify.rights(about, now.rights(), at),
                    LocalChannel.Recipients.WITH_PERMISSIONS);
        }
    }

    private List<String> differences(Member about, Standing before, Standing now, boolean withRights) {
        if (before.equals(now)) {
            return List.of();
        }
        Instant at = channel.node().clocks().instant();
        List<String> all = new ArrayList<>(ModerationNotify.mutes(about, before, now, at));
        if (withRights && !before.rights().equals(now.rights())) {
            all.add(ModerationNotify.rights(about, now.rights(), at));
        }
        return all;
    }
}
