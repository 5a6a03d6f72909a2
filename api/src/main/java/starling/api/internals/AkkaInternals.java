package starling.api.internals;

import akka.NotUsed;
import akka.actor.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.http.impl.engine.server.UpgradeToOtherProtocolResponseHeader;
import akka.http.javadsl.model.HttpHeader;
import akka.io.Inet;
import akka.stream.FlowShape;
import akka.stream.javadsl.Flow;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** The three operations for which the ports need Akka's internals (ADR 30). Only this package uses those. */
@NullMarked
public interface AkkaInternals {
    static CompletionStage<AkkaInternals> start(ActorSystem<?> system, Iterable<Inet.SocketOption> options) {
        return SocketStreams.start(system, options).thenApply(streams -> streams::adopt);
    }

    /**
     * Passes an accepted socket to Akka, and completes when the signaling threads have reached it. Any thread may call.
     *
     * @param handler gets the socket's bytes and its actor, and must run that flow at once
     */
    CompletionStage<Void> adopt(SocketChannel socket,
            BiConsumer<Flow<ByteString, ByteString, NotUsed>, ActorRef> handler);

    /** In a 101 response, this header gives the connection's bytes to the stage. */
    static HttpHeader upgradeTo(GraphStage<FlowShape<ByteString, ByteString>> stage) {
        return new UpgradeToOtherProtocolResponseHeader(
                Flow.fromGraph(stage).<Object>mapMaterializedValue(unused -> unused).asScala());
    }

    /** Frees the HTTP stages of an upgraded connection. Call it from a stage of that connection. */
    static void forgetEndedStages(GraphStageLogic caller) {
        EndedStages.forget(caller);
    }
}
