package starling.media.actor.branch;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.media.TrackKey;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.rights.Moderation;
import starling.core.rights.Ruling;
import starling.core.rights.Sending;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.Moderated;
import starling.media.members.ModerationOrder;

/**
 * Puts a session's {@link Moderation} in force on this node. What a member may not send ends on its own node; those who would get it have it
 * kept back, too, so that none of them begins with pictures that were stored before. Part of {@link BranchActor}.
 */
final class BranchModeration {
    private final BranchContext branch;
    private final ChannelMembers members;
    private final ModerationEvents events;
    /** Answers that wait, with what they will say. Each ends by its time limit. */
    private final Map<CompletableFuture<Integer>, Integer> unconfirmed = new HashMap<>();
    /** What went on of those who move when they set out. */
    private final Map<ConnectionId, Sending> setOut = new HashMap<>();
    private Moderated moderated = Moderated.NONE;
    private Moderation now = Moderation.NONE;

    BranchModeration(BranchContext branch, ChannelMembers members, ModerationEvents events) {
        this.branch = branch;
        this.members = members;
        this.events = events;
    }

    Moderated moderated() {
        return moderated;
    }

    /** What the bookkeeping may have to be told; empty while nothing was ever decided. */
    Optional<BranchNews> news() {
        return moderated.revision() == 0
                ? Optional.empty()
                : Optional.of(new BranchNews.Moderation(branch.channel(), branch.life(), moderated));
    }

    /** Older news changes nothing. Of two with one revision the later counts: a bookkeeping that died may have told the other. */
    void adopt(Moderated news) {
        if (news.revision() < moderated.revision() || news.equals(moderated)) {
            return;
        }
        Moderation.parse(news.text()).ifPresent(next -> {
            Moderation before = now;
            moderated = news;
            now = next;
            members.all().forEach(entry -> enforce(entry, entry.member.standing(before).sending()));
            events.changed(before, next);
        });
    }

    /** @param reply completed by {@link #confirm}, with how many connections here it ends */
    void execute(ModerationOrder order, CompletableFuture<Integer> reply) {
        List<ChannelMembers.Entry> removed = order.removal().stream().flatMap(
                removal -> members.all().stream().filter(entry -> removal.selects(entry.member)))
                .toList();
        removed.forEach(
                entry -> entry.actor.tell(new ConnectionCommand.Removed(order.removal().orElseThrow().reason())));
        adopt(order.moderated());
        unconfirmed.put(reply, removed.size());
    }

    /**
    * The media of one who moves goes on with what was in force when it fell silent here, until his next branch has him.
    *
    * @param moving who is being handed to another node, or not known to have arrived
    */
    void confirm(Supplier<Stream<Member>> moving) {
        unconfirmed.keySet().removeIf(CompletableFuture::isDone);
        if (unconfirmed.isEmpty() && setOut.isEmpty()) {
            return;
        }
        List<Member> underWay = moving.get().toList();
        setOut.keySet().retainAll(underWay.stream().map(Member::connectionId).collect(Collectors.toSet()));
        if (underWay.stream().noneMatch(this::isOutdated)) {
            unconfirmed.forEach(CompletableFuture::complete);
            unconfirmed.clear();
        }
    }

    private boolean isOutdated(Member mover) {
        Sending sending = mover.standing(now).sending();
        return now.of(mover.clientId()).bars() || !sending.equals(setOut.getOrDefault(mover.connectionId(), sending));
    }

    /** A member is about to move; returns what it takes along. */
    Moderated describe(Member mover) {
        setOut.put(mover.connectionId(), mover.standing(now).sending());
        return moderated;
    }

    /** What ends the connection of one who may not enter; empty: he may. */
    Optional<ConnectionCommand> refusal(Member member) {
        Ruling ruling = now.of(member.clientId());
        if (ruling.bars()) {
            return Optional.of(new ConnectionCommand.Removed(ruling.reason()));
        }
        return now.locksOut(member.clientId(), member.rights())
                ? Optional.of(new ConnectionCommand.Ended(CloseReason.CHANNEL_LOCKED))
                : Optional.empty();
    }

    /** Before its media is opened. */
    void entered(ChannelMembers.Entry entry) {
        enforce(entry, Sending.ALL);
    }

    /**
     * A member has moved here. Its media has gone on with what was in force there at some time during the move.
     *
     * @param there what was known there when it set out
     */
    void arrived(ChannelMembers.Entry entry, Moderated there) {
        if (there.revision() > moderated.revision()) {
            adopt(there);
        }
        if (moderated.revision() > 0) {
            entry.actor.tell(new StreamChange.Restricted(entry.member.standing(now).sending()));
            sendAwayIfBarred(entry);
            events.missed(entry, Moderation.parse(there.text()).orElse(Moderation.NONE), now);
        }
    }

    private void enforce(ChannelMembers.Entry entry, Sending told) {
        Sending sending = entry.member.standing(now).sending();
        if (!sending.equals(told)) {
            entry.actor.tell(new StreamChange.Restricted(sending));
        }
        sendAwayIfBarred(entry);
    }

    private void sendAwayIfBarred(ChannelMembers.Entry entry) {
        Ruling ruling = now.of(entry.member.clientId());
        if (ruling.bars()) {
            entry.actor.tell(new ConnectionCommand.Removed(ruling.reason()));
        }
    }

    /** A member, of this node or another, is known from now on. */
    void announced(ChannelMembers.Known member) {
        events.announced(member, now);
    }

    /** The tracks that nobody is to get. */
    Set<TrackKey> withheld() {
        Set<TrackKey> withheld = new HashSet<>();
        for (ChannelMembers.Known sender : members.senders()) {
            Member member = sender.member;
            if (member.given().isPresent() || now.rulings().containsKey(member.clientId())) {
                Sending sending = member.standing(now).sending();
                member.tracks().stream().map(RemoteTrack::source).filter(track -> !sending.passes(track.kind()))
                        .forEach(withheld::add);
            }
        }
        return withheld;
    }
}
