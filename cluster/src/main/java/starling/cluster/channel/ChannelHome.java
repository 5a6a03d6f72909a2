package starling.cluster.channel;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.NodeRef;
import starling.cluster.placement.ChannelPlacement;
import starling.cluster.placement.NodeLoad;
import starling.cluster.placement.RegionalPlacement;
import starling.core.id.SessionId;

/**
 * Where the clients of a channel gather, and in which session. The home is <em>claimed</em> when a client is sent there. It ends
 * when no branch is left and no client can be on the way any more, or with its node: then the largest branch that is left is
 * the home. Part of {@link ChannelActor}.
 */
final class ChannelHome {
    /** How long a client that was sent somewhere may take to arrive. */
    static final Duration CLAIM = Duration.ofSeconds(10);

    private final ChannelBook book;
    private final ClusterView view;
    private final LongSupplier nanoClock;
    private final RandomGenerator random;
    /** The nodes that clients may be on their way to. */
    private final Set<NodeRef> claimed = new LinkedHashSet<>();
    private @Nullable NodeRef node;
    /** Whether the home was only proposed to unauthenticated clients, whose allowed regions are not known yet. */
    private boolean proposed;
    private Optional<SessionId> session = Optional.empty();
    private long claimEndNanos;
    /** Whether members of this session have gone from node to node. */
    private boolean moves;

    /** Somebody may be on the way to a home that an earlier bookkeeping has chosen. */
    ChannelHome(ChannelBook book, ClusterView view, LongSupplier nanoClock, RandomGenerator random) {
        this.random = random;
        this.book = book;
        this.view = view;
        this.nanoClock = nanoClock;
        this.claimEndNanos = nanoClock.getAsLong() + CLAIM.toNanos();
    }

    /** The channel's session, if it has one. */
    Optional<SessionId> session() {
        return session;
    }

    void session(Optional<SessionId> now) {
        session = now;
    }

    /** The session of a branch: its own if its node exchanges no media with others. */
    SessionId sessionOf(ChannelBook.Held held) {
        return view.relays(held.node()) ? session.orElse(held.session()) : held.session();
    }

    /** For so long clients may still be on their way; not positive: nobody is. */
    long claimNanos() {
        return claimEndNanos - nanoClock.getAsLong();
    }

    /**
     * Where a client goes; {@link #claim} is to follow if that is a node.
     *
     * @param stranger whether nobody has let the client in yet
     */
    ChannelPlacement.Choice choose(NodeRef contacted, boolean redirected, boolean gathered, boolean stranger) {
        List<NodeLoad> loads = view.loads();
        if (!stranger) { // he has a place where he is
            loads.replaceAll(load -> load.node().equals(contacted.name()) ? load.withoutOne() : load);
        }
        if (claimNanos() <= 0) {
            claimed.clear();
        }
        if (proposed && !stranger && redirected && book.isEmpty() && !view.relays(contacted)) {
            node = null;
        }
        Stream<NodeRef> occupied = book.branches().stream().filter(held -> held.connections() > 0)
                .sorted(Comparator.comparingInt(held -> -held.connections())).map(ChannelBook.Held::node);
        return RegionalPlacement.choose(loads, new ChannelPlacement.Question(contacted.name(), redirected,
                Optional.ofNullable(node).map(NodeRef::name), gathered),
                Stream.concat(occupied, claimed.stream()).map(NodeRef::name));
    }

    /**
     * A client is sent to this node. A channel that nobody is in does not go on for strangers; but while it does, they meet.
     *
     * @return the session that the client is told of
     */
    Optional<SessionId> claim(NodeRef chosen, boolean stranger) {
        proposed = stranger && (proposed || node == null);
        node = node == null ? chosen : node;
        claimed.add(chosen);
        view.placed(chosen.name());
        if (stranger && book.isEmpty()) {
            return Optional.empty();
        }
        claimEndNanos = nanoClock.getAsLong() + CLAIM.toNanos();
        if (view.relays(chosen) && session.isEmpty()) {
            session = Optional.of(SessionId.random(random));
        }
        return session;
    }

    /**
     * A branch is known as it is.
     *
     * @param asking whether others may have more to say: the largest is the home then
     * @param opening whether a node has been asked to begin the session, whose summary may still have an earlier id
     * @return the home if the branch stays apart from it, because their nodes exchange no media
     */
    Optional<NodeRef> attached(ChannelBook.Held held, boolean asking, boolean opening) {
        if (session.isEmpty() || (book.branches().size() == 1 && !opening)) {
            session = Optional.of(held.session());
        }
        Optional<ChannelBook.Held> atHome = node == null ? Optional.empty() : book.branch(node);
        if (atHome.isEmpty() || asking && held.connections() > atHome.get().connections()) {
            node = held.node();
        }
        boolean together = held.node().equals(node) || view.relays(held.node()) && view.relays(node);
        return together ? Optional.empty() : Optional.of(node);
    }

    /**
     * A branch has told how many it has. Where members move, a home that they have all left is none any more.
     *
     * @param moved whether it has told of a move, too
     */
    void changed(boolean moved) {
        moves |= moved;
        if (moves && node != null && book.branch(node).filter(held -> held.connections() == 0).isPresent()) {
            book.largest().filter(largest -> largest.connections() > 0).ifPresent(largest -> node = largest.node());
        }
    }

    boolean hasSeenMoves() {
        return moves;
    }

    /** The branch on this node has ended. */
    void closed(NodeRef ended) {
        claimEndNanos = Math.max(claimEndNanos, nanoClock.getAsLong());
        if (book.isEmpty()) {
            session = Optional.empty();
            moves = false;
        }
        if (ended.equals(node)) {
            book.largest().ifPresent(largest -> node = largest.node());
        }
    }

    /** Nodes may be gone, and their branches are out of the book. */
    void removeGone() {
        claimed.removeIf(each -> view.table().byRef(each).isEmpty());
        if (node != null && view.table().byRef(node).isEmpty()) {
            node = book.largest().map(ChannelBook.Held::node).orElse(null);
            session = book.isEmpty() ? Optional.empty() : session;
        }
    }
}
