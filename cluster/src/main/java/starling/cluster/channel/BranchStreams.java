package starling.cluster.channel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import starling.cluster.membership.NodeRef;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.member.MemberPages;
import starling.media.channel.Arrived;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.channel.PendingTakeovers;

/**
 * What a channel's bookkeeping sends to each branch about the others, numbered so that a lost message is noticed. Branches whose
 * nodes do not exchange media are not told of each other.
 */
final class BranchStreams {

    private final class Stream {
        private final long id = random.nextLong();
        private long next;
        /** Of the others, as the branch was told; null: it was told of some only. */
        private @Nullable Audience audience;
    }

    /** Somebody of a node's audience came or went. */
    record Passed(NodeRef node, Audience.Passage passage) {}

    private final ChannelBook book;
    private final BiConsumer<NodeRef, HubNews> send;
    private final Predicate<NodeRef> relays;
    private final RandomGenerator random;
    private final Map<NodeRef, Stream> streams = new HashMap<>();
    private boolean complete;

    /** @param relays whether a node exchanges media with others */
    BranchStreams(ChannelBook book, BiConsumer<NodeRef, HubNews> send, Predicate<NodeRef> relays,
            RandomGenerator random) {
        this.random = random;
        this.book = book;
        this.send = send;
        this.relays = relays;
    }

    /**
     * Begins a branch's stream anew.
     *
     * @param pending nodes that have not said yet whether they have a branch
     * @param told whether another branch tells of the session
     */
    void attach(ChannelBook.Held branch, SessionId session, Set<String> pending, boolean told,
            long nowNanos) {
        Stream stream = new Stream();
        streams.put(branch.node(), stream);
        List<ChannelBook.Held> others = book.branches().stream()
                .filter(held -> areTogether(held.node(), branch.node())).toList();
        Audience audience = audienceBesides(branch.node(), book.audience(relays));
        stream.audience = pending.isEmpty() ? audience : null;
        send.accept(branch.node(), new HubNews.Attached(stream.id, branch.life(), session,
                others.stream().map(held -> life(held.node())).toList(), pending, told, Optional.of(audience)));
        stream.next = 1;
        others.forEach(held -> list(branch.node(), stream, held.node(), held.members(nowNanos)));
    }

    /** Tells the others all of a branch. */
    void listing(ChannelBook.Held branch, long nowNanos) {
        List<MemberFacts> members = branch.members(nowNanos);
        others(branch.node(), (node, stream) -> list(node, stream, branch.node(), members));
    }

    /** Tells the others that a branch is no more. */
    void empty(NodeRef branch) {
        others(branch, (node, stream) -> list(node, stream, branch, List.of()));
    }

    /** That one of the audience has moved is told only where he was. */
    void change(NodeRef branch, BranchNews.Change change) {
        Audience all = book.audience(relays);
        boolean listed = !change.joined().isEmpty() || !change.left().isEmpty();
        others(branch, (node, stream) -> {
            List<Arrived> arrived = change.arrived().stream().filter(each -> each.from().equals(node.name())).toList();
            if (listed || !arrived.isEmpty()) {
                send.accept(node, new HubNews.Change(stream.id, stream.next++, life(branch), change.joined(),
                        change.left(), audienceNews(node, stream, all), arrived));
            }
        });
    }

    /** Whether all branches are known, and so the size of the audience. */
    void complete(boolean known) {
        complete = known;
    }

    /** Tells each branch how large the audience of the others is, if it was told otherwise before, and who of it came or went last. */
    void audience(Optional<Passed> latest) {
        Audience all = book.audience(relays);
        long hash = book.hash(relays);
        streams.forEach((node, stream) -> audienceNews(node, stream, all).ifPresent(audience -> {
            Optional<Audience.Passage> passage = latest.filter(passed -> areTogether(passed.node(), node))
                    .map(Passed::passage);
            send.accept(node, new HubNews.Checked(stream.id, stream.next++,
                    relays.test(node) ? hash - book.branch(node).map(ChannelBook.Held::hash).orElse(0L) : 0,
                    Optional.of(audience.withLatest(passage))));
        }));
    }

    /** Empty: the branch has been told. */
    private Optional<Audience> audienceNews(NodeRef to, Stream stream, Audience all) {
        Audience others = audienceBesides(to, all);
        if (!complete || others.equals(stream.audience)) {
            return Optional.empty();
        }
        stream.audience = others;
        return Optional.of(others);
    }

    private Audience audienceBesides(NodeRef node, Audience all) {
        Audience own = book.branch(node).map(ChannelBook.Held::audience).orElse(Audience.NONE);
        return relays.test(node) ? all.minus(own).withAway(own.away()) : Audience.NONE;
    }

    void metadata(NodeRef branch, ConnectionId connection, String metadata) {
        others(branch, (node, stream) -> send.accept(node,
                new HubNews.Metadata(stream.id, stream.next++, life(branch), connection, metadata)));
    }

    /** Tells a branch the hash of what it should know of the others. */
    void checked(NodeRef branch, boolean knowsTakeovers) {
        Stream stream = streams.get(branch);
        if (stream != null) {
            send.accept(branch, new HubNews.Checked(stream.id, stream.next++,
                    book.hash(node -> areTogether(node, branch)), Optional.empty(),
                    Optional.of(book.pending().toList())
                            .filter(all -> knowsTakeovers && all.size() < PendingTakeovers.MAX)));
        }
    }

    /** How many branches there are to tell. */
    int size() {
        return streams.size();
    }

    void close(NodeRef branch) {
        streams.remove(branch);
    }

    private boolean areTogether(NodeRef one, NodeRef other) {
        return !one.equals(other) && relays.test(one) && relays.test(other);
    }

    private void others(NodeRef branch, BiConsumer<NodeRef, Stream> each) {
        streams.forEach((node, stream) -> {
            if (areTogether(node, branch)) {
                each.accept(node, stream);
            }
        });
    }

    private void list(NodeRef to, Stream stream, NodeRef branch, List<MemberFacts> members) {
        List<List<MemberFacts>> pages = MemberPages.of(members);
        for (int page = 0; page < pages.size(); page++) {
            send.accept(to, new HubNews.Listing(stream.id, stream.next++, life(branch),
                    new NewsPage(page, pages.size()), pages.get(page)));
        }
    }

    private static NodeLife life(NodeRef node) {
        return new NodeLife(node.name(), node.incarnation());
    }
}
