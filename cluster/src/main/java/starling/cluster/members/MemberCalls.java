package starling.cluster.members;

import akka.actor.ActorSelection;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.ClusterMessage;
import starling.core.id.ConnectionId;
import starling.media.members.MemberPort;

/** Sends questions to one other node or to all. Thread safe. */
public final class MemberCalls {
    private final ActorSystem<?> system;
    private final ClusterView view;
    private final Duration limit;
    private final ConnectionDirectory directory;

    private MemberCalls(ActorSystem<?> system, ClusterView view, MemberPort here) {
        this.system = system;
        this.view = view;
        this.limit = system.settings().config().getDuration("starling.member-call-limit");
        this.directory = new ConnectionDirectory(system, view, (node, connection) -> epoch(here, node, connection),
                system.systemActorOf(MembersActor.create(here), MembersActor.NAME, Props.empty()), limit.dividedBy(2),
                here::hasTakeoverBacklog);
    }

    /**
     * Begins the same way for the other nodes to the members here.
     *
     * @param view of the same life of the clustered half as the system
     */
    public static MemberCalls start(ActorSystem<?> system, ClusterView view, MemberPort here) {
        return new MemberCalls(system, view, here);
    }

    public ConnectionDirectory directory() {
        return directory;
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
                .filter(node -> node.facts().isEmpty() || node.knowsPendingTakeovers())
                .forEach(node -> select(node, MembersActor.NAME).tell(message, akka.actor.ActorRef.noSender()));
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
            answers.add(ask(node, MembersActor.NAME, type, patience, question)
                    .thenApply(value -> new Answer<>(node, Optional.of(value)))
                    .exceptionally(silent -> new Answer<>(node, Optional.empty())).toCompletableFuture());
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }

    /** Fails after two seconds, at once if the node is known to be out of reach. */
    public <T> CompletionStage<T> ask(MemberNode node, Class<T> type,
            Function<ActorRef<T>, ? extends MembersActor.Command> question) {
        return ask(node, MembersActor.NAME, type, limit, question);
    }

    /** The same with the actor of this name there, and another time. */
    public <T> CompletionStage<T> ask(MemberNode node, String actor, Class<T> type, Duration patience,
            Function<ActorRef<T>, ? extends ClusterMessage> question) {
        if (!node.reachable()) {
            return CompletableFuture.failedFuture(new IllegalStateException(node.name() + " cannot be reached"));
        }
        ActorSelection there = select(node, actor);
        try {
            // The timeout of an ask never fires if this life of the clustered half ends first.
            return Patterns.askWithReplyTo(there, replyTo -> question.apply(Adapter.toTyped(replyTo)), patience)
                    .thenApply(type::cast).toCompletableFuture()
                    .orTimeout(patience.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS);
        } catch (IllegalStateException ended) { // a move may outlast this life of the clustered half
            return CompletableFuture.failedFuture(ended);
        }
    }

    private ActorSelection select(MemberNode node, String actor) {
        return Adapter.toClassic(system).actorSelection(node.address() + "/system/" + actor);
    }

    private CompletionStage<MembersActor.Epoch> epoch(MemberPort here, MemberNode node, ConnectionId connection) {
        return node.ref().equals(view.self())
                ? CompletableFuture.completedStage(MembersActor.Epoch.of(here, connection))
                : ask(node, MembersActor.Epoch.class, to -> new MembersActor.AskEpoch(connection, to));
    }

    /** The node where a connection began; empty: that is this one, or none of the cluster. */
    Optional<MemberNode> origin(ConnectionId connection) {
        return view.table().byKey(connection.nodeKey()).filter(node -> !node.ref().equals(view.self()));
    }
}
