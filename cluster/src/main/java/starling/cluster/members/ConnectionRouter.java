package starling.cluster.members;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ConnectionId;

/** Sends a question about one connection to the node that the {@link Locator} names. Thread safe. */
@NullMarked
record ConnectionRouter(Locator locator, ConnectionId connection) {

    /** A node may wait 3 s for the connection's actor. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    /**
     * If the connection is on its origin, this takes one message and its answer.
     *
     * @param missed whether an answer is that of a node without the connection
     * @param own the answer of this node
     */
    <A> CompletionStage<A> ask(Class<A> type, Function<ActorRef<A>, ? extends MembersActor.Question<A>> question,
            Predicate<A> missed, Supplier<CompletionStage<A>> own) {
        Function<A, CompletionStage<A>> askAgain = miss -> locator.locate(connection)
                .thenCompose(found -> found.map(node -> ask(node, type, question)).orElseGet(
                        () -> locator.isHere(connection) ? own.get() : CompletableFuture.completedStage(miss)));
        return locator.next(connection).thenCompose(next -> next.map(node -> ask(node, type, question).thenCompose(
                answer -> missed.test(answer) ? askAgain.apply(answer) : CompletableFuture.completedStage(answer)))
                .orElseGet(own));
    }

    /** For data that stays on a node after the connection has left it: the first answer of any node that is no miss. */
    <A> CompletionStage<Optional<A>> anywhere(Class<A> type,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question, Predicate<A> missed) {
        CompletionStage<Optional<A>> origin = locator.origin(connection).filter(MemberNode::reachable).isPresent()
                ? askOrigin(type, question)
                : CompletableFuture.completedStage(Optional.empty());
        return origin.thenCompose(answer -> answer.filter(missed.negate()).isPresent()
                ? origin
                : Locator.askAll(locator.calls().others(), node -> locator.calls().ask(node, type, question),
                        missed.negate(), Locator::mayHost)
                        .thenApply(all -> all.stream().filter(missed.negate()).findAny()));
    }

    /** Empty if the origin is this node, or no member. */
    <A> CompletionStage<Optional<A>> askOrigin(Class<A> type,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question) {
        return locator.origin(connection).map(node -> ask(node, type, question).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
    }

    private <A> CompletionStage<A> ask(MemberNode node, Class<A> type,
            Function<ActorRef<A>, ? extends MembersActor.Question<A>> question) {
        return locator.calls().ask(node, MembersActor.PATH, type, ANSWER_TIMEOUT, question).exceptionally(silent -> {
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    "the node of connection " + connection + " did not answer");
        });
    }
}
