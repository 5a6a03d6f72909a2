package starling.cluster.members;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import starling.cluster.members.ConnectionEntity.Located;
import starling.cluster.members.ConnectionEntity.Location;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeMode;
import starling.cluster.node.ProtocolLevel;
import starling.core.id.ConnectionId;
import starling.media.members.MemberPort;

/**
 * Finds the node of a connection (ADR 60). Most are on their origin, the node that their id names. For the others it asks the {@link ConnectionEntity}, and
 * all nodes only if that has no answer. A lookup fails with a {@link TakeoverPendingException} if a standby may still continue the connection, and with a
 * {@link ClusterException} if a node that may have it is silent. Thread safe.
 */
@NullMarked
public final class Locator {

    private final ClusterView view;
    private final MemberCalls calls;
    private final MemberPort here;
    private final ConnectionDirectory directory;

    /** Also starts this node's region of entities. */
    public Locator(ClusterContext cluster, MemberCalls calls, MemberPort here) {
        this.view = cluster.view();
        this.calls = calls;
        this.here = here;
        this.directory = new ConnectionDirectory(cluster.transport(), view, this::confirm,
                calls.answering,
                calls.limit.dividedBy(2), here::hasTakeoverBacklog);
    }

    public ConnectionDirectory directory() {
        return directory;
    }

    MemberCalls calls() {
        return calls;
    }

    /**
     * The node to pass a call on to; empty if the connection is here or nowhere. Redirects cannot loop: that node has just confirmed that it has the
     * connection, or it is the origin, which redirects only to such a node.
     */
    CompletionStage<Optional<MemberNode>> next(ConnectionId connection) {
        Optional<MemberNode> origin = origin(connection);
        if (isHere(connection)) {
            return CompletableFuture.completedStage(Optional.empty());
        } else if (origin.filter(this::takesRedirects).isPresent()) {
            return CompletableFuture.completedStage(origin);
        } else if (origin.filter(node -> !node.reachable() || !acceptsMigrations(node)).isEmpty()) {
            return locate(connection);
        }
        // Unless another node has it, it is on an origin that cannot be searched.
        return locate(connection).exceptionally(unknown -> Optional.empty()).thenApply(found -> {
            if (found.isPresent() || isHere(connection)) {
                return found;
            }
            return Optional.of(origin.filter(MemberNode::reachable).orElseThrow(() -> new ClusterException(
                    ClusterError.NODE_UNREACHABLE, origin.get().name() + " has the connection and cannot be reached")));
        });
    }

    /** The node where a connection began; empty if that is this one, or no member. */
    Optional<MemberNode> origin(ConnectionId connection) {
        return view.table().byKey(connection.nodeKey()).filter(node -> !node.ref().equals(view.self()));
    }

