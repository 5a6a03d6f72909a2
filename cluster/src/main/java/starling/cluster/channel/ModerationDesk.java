package starling.cluster.channel;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import starling.cluster.membership.NodeRef;
import starling.core.id.ClientId;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.core.rights.Rights;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.Moderated;

/** What was decided about a session's clients, as the channel's bookkeeping keeps it. Not thread safe. */
final class ModerationDesk extends SharedValue<String> {
    /** Any client may call ten times a second, and the text may be long. */
    private String readText = Moderated.NONE.text();
    private Moderation read = Moderation.NONE;

    ModerationDesk(ChannelBook book, BiConsumer<NodeRef, HubNews> send) {
        super(book, send, (life, revision, text) -> new HubNews.Moderation(life, new Moderated(revision, text)),
                Moderated.NONE.text());
    }

    /** @param session the channel's */
    ModerationChanged change(ModerationChange change, Optional<SessionId> session) {
        if (book.isEmpty()) {
            return new ModerationChanged(Optional.empty(), Optional.empty(), Moderated.NONE, List.of());
        }
        if (!readText.equals(value())) {
            readText = value();
            read = Moderation.parse(readText).orElse(Moderation.NONE);
        }
        ModerationChange.Outcome outcome = change.applyTo(read,
                change.kind() == ModerationChange.Kind.LOCK ? present() : List.of());
        boolean changed = !outcome.moderation().equals(read);
        if (changed) {
            put(outcome.moderation().text());
        }
        // The only call that every client may make is not to keep all nodes busy.
        boolean idle = !changed && change.kind() == ModerationChange.Kind.UNMUTE && change.by().isPresent();
        if (outcome.problem().isPresent() || idle) {
            return new ModerationChanged(session, outcome.problem(), Moderated.NONE, List.of());
        }
        return new ModerationChanged(session, Optional.empty(), new Moderated(revision(), value()),
                book.branches().stream().map(branch -> branch.node().name()).toList());
    }

    /** Senders first. Who has no name would come back as another one, and who is hidden is to stand in no list. */
    private List<ClientId> present() {
        return book.branches().stream().flatMap(branch -> branch.members(0).stream())
                .filter(member -> !member.clientId().value().equals(member.connectionId().value())
                        && member.rights().filter(Rights::hidden).isEmpty())
                .sorted(Comparator.comparing(member -> !member.role().sends())).map(MemberFacts::clientId).toList();
    }

    /** The same news, for a branch that may let nobody in before it knows what was decided. */
    HubNews stamped(HubNews news) {
        return news instanceof HubNews.SessionOpen open
                ? new HubNews.SessionOpen(open.life(), open.session(), open.terms(), revision())
                : news;
    }

    void heard(NodeRef node, BranchNews.Moderation news) {
        heard(node, news.life(), news.moderated().revision(), news.moderated().text());
    }
}
