package starling.cluster.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** The journal and the outbox keep what they acknowledged over many restarts. Each {@link StoreProcess} checks that. */
@Tag("trial")
@Tag("cluster")
class StoreRestartsTest {
    private static final long SEED = Long.getLong("store.seed", 1);
    private static final int KILLED = 128 + 9;

    private final Random random = new Random(SEED);

    @TempDir
    private Path dir;

    @Test
    void shouldLoseNothingInCleanRestarts() throws Exception {
        long acknowledged = 0;
        for (int restart = 0; restart < 500; restart++) {
            acknowledged = runAndClose(acknowledged, random.nextInt(30));
        }
        runAndClose(acknowledged, 0);
    }

    @Test
    void shouldLoseNothingWhenKilled() throws Exception {
        long acknowledged = 0;
        for (int kill = 0; kill < Integer.getInteger("store.kills", 200); kill++) {
            acknowledged = runAndKill(acknowledged);
            if (random.nextInt(4) == 0) {
                acknowledged = runAndClose(acknowledged, random.nextInt(3));
            }
        }
        runAndClose(acknowledged, 0);
    }

    private long runAndClose(long before, int writes) throws Exception {
        long acknowledged = before;
        try (StoreProcess stores = new StoreProcess(dir, before)) {
            for (int i = 0; i < writes; i++) {
                acknowledged = stores.write();
            }
        } catch (AssertionError e) {
            throw new AssertionError("seed " + SEED + ": " + e.getMessage(), e);
        }
        assertFalse(Files.exists(dir.resolve("journal/damaged")), "seed " + SEED + ": the journal was damaged");
        return acknowledged;
    }

    private long runAndKill(long before) throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
                "-Dslf4j.provider=" + NOP_FallbackServiceProvider.class.getName(), "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                StoreProcess.class.getName(), dir.toString(), Long.toString(before)).redirectErrorStream(true).start();
        // Unlike Process.destroyForcibly, the handle leaves the output readable.
        Runnable kill = process.toHandle()::destroyForcibly;
        CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(kill);
        long acknowledged = before;
        int writesLeft = 1 + random.nextInt(40);
        StringBuilder log = new StringBuilder("seed " + SEED);
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (!line.matches("\\d+")) {
                    log.append('\n').append(line);
                    continue;
                }
                acknowledged = Long.parseLong(line);
                if (--writesLeft == 0) {
                    // The delay spreads the kills over all steps of a commit.
                    CompletableFuture.delayedExecutor(random.nextInt(10_000), TimeUnit.MICROSECONDS).execute(kill);
                }
            }
            assertEquals(KILLED, process.waitFor(), log.toString());
            assertFalse(writesLeft > 0, "the process hung: " + log);
        } finally {
            kill.run();
        }
        return acknowledged;
    }
}
