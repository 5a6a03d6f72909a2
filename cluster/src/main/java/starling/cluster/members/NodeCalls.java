package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.node.TaggedMessage;
import starling.media.port.Threads;

/** Carries the requests of the job service to a named node, which may be this one. Their content is that service's wire format. Thread safe. */
@NullMarked
public final class NodeCalls {
    public static final String PATH = "/system/node-calls";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final String self;
    private final Supplier<Optional<MemberCalls>> cluster;
    private volatile Function<String, CompletionStage<byte[]>> handler = request -> CompletableFuture
            .failedStage(new IllegalStateException("the node is starting"));

    public record Request(String text, ActorRef<Response> replyTo) implements TaggedMessage {
        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.PROMOTION;
        }
    }

    /** @param failure empty if there is a body */
    public record Response(byte[] body, String failure) implements TaggedMessage {
        @Override
        public boolean equals(Object other) {
            return other instanceof Response that && Arrays.equals(body, that.body) && failure.equals(that.failure);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(body) + failure.hashCode();
        }

        @Override
        public ProtocolLevel needs() {
            return ProtocolLevel.PROMOTION;
        }
    }

    /** @param cluster empty while this node is no member */
    public NodeCalls(String self, Supplier<Optional<MemberCalls>> cluster) {
        this.self = self;
        this.cluster = cluster;
    }

    /** @param by must not block, and its answers must fit into a message: 200 kB at most */
    public void answer(Function<String, CompletionStage<byte[]>> by) {
        handler = by;
    }

    /** The actor at {@link #PATH}. */
    public Behavior<Request> behavior() {
        return Behaviors.receiveMessage(request -> {
            call(self, request.text()).whenComplete((body, failure) -> request.replyTo().tell(failure == null
                    ? new Response(body, "")
                    : new Response(new byte[0], Threads.unwrap(failure).toString())));
            return Behaviors.same();
        });
    }

    /** The names of all members, this node first. */
    public List<String> nodes() {
        return Stream.concat(Stream.of(self), cluster.get().stream().flatMap(calls -> calls.others().stream())
                .map(node -> node.name().value())).toList();
    }

    /** Fails if the node is absent, silent or of an older version. */
    public CompletionStage<byte[]> call(String name, String request) {
        if (name.equals(self)) {
            return CompletableFuture.completedStage(request).thenCompose(handler);
        }
        return cluster.get()
                .flatMap(calls -> calls.others().stream().filter(node -> node.name().value().equals(name)).findAny()
                        .map(node -> calls.ask(node, PATH, Response.class, LIMIT, to -> new Request(request, to))))
                .orElseGet(() -> CompletableFuture.failedStage(new IllegalStateException(name + " is no member")))
                .thenApply(response -> {
                    if (!response.failure().isEmpty()) {
                        throw new IllegalStateException(name + ": " + response.failure());
                    }
                    return response.body();
                });
    }
}
