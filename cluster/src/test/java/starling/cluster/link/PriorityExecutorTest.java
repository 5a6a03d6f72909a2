package starling.cluster.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriorityExecutorTest {
    @ParameterizedTest
    @CsvSource({"1, 4", "8, 4", "12, 6", "64, 32"})
    void shouldAllowSignalingHalfOfManyCores(int cores, int threads) {
        Config pool = ConfigFactory.parseResources("starling-node.conf")
                .getConfig("akka.actor.default-dispatcher.fork-join-executor");

        assertEquals(threads, PriorityExecutor.scaled(pool, cores).getInt("parallelism-max"));
    }
}
