package starling.api.internals;

import akka.http.impl.engine.server.UpgradeToOtherProtocolResponseHeader;
import akka.http.javadsl.model.HttpHeader;
import akka.stream.FlowShape;
import akka.stream.javadsl.Flow;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import org.jspecify.annotations.NullMarked;

/** The two operations for which the ports need Akka's internals (ADR 30). Only this package uses those. */
@NullMarked
public interface AkkaInternals {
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
