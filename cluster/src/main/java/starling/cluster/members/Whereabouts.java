package starling.cluster.members;

import akka.actor.typed.ActorRef;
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
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeMode;
import starling.core.id.ConnectionId;
import starling.media.members.MemberPort;

/**
 * Finds the node that a connection is on. Most are where they began, which their id says; one that has moved is looked for on all nodes that
 * can have it. Nothing is remembered, so nothing is lost with a node. Thread safe.
 */
final class Whereabouts {
    private final MemberPort here;
    private final MemberCalls calls;

    Whereabouts(MemberPort here, MemberCalls calls) {
        this.here = here;
        this.calls = calls;
    }

    /**
     * The other node that a caller is sent to; empty: the connection is here, or nowhere. Nobody is sent in a circle: that is a node that
     * has just said that it has the connection, or the one where it began, which sends on only to such a one.
     */
    CompletionStage<Optional<MemberNode>> next(ConnectionId connection) {
        if (isHere(connection)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Optional<MemberNode> origin = calls.origin(connection);
        if (origin.filter(Whereabouts::isFirstChoice).isPresent()) {
            return CompletableFuture.completedStage(origin);
        }
        // An older node cannot be asked whether it has it, nor can one that is out of reach.
        Optional<MemberNode> unasked = origin.filter(node -> !takesMoved(node) || !node.reachable());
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
     * Asks the node that has the connection. Where that is the one where it began, this takes one message and its answer.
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
        return calls.ask(node, type, connection, question).exceptionally(silent -> {
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    "the node of connection " + connection + " did not answer");
        });
    }

    /** For what stays on a node that the connection has left: the first answer that is no miss, whoever has the connection now. */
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

    /** Asks the node where a connection began, and nobody else; empty: that is this one, or none of the cluster. */
    <A> CompletionStage<Optional<A>> askOrigin(Class<A> type, ConnectionId connection,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question) {
        return calls.origin(connection).map(node -> ask(node, type, connection, question).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
    }

    /**
     * The first answer that is no miss, of the other nodes that may have a connection that has moved, or may have had it.
     *
     * @return empty: all have missed; fails if one is silent then that connections have moved to
     */
    private <A> CompletionStage<Optional<MemberCalls.Answer<A>>> first(Class<A> type,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question, Predicate<A> missed) {
        CompletableFuture<Optional<MemberCalls.Answer<A>>> first = new CompletableFuture<>();
        Set<String> silent = new ConcurrentSkipListSet<>();
        CompletableFuture<?>[] answers = hosts().stream()
                .map(node -> calls.ask(node, type, question).handle((answer, failure) -> {
                    if (failure != null) {
                        return mayHaveMoved(node) && silent.add(node.name().value());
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

    /** Twice, as one that moves between two others may be missed by both: by one before it comes, and by the other after it has gone. */
    private CompletionStage<Optional<MemberNode>> search(ConnectionId connection) {
        return locate(connection).thenCompose(found -> found.isPresent() || hosts().size() < 2 || isHere(connection)
                ? CompletableFuture.completedStage(found)
                : locate(connection));
    }

    private CompletionStage<Optional<MemberNode>> locate(ConnectionId connection) {
        return first(MembersActor.Reached.class, to -> new MembersActor.Locate(connection, to),
                answer -> !answer.found())
                .thenApply(found -> found.map(MemberCalls.Answer::node));
    }

    private boolean isHere(ConnectionId connection) {
        return here.channelOf(connection).isPresent();
    }

    private List<MemberNode> hosts() {
        return calls.others().stream().filter(Whereabouts::takesMoved).toList();
    }

    private static boolean takesMoved(MemberNode node) {
        return node.facts().map(NodeFacts::sharing).filter(sharing -> sharing.moves() && sharing.rule().spreads())
                .isPresent();
    }

    /** The others are asked, too, as this is known some moments late; but their silence says nothing. */
    private static boolean mayHaveMoved(MemberNode node) {
        return node.facts().filter(facts -> facts.sharing().hosts()).isPresent();
    }

    /** Whether it would look further by itself, and has not been emptied in order to be stopped. */
    private static boolean isFirstChoice(MemberNode origin) {
        return origin.reachable() && origin.facts().filter(facts -> facts.sharing().moves()
                && (facts.mode() != NodeMode.BLOCK_NEW_CONNECTION || facts.places().connections() > 0)).isPresent();
    }
}
