package starling.cluster.members;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import starling.cluster.members.ConnectionEntity.Located;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeMode;
import starling.core.id.ConnectionId;
import starling.media.members.MemberPort;
import starling.media.move.StandbyPort;

/**
 * Routes an API call to the node of its connection. Most connections are on their origin, the node that their id names. A migrated one is found by
 * its {@link ConnectionEntity}, or by asking all nodes if the entity does not find it. A call for a connection whose takeover is pending
 * fails with {@link TakeoverPendingException}. Thread safe.
 */
final class ConnectionRouter {
    /** A node may wait 3 s for the connection's actor. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    private final MemberPort here;
    private final MemberCalls calls;

    ConnectionRouter(MemberPort here, MemberCalls calls) {
        this.here = here;
        this.calls = calls;
    }

    /**
     * The node to redirect a caller to; empty if the connection is here or nowhere. Redirects cannot loop: the node has just confirmed that it has
     * the connection, or it is the origin, which redirects only to such a node.
     */
    CompletionStage<Optional<MemberNode>> next(ConnectionId connection) {
        if (isHere(connection)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Optional<MemberNode> origin = calls.origin(connection);
        if (origin.filter(ConnectionRouter::takesRedirects).isPresent()) {
            return CompletableFuture.completedStage(origin);
        }
        // An origin that is unreachable, or cannot migrate connections, is not searched.
        Optional<MemberNode> unasked = origin.filter(node -> !acceptsMigrations(node) || !node.reachable());
        return search(connection).handle((found, silence) -> {
            if (silence != null && unasked.isEmpty()) {
                throw silence instanceof CompletionException known ? known : new CompletionException(silence);
            }
            if (silence == null && (found.isPresent() || isHere(connection))) {
                return found;
            }
            if (unasked.filter(node -> !node.reachable()).isPresent()) {
                throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                        unasked.get().name() + " has the connection and cannot be reached");
            }
            return unasked;
        });
    }

    /**
     * Asks the node that has the connection. If that is the origin, this takes one message and its answer.
     *
     * @param own the answer of this node
     */
    <A> CompletionStage<A> ask(Class<A> type, ConnectionId connection,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question, Predicate<A> missed,
            Supplier<CompletionStage<A>> own) {
        return next(connection).thenCompose(next -> next.isEmpty()
                ? own.get()
                : ask(next.get(), type, connection, question).thenCompose(answer -> missed.test(answer)
                        ? search(connection).thenCompose(found -> {
                            if (found.isPresent()) {
                                return ask(found.get(), type, connection, question);
                            }
                            return isHere(connection) ? own.get() : CompletableFuture.completedStage(answer);
                        })
                        : CompletableFuture.completedStage(answer)));
    }

