package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static starling.browser.MatrixClient.Signaling.DATA_CHANNEL;
import static starling.browser.MatrixClient.Signaling.WEBSOCKET;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** One long meeting of all engines on {@code scripts/demo}, which runs in the clients' network namespace. */
@Tag("trial")
@Tag("clients")
@Isolated("changes the addresses of this machine")
@ExtendWith(Stage.Extension.class)
class MeetingTest {
    private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("meeting.minutes", 10));
    private static final String NAMESPACE = "starling-phone";
    private static final String URL = "ws://127.0.0.1:5000/signaling";

    private final MatrixCall call = new MatrixCall("meeting");

    @Test
    void shouldDisconnectNobodyThroughJoinsLeavesLossOutagesAndDrains(Stage stage) throws Exception {
        assumeTrue(TestNetwork.isPossible("roaming"), "needs root, ip and iptables");
        assumeTrue(Engine.REAL.stream().allMatch(Engine::isInstalled), "needs all engines");
        assumeTrue(DemoTest.demoProcesses().isEmpty(), "a demo is running");
        TestNetwork network = stage.closeAfterTest(TestNetwork.add("roaming"));
        stage.<AutoCloseable>closeAfterTest(() -> run("scripts/demo", "--stop"));
        // The network script drops packets by port.
        run("scripts/demo", "--detach", "--set", "media_udp_port=3478");
        PageServer pages = stage.closeAfterTest(PageServer.start("10.79.0.1"));
        List<Engine.Running> engines = new ArrayList<>();
        for (Engine engine : Engine.REAL) {
            engines.add(engine.start(stage, NAMESPACE, pages, "--allow-loopback-in-peer-connection"));
        }
        List<MatrixClient> members = engines.stream()
                .map(engine -> call.join(engine.engine().name(), engine, DATA_CHANNEL, URL, MeetingTest::defaultCodec))
                .toList();
        long start = System.nanoTime();
        watch("the joins");

        for (int round = 0; System.nanoTime() - start < LENGTH.toNanos(); round++) {
            MatrixClient guest = call.join("guest", engines.get(round % engines.size()), WEBSOCKET, URL,
                    MeetingTest::defaultCodec);
            watch("the join of " + guest);
            network.tell("loss", "0.05");
            watch("the start of 5 % loss");
            network.tell("lossless");
            network.tell("outage", "4");
            watch("an outage");
            call.leave(guest);
            watch("the guest's leave");
            drain(members);
        }
    }

    private static void defaultCodec(ObjectNode connect) {
        connect.putObject("video");
    }

    private void drain(List<MatrixClient> members) throws Exception {
        String host = members.get(0).node();
        String config = ".demo/" + host.replace("127.0.0.", "node-0") + "/sora.conf";
        run("scripts/starling", "drain", "--config", config, "--move", "--deadline", "60");
        members.forEach(member -> member.awaitOtherNodeThan(host));
        watch("the drain of " + host);
        run("scripts/starling", "drain", "--config", config, "--cancel");
    }

    private void watch(String event) {
        call.watch(event);
        System.out.println("meeting at " + Instant.now() + ": all media flows after " + event);
    }

    private static void run(String... command) throws Exception {
        Path log = Directories.module().resolve("target/meeting.log");
        ProcessBuilder builder = new ProcessBuilder("ip", "netns", "exec", NAMESPACE)
                .directory(Directories.root().toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile());
        builder.command().addAll(List.of(command));
        assertEquals(0, builder.start().waitFor(), Files.readString(log));
    }
}