    /** The other node that has the connection now; empty if it is here or nowhere. */
    CompletionStage<Optional<MemberNode>> locate(ConnectionId connection) {
        boolean standbys = here.standbys().isPresent();
        if (!standbys && calls.others().stream().noneMatch(this::acceptsMigrations)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        boolean removing = view.isRemoving();
        return directory.locate(connection).exceptionally(unavailable -> Located.NOWHERE)
                .thenCompose(
                        answer -> answer.gone() || answer.pending() || nodeOf(answer).isPresent() || isHere(connection)
                                ? CompletableFuture.completedStage(answer)
                                : search(connection, false))
                .thenApply(answer -> {
                    if (answer.location().isPresent()) {
                        directory.exists(connection);
                    } else if (!isHere(connection)
                            && (answer.pending() || (standbys && (removing || view.isRemoving())))) {
                        throw new TakeoverPendingException(connection);
                    }
                    return nodeOf(answer);
                });
    }

    /** Searches for an entity; see {@link ConnectionEntity.Search}. */
    private CompletionStage<Located> confirm(ConnectionId connection, Optional<Location> expected) {
        CompletionStage<Located> confirmed = expected.flatMap(known -> view.table().byName(known.node()))
                .map(node -> ask(node, connection)).orElseGet(() -> CompletableFuture.completedStage(Located.NOWHERE));
        return confirmed.thenCompose(answer -> answer.location().isPresent() ? confirmed : search(connection, true));
    }

    /** Asks twice, because a migrating connection can be missed by one node before it arrives, and by the other after it has left. */
    private CompletionStage<Located> search(ConnectionId connection, boolean everyNode) {
        return broadcast(connection, everyNode)
                .thenCompose(first -> first.equals(Located.NOWHERE)
                        ? broadcast(connection, everyNode)
                        : CompletableFuture.completedStage(first))
                .thenApply(answer -> answer.equals(Located.NOWHERE) ? Located.GONE : answer);
    }

    /** @param everyNode whether the highest epoch is needed. Otherwise the first node that has the connection will do, and only possible hosts must answer */
    private CompletionStage<Located> broadcast(ConnectionId connection, boolean everyNode) {
        view.local().countLookupBroadcast();
        return askAll(view.table().nodes().stream().filter(MemberNode::serving).toList(), node -> ask(node, connection),
                answer -> !everyNode && answer.location().isPresent(), node -> everyNode || mayHost(node))
                .thenApply(answers -> answers.stream().reduce(Located.NOWHERE, Located::merge));
    }

    /** Completes with the first answer that is enough, or else with all. Fails if a required node is silent. */
    static <A> CompletionStage<List<A>> askAll(List<MemberNode> nodes, Function<MemberNode, CompletionStage<A>> ask,
            Predicate<A> enough, Predicate<MemberNode> required) {
        CompletableFuture<List<A>> result = new CompletableFuture<>();
        Queue<A> answers = new ConcurrentLinkedQueue<>();
        Set<String> silent = new ConcurrentSkipListSet<>();
        var unused = CompletableFuture
                .allOf(nodes.stream().map(node -> ask.apply(node).whenComplete((answer, failure) -> {
                    if (failure == null && answers.add(answer) && enough.test(answer)) {
                        result.complete(List.of(answer));
                    } else if (failure != null && required.test(node)) {
                        silent.add(node.name().value());
                    }
                }).toCompletableFuture()).toArray(CompletableFuture[]::new)).handle((all, failure) -> silent.isEmpty()
                        ? result.complete(List.copyOf(answers))
                        : result.completeExceptionally(
                                new ClusterException(ClusterError.NODE_UNREACHABLE, silent + " did not answer")));
        return result;
    }

    /** A node reports that with a delay, so the others are asked too, but their silence is no error. */
    static boolean mayHost(MemberNode node) {
        return node.facts().filter(facts -> facts.sharing().hosts()).isPresent();
    }

    private CompletionStage<Located> ask(MemberNode node, ConnectionId connection) {
        CompletionStage<MembersActor.Epoch> answer;
        if (node.ref().equals(view.self())) {
            answer = CompletableFuture.completedStage(MembersActor.Epoch.readAndExpedite(here, connection));
        } else if (view.speaks(node, ProtocolLevel.EPOCHS)) {
            answer = calls.ask(node, MembersActor.Epoch.class, to -> new MembersActor.AskEpoch(connection, to));
        } else {
            answer = calls.ask(node, MembersActor.Reached.class, to -> new MembersActor.Locate(connection, to))
                    .thenApply(old -> new MembersActor.Epoch(Optional.of(0).filter(any -> old.found()), false));
        }
        return answer.thenApply(there -> new Located(
                there.epoch().map(epoch -> new Location(node.name().value(), epoch)), there.pending(), false));
    }

    private Optional<MemberNode> nodeOf(Located answer) {
        return answer.location().flatMap(found -> view.table().byName(found.node()))
                .filter(node -> node.serving() && node.reachable() && !node.ref().equals(view.self()));
    }

    boolean isHere(ConnectionId connection) {
        return here.channelOf(connection).isPresent();
    }

    private boolean acceptsMigrations(MemberNode node) {
        return node.facts()
                .filter(facts -> facts.protocol().includes(ProtocolLevel.MIGRATION) && facts.sharing().rule().spreads())
                .isPresent();
    }

    /** Whether the origin can find a migrated connection itself, and has not been drained in order to be stopped. */
    private boolean takesRedirects(MemberNode origin) {
        return origin.reachable() && origin.facts().filter(facts -> facts.protocol().includes(ProtocolLevel.MIGRATION)
                && (facts.mode() != NodeMode.BLOCK_NEW_CONNECTION || facts.places().connections() > 0)).isPresent();
    }
}
