package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the tutorial's Python program as it stands there. It gets a network namespace, because the SDK ignores loopback. */
@Tag("trial")
@Tag("clients")
@Isolated("changes the addresses of this machine")
@ExtendWith(Stage.Extension.class)
class TutorialSenderTest {
    private static final Pattern PROGRAM = Pattern.compile("```python\n(.+?)```", Pattern.DOTALL);

    @Test
    void shouldShowThePythonSenderOnTheCallPage(Stage stage, @TempDir Path dir) throws Exception {
        Matcher program = PROGRAM.matcher(Files.readString(Directories.root().resolve("docs/tutorial.md")));
        assertTrue(program.find() && program.group(1).lines().count() < 25, "a program of under 25 lines");
        assumeTrue(TestNetwork.isPossible("roaming") && Engine.NATIVE.isInstalled(),
                "needs root, ip, iptables and Sora's Python SDK");
        stage.closeAfterTest(TestNetwork.add("roaming"));
        Path keys = dir.resolve("keys");
        assertEquals(0, new ProcessBuilder(Directories.root().resolve("scripts/starling").toString(), "invite",
                "--new-key", "--keys", keys.toString()).start().waitFor());
        NodeProcess node = stage.node("tutorial-sender", "10.79.0.1",
                "api_loopback_address_only = false\ninvitation_keys_file = " + keys + "\n");
        String link = InvitationTest.invite(node, "lobby", "--role", "recvonly").get(2);
        String token = InvitationTest.invite(node, "lobby", "--name", "Python").get(0);
        Path output = dir.resolve("output");

        Process sender = new ProcessBuilder("ip", "netns", "exec", "starling-phone",
                Engine.NATIVE.executable().toString(),
                Files.writeString(dir.resolve("sender.py"), program.group(1)).toString(), node.address().signalingUrl(),
                token)
                .redirectError(ProcessBuilder.Redirect.INHERIT).redirectOutput(output.toFile()).start();
        stage.<AutoCloseable>closeAfterTest(sender::destroyForcibly);
        Browser browser = stage.launch("viewer",
                "--unsafely-treat-insecure-origin-as-secure=" + URI.create(link).resolve("/"));
        new Guest(new Reader(browser.open(link))).join("Viewer").sees("Python");

        node.operation("Sora_20151104.DisconnectChannel", "{\"channel_id\": \"lobby\"}");
        assertTrue(sender.waitFor(1, TimeUnit.MINUTES), "the program ends with its connection");
        assertEquals(0, sender.exitValue());
        assertTrue(Files.readString(output).contains("DISCONNECTED-API"), Files.readString(output));
    }
}
