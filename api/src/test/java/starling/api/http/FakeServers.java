package starling.api.http;

import static starling.partition.FreePorts.freePort;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import starling.api.FakeNode;
import starling.api.log.LogCounts;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.core.conf.SettingsReader;

/** Both HTTP ports on loopback, in front of a node made for tests. */
final class FakeServers implements AutoCloseable {
    final FakeNode node;
    final int signalingPort = freePort();
    final int apiPort = freePort();
    private final ActorTestKit kit;
    private final HttpServers servers;

    /** @param settings what the configuration has besides ports and address */
    FakeServers(String settings) throws Exception {
        this(settings, node -> {});
    }

    /** @param prepared what the servers find when they start */
    FakeServers(String settings, Consumer<FakeNode> prepared) throws Exception {
        kit = ActorTestKit.create(ConfigFactory
                .parseString("akka.loglevel = WARNING\nakka.http.server.stream-cancellation-delay = 0 ms")
                .withFallback(ConfigFactory.load()));
        node = new FakeNode(kit.system());
        prepared.accept(node);
        servers = HttpServers.bind(node,
                SettingsReader.read("listen_address = 127.0.0.1\nsignaling_port = " + signalingPort + "\napi_port = "
                        + apiPort + "\n" + settings, "2026.1.0").settings(),
                "2026.1.0", new WebhookCounters(), () -> LogCounts.NONE, List::of, () -> UploadCounts.NONE, Map::of,
                () -> null,
                List::of)
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws Exception {
        servers.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        kit.shutdownTestKit();
    }
}
