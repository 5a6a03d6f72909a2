package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.NodeTransport;
import starling.media.members.MemberPort;
import starling.media.port.Timers;

/** Sends questions to one other node or to all. Thread safe. */
public final class MemberCalls {
    private final NodeTransport transport;
    private final Timers timers;
    private final ClusterView view;
    final Duration limit;
    final ActorRef<MembersActor.Command> answering;

    /** Also starts the actor by which this node answers. */
    public MemberCalls(ClusterContext cluster, MemberPort here) {
        this.transport = cluster.transport();
        this.timers = cluster.clocks().timers();
        this.view = cluster.view();
        this.limit = transport.config().getDuration("starling.member-call-limit");
        this.answering = transport.start(MembersActor.create(here), MembersActor.PATH, Props.empty());
    }

    boolean isRemoving() {
        return view.isRemoving();
    }

    /** One node's answer; empty: it has none. */
    public record Answer<T>(MemberNode node, Optional<T> value) {}

    /** The other members of the cluster. */
    public List<MemberNode> others() {
        return view.table().nodes().stream().filter(node -> node.serving() && !node.ref().equals(view.self())).toList();
    }

    /** Sends a message to every other node, except those of older releases. Delivery is not guaranteed. */
    public void sendToAll(MembersActor.Command message) {
        view.table().nodes().stream().filter(node -> !node.ref().equals(view.self()))
                .filter(node -> node.mayUnderstand(message.needs()))
                .forEach(node -> transport.tell(node.address(), MembersActor.PATH, message));
    }

    /** Asks every other node once; complete when all have answered or had their time. */
    public <T> CompletionStage<List<Answer<T>>> askAll(Class<T> type,
            Function<ActorRef<T>, ? extends MembersActor.Command> question) {
        return askAll(type, limit, question);
    }

    /** @param patience how long an answer may take that is not there yet */
    public <T> CompletionStage<List<Answer<T>>> askAll(Class<T> type, Duration patience,
            Function<ActorRef<T>, ? extends MembersActor.Command> question) {
        List<CompletableFuture<Answer<T>>> answers = new ArrayList<>();
        for (MemberNode node : others()) {
            answers.add(ask(node, MembersActor.PATH, type, patience, question)
                    .thenApply(value -> new Answer<>(node, Optional.of(value)))
                    .exceptionally(silent -> new Answer<>(node, Optional.empty())).toCompletableFuture());
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }

    /** Fails after two seconds, at once if the node is unreachable or too old for the question. */
    public <T> CompletionStage<T> ask(MemberNode node, Class<T> type,
            Function<ActorRef<T>, ? extends MembersActor.Command> question) {
        return ask(node, MembersActor.PATH, type, limit, question);
    }

    /** The same with the actor of this path there, and another time. */
    public <T> CompletionStage<T> ask(MemberNode node, String actor, Class<T> type, Duration patience,
            Function<ActorRef<T>, ? extends ClusterMessage> question) {
        if (!node.reachable()) {
            return CompletableFuture.failedFuture(new IllegalStateException(node.name() + " cannot be reached"));
        }
        try {
            // The timeout of an ask never fires if this life of the clustered half ends first.
            return timers.orTimeout(
                    transport.<T>ask(node.address(), actor, to -> readable(node, question.apply(to)), patience)
                            .thenApply(type::cast)
                            .toCompletableFuture(),
                    patience.plusSeconds(1));
        } catch (IllegalStateException notSent) { // also if a migration outlasts this actor system
            return CompletableFuture.failedFuture(notSent);
        }
    }

    private ClusterMessage readable(MemberNode node, ClusterMessage message) {
        if (!view.speaks(node, message.needs())) {
            throw new IllegalStateException(node.name() + " has not reported protocol level " + message.needs());
        }
        return message;
    }
}
