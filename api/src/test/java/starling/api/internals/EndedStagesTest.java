package starling.api.internals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class EndedStagesTest {
    private static ActorTestKit kit;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create();
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    /** Passes on; with the last element but one it lets go of who has ended, and counts who has not. */
    private static final class Witness extends GraphStage<FlowShape<String, String>> {
        private final Inlet<String> in = Inlet.create("in");
        private final Outlet<String> out = Outlet.create("out");
        private long before;
        private long after;

        @Override
        public FlowShape<String, String> shape() {
            return FlowShape.of(in, out);
        }

        private static long mapping(GraphStageLogic caller) {
            return Arrays.stream(caller.interpreter().logics())
                    .filter(stage -> stage.getClass().getName().contains("fusing.Map")).count();
        }

        @Override
        public GraphStageLogic createLogic(Attributes attributes) {
            return new GraphStageLogic(shape()) {
                {
                    setHandler(in, new AbstractInHandler() {
                        @Override
                        public void onPush() {
                            String element = grab(in);
                            if (element.equals("c")) {
                                letGo();
                            }
                            push(out, element);
                        }
                    });
                    setHandler(out, new AbstractOutHandler() {
                        @Override
                        public void onPull() {
                            pull(in);
                        }
                    });
                }

                private void letGo() {
                    before = mapping(this);
                    EndedStages.forget(this);
                    after = mapping(this);
                }
            };
        }
    }

    @Test
    void shouldLetGoOfWhoHasEndedAndOfNobodyElse() throws Exception {
        Witness witness = new Witness();
        Source<String, ?> ends = Source.from(List.of("A", "B")).map(String::toLowerCase);

        List<String> got = ends.concat(Source.from(List.of("c", "d"))).via(witness)
                .via(Flow.of(String.class).map(String::toUpperCase)).runWith(Sink.seq(), kit.system())
                .toCompletableFuture().get(60, TimeUnit.SECONDS);

        assertEquals(List.of("A", "B", "C", "D"), got);
        assertEquals(List.of(2L, 1L), List.of(witness.before, witness.after));
    }
}
