package starling.media.actor.branch;

import java.util.List;
import java.util.concurrent.TimeUnit;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.MemberNames;
import starling.core.member.NotifyMetadata;
import starling.media.actor.elsewhere.Onward;
import starling.media.actor.elsewhere.RemoteMembers;
import starling.media.channel.Arrived;
import starling.media.channel.Audience;
import starling.media.channel.NodeLife;

/** Takes members of other nodes into a channel's tables and out of them. Part of {@link BranchActor}. */
final class RemoteArrivals {
    /** What has changed for the members here. */
    record Change(boolean somebody, boolean tracks) {
        /** The same if others have come or gone, too, who send nothing. */
        Change or(boolean others) {
            return new Change(somebody || others, tracks);
        }
    }

    private final ChannelId channel;
    private final MemberNames names;
    private final ChannelMembers members;
    private final ChannelEvents events;
    private final ChannelReports reports;
    private final LocalFeatures features;
    private final SenderPlaces places;
    private final Onward onward;

    RemoteArrivals(ChannelId channel, MemberNames names, ChannelMembers members, ChannelEvents events,
            ChannelReports reports, LocalFeatures features, SenderPlaces places, Onward onward) {
        this.channel = channel;
        this.names = names;
        this.members = members;
        this.events = events;
        this.reports = reports;
        this.features = features;
        this.places = places;
        this.onward = onward;
    }

    boolean knows(ConnectionId id) {
        return members.announced(id) != null;
    }

    List<Member> membersOn(NodeLife node) {
        return members.announced().stream().filter(known -> node.equals(known.node())).map(known -> known.member)
                .toList();
    }

    /** @param node whose members have changed */
    Change apply(NodeLife node, RemoteMembers.Difference difference, SessionId session, long nowNanos) {
        Change left = remove(difference.left(), session, nowNanos);
        boolean somebody = left.somebody();
        boolean tracks = left.tracks();
        for (MemberFacts facts : difference.joined()) {
            somebody |= onward.arrived(facts.connectionId(), node, facts.moves());
            ChannelMembers.Known before = members.announced(facts.connectionId());
            if (before != null && before.node() != null) {
                ChannelMembers.Known moved = members.moved(before, facts.member(channel, names), node,
                        facts.transport(), facts.moves());
                places.locate(moved);
                features.each(part -> part.locatedElsewhere(moved));
                continue;
            }
            long age = TimeUnit.MILLISECONDS.toNanos(facts.ageMillis());
            ChannelMembers.Known known = members.addElsewhere(facts.member(channel, names), node, facts.transport(),
                    nowNanos - age, facts.moves());
            if (known != null) {
                places.locate(known);
                events.createdElsewhere(known, session, nowNanos);
                features.each(part -> part.announced(known));
                reports.createdElsewhere(known, nowNanos);
                features.each(part -> part.locatedElsewhere(known));
                somebody = true;
                tracks |= !known.member.tracks().isEmpty();
            }
        }
        difference.metadata().forEach((id, text) -> members.putMetadata(id, NotifyMetadata.read(text)));
        return new Change(somebody, tracks);
    }

    /** Members of this node have come to that one; whether that is news. Of a listed one only the list counts, which tells its end, too. */
    boolean arrived(NodeLife node, List<Arrived> arrived) {
        boolean news = false;
        for (Arrived each : arrived) {
            ChannelMembers.Known known = members.announced(each.connection());
            if (known == null || known instanceof ChannelMembers.Entry entry && entry.counted) {
                news |= onward.arrived(each.connection(), node, each.moves());
            }
        }
        return news;
    }

    /** So many there are elsewhere that are not known one by one; whether there are more or fewer than before. */
    boolean count(Audience elsewhere) {
        reports.putAudienceElsewhere(elsewhere);
        return members.putAudienceElsewhere(elsewhere.counts());
    }

    /** Others of those came or went than any event has told of. */
    void recounted(SessionId session, long nowNanos) {
        events.recounted(session, nowNanos);
    }

    /** One of those came or went: events tell of it, and with that how many there are. False: they do not. */
    boolean passed(Audience.Passage passage, SessionId session, long nowNanos) {
        MemberFacts facts = passage.member();
        if (members.announced(facts.connectionId()) != null) {
            return false; // it is listed by now
        }
        ChannelMembers.Known known = ChannelMembers.counted(facts.member(channel, names), facts.transport(),
                nowNanos - TimeUnit.MILLISECONDS.toNanos(facts.ageMillis()));
        if (passage.gone()) {
            events.destroyed(known, session, nowNanos);
        } else {
            events.createdElsewhere(known, session, nowNanos);
        }
        return true;
    }

    Change remove(List<ConnectionId> left, SessionId session, long nowNanos) {
        boolean somebody = false;
        boolean tracks = false;
        for (ConnectionId id : left) {
            ChannelMembers.Known known = members.removeElsewhere(id);
            onward.ended(id);
            if (known != null) {
                places.forget(id);
                events.destroyed(known, session, nowNanos);
                reports.leftElsewhere(known);
                somebody = true;
                tracks |= !known.member.tracks().isEmpty();
            }
        }
        return new Change(somebody, tracks);
    }
}
