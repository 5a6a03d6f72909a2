package starling.api.internals;

import akka.stream.ClosedShape;
import akka.stream.impl.fusing.GraphInterpreter;
import akka.stream.stage.GraphStageLogic;

/**
 * After the upgrade to a WebSocket the stages that read and wrote HTTP have ended, but Akka's interpreter keeps them for as long as the
 * connection lives: 13 KB for each client. The only class that touches the interpreter, which asks its lists for nothing but what is
 * still to be ended, and for pictures of itself.
 */
final class EndedStages {
    private static final int CLOSED = GraphInterpreter.InClosed() | GraphInterpreter.OutClosed();

    private EndedStages() {}

    /** Stands where one was. */
    private static final class Ended extends GraphStageLogic {
        Ended(GraphStageLogic former) {
            super(ClosedShape.getInstance());
            stageId_$eq(former.stageId());
        }
    }

    /** To be called by a stage of the connection, on its thread. */
    static void forget(GraphStageLogic caller) {
        GraphInterpreter interpreter = caller.interpreter();
        GraphStageLogic[] stages = interpreter.logics();
        GraphStageLogic ended = null;
        for (int i = 0; i < stages.length; i++) {
            if (interpreter.isStageCompleted(stages[i])) {
                ended = ended == null ? new Ended(stages[i]) : ended;
                stages[i] = ended;
            }
        }
        GraphInterpreter.Connection[] connections = interpreter.connections();
        for (int i = 0; i < connections.length; i++) {
            if (connections[i] != null && (connections[i].portState() & CLOSED) == CLOSED) {
                forget(connections[i]);
                connections[i] = null;
            }
        }
    }

    /** A stage that lives on may still ask whether it is closed. */
    private static void forget(GraphInterpreter.Connection closed) {
        closed.inOwner_$eq(null);
        closed.outOwner_$eq(null);
        closed.inHandler_$eq(null);
        closed.outHandler_$eq(null);
    }
}