    private <A> CompletionStage<A> ask(MemberNode node, Class<A> type, ConnectionId connection,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question) {
        return calls.ask(node, MembersActor.PATH, type, ANSWER_TIMEOUT, question).exceptionally(silent -> {
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    "the node of connection " + connection + " did not answer");
        });
    }

    /** Asks for data that stays on a node after the connection has left it: the first answer of any node that is not a miss. */
    <A> CompletionStage<Optional<A>> anywhere(Class<A> type, ConnectionId connection,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question, Predicate<A> missed) {
        boolean silent = calls.origin(connection).filter(node -> !node.reachable()).isPresent();
        CompletionStage<Optional<A>> begun = silent
                ? CompletableFuture.completedStage(Optional.empty())
                : askOrigin(type, connection, question);
        return begun.thenCompose(answer -> answer.filter(missed.negate()).isPresent()
                ? CompletableFuture.completedStage(answer)
                : first(type, question, missed).thenApply(found -> found.flatMap(MemberCalls.Answer::value)));
    }

    /** Asks only the origin; empty if that is this node or is not in the cluster. */
    <A> CompletionStage<Optional<A>> askOrigin(Class<A> type, ConnectionId connection,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question) {
        return calls.origin(connection).map(node -> ask(node, type, connection, question).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
    }

    /**
     * The first answer that is not a miss, from the other nodes that accept migrations.
     *
     * @return empty if all missed; fails if a node that connections have migrated to is silent
     */
    private <A> CompletionStage<Optional<MemberCalls.Answer<A>>> first(Class<A> type,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question, Predicate<A> missed) {
        CompletableFuture<Optional<MemberCalls.Answer<A>>> first = new CompletableFuture<>();
        Set<String> silent = new ConcurrentSkipListSet<>();
        CompletableFuture<?>[] answers = hosts().stream()
                .map(node -> calls.ask(node, type, question).handle((answer, failure) -> {
                    if (failure != null) {
                        return mayHaveMigrated(node) && silent.add(node.name().value());
                    }
                    return !missed.test(answer)
                            && first.complete(Optional.of(new MemberCalls.Answer<>(node, Optional.of(answer))));
                }).toCompletableFuture()).toArray(CompletableFuture[]::new);
        return first.applyToEither(CompletableFuture.allOf(answers).thenApply(all -> {
            if (!first.isDone() && !silent.isEmpty()) {
                throw new ClusterException(ClusterError.NODE_UNREACHABLE, silent + " did not answer");
            }
            return first.getNow(Optional.empty());
        }), Function.identity());
    }

    /** Asks the entity, which finds nothing while any node is silent, then all nodes twice: a connection that migrates meanwhile can be missed by one node before it arrives and by the other after it has left. */
    private CompletionStage<Optional<MemberNode>> search(ConnectionId connection) {
        if (hosts().isEmpty()) {
            return orAskStandbys(Optional.empty(), connection);
        }
        return calls.directory().locate(connection)
                .exceptionally(unavailable -> Located.NOWHERE)
                .thenCompose(located -> orAskAllNodes(hostOf(located, connection), connection))
                .thenCompose(found -> hosts().size() < 2
                        ? CompletableFuture.completedStage(found)
                        : orAskAllNodes(found, connection))
                .thenCompose(found -> orAskStandbys(found, connection));
    }

    private Optional<MemberNode> hostOf(Located located, ConnectionId connection) {
        if (located.pending()) {
            throw new TakeoverPendingException(connection);
        }
        return located.location().flatMap(found -> hosts().stream()
                .filter(node -> node.reachable() && node.name().value().equals(found.node())).findFirst());
    }

    private CompletionStage<Optional<MemberNode>> orAskStandbys(Optional<MemberNode> found, ConnectionId connection) {
        return found.isPresent() || isHere(connection) || here.service(StandbyPort.class).isEmpty()
                ? CompletableFuture.completedStage(found)
                : calls.directory().locateTakeover(connection).thenApply(located -> hostOf(located, connection));
    }

    private CompletionStage<Optional<MemberNode>> orAskAllNodes(Optional<MemberNode> found, ConnectionId connection) {
        return found.isPresent() || isHere(connection)
                ? CompletableFuture.completedStage(found)
                : askAllNodes(connection);
    }

    private CompletionStage<Optional<MemberNode>> askAllNodes(ConnectionId connection) {
        return first(MembersActor.Reached.class, to -> new MembersActor.Locate(connection, to),
                answer -> !answer.found()).thenApply(found -> {
                    found.ifPresent(any -> calls.directory().exists(connection));
                    return found.map(MemberCalls.Answer::node);
                });
    }

    private boolean isHere(ConnectionId connection) {
        return here.channelOf(connection).isPresent();
    }

    private List<MemberNode> hosts() {
        return calls.others().stream().filter(ConnectionRouter::acceptsMigrations).toList();
    }

    private static boolean acceptsMigrations(MemberNode node) {
        return node.facts().map(NodeFacts::sharing).filter(sharing -> sharing.moves() && sharing.rule().spreads())
                .isPresent();
    }

    /** This is reported with a delay, so the other nodes are asked too, but their silence is not an error. */
    private static boolean mayHaveMigrated(MemberNode node) {
        return node.facts().filter(facts -> facts.sharing().hosts()).isPresent();
    }

    /** Whether the origin can find a migrated connection itself, and has not been drained in order to be stopped. */
    private static boolean takesRedirects(MemberNode origin) {
        return origin.reachable() && origin.facts().filter(facts -> facts.sharing().moves()
                && (facts.mode() != NodeMode.BLOCK_NEW_CONNECTION || facts.places().connections() > 0)).isPresent();
    }
}
