package starling.server.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import starling.server.StarlingApi;

/**
 * A JUnit extension that runs a real node on free loopback ports, with random secrets. With {@code @RegisterExtension}, a static field
 * gives a node for the class, and an instance field one for each test. URLs and secrets are known before the node starts.
 *
 * <p>
 * It runs {@code starling} from the PATH, or the script that the system property {@code starling.executable} names.
 */
@NullMarked
public final class StarlingNode
        implements
            BeforeAllCallback,
            BeforeEachCallback,
            AfterEachCallback,
            AfterAllCallback,
            AutoCloseable {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String invitationSecret = randomSecret();
    private final Map<String, String> settings = new HashMap<>(Map.of("listen_address", "127.0.0.1", "media_loops", "1",
            "max_connections", "200", "overload_protection", "false", "api_token", randomSecret(),
            "webhook_signing_secret", "whsec_" + randomSecret()));
    private @Nullable NodeProcess process;
    /** The class or test that started the node. The end of a nested class must not stop it. */
    private String owner = "";

    public StarlingNode() {
        try (ServerSocket api = freePort(); ServerSocket signaling = freePort(); ServerSocket turn = freePort()) {
            setting("api_port", api.getLocalPort());
            setting("signaling_port", signaling.getLocalPort());
            setting("turn_tcp_listen_port", turn.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static String randomSecret() {
        byte[] bytes = new byte[33];
        RANDOM.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Sets a key of {@code sora.conf}. An empty value unsets it: without {@code invitation_keys_file}, clients need no token. */
    public StarlingNode setting(String key, Object value) {
        if (process != null) {
            throw new IllegalStateException(key + ": the node is running (expected: all settings before its start)");
        }
        settings.put(key, value.toString());
        return this;
    }

    public String apiUrl() {
        return "http://" + settings.get("listen_address") + ":" + settings.get("api_port") + "/";
    }

    public String signalingUrl() {
        return "ws://" + settings.get("listen_address") + ":" + settings.get("signaling_port") + "/signaling";
    }

    public String apiToken() {
        return settings.getOrDefault("api_token", "");
    }

    public String webhookSecret() {
        return settings.getOrDefault("webhook_signing_secret", "");
    }

    public String invitationSecret() {
        return invitationSecret;
    }

    /** Returns a new client whose timeout suits a slow test machine. */
    public StarlingApi api() {
        return new StarlingApi(List.of(apiUrl()), apiToken(), Duration.ofMinutes(1));
    }

    /** Returns the running node's directory, with {@code log} and {@code archive} in it. */
    public Path directory() {
        if (process == null) {
            throw new IllegalStateException("the node is not running (expected: @RegisterExtension, or start())");
        }
        return process.directory();
    }

    /** Starts an empty node and waits until it accepts clients. With {@code cluster = true}, it waits only for the API. */
    public void start() throws IOException, InterruptedException {
        close();
        Path directory = Files.createTempDirectory("starling-node").toAbsolutePath();
        Map<String, String> all = new HashMap<>(settings);
        List.of("log", "data", "archive")
                .forEach(name -> all.putIfAbsent(name + "_dir", directory.resolve(name).toString()));
        all.putIfAbsent("invitation_keys_file",
                Files.writeString(directory.resolve("invitation.keys"), "test HS256 " + invitationSecret).toString());
        all.values().removeIf(String::isEmpty);
        Files.write(directory.resolve("sora.conf"),
                all.entrySet().stream().map(each -> each.getKey() + " = " + each.getValue()).toList());
        process = new NodeProcess(directory);
        try {
            process.await(URI.create(apiUrl() + ("true".equals(all.get("cluster")) ? "health" : "ready")));
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    /** Kills the node, as a crash would, and deletes its files. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
            process = null;
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        if (process == null) {
            owner = context.getUniqueId();
            start();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        beforeAll(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        afterAll(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (owner.equals(context.getUniqueId())) {
            close();
        }
    }
}
