package starling.partition.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.partition.system.Command;
import starling.partition.system.Finding;
import starling.partition.system.History;
import starling.partition.system.Scenario;
import starling.partition.system.Window;

/** Plays the schedules of the system test on simulated clusters; docs/testing.md describes them. */
@Tag("slow")
class SimulationTest {
    private static final long SEED = Long.getLong("simulation.seed", 0);
    private static final int RUNS = Integer.getInteger("simulation.runs", 1_000);
    private static final String OUTPUTS = System.getProperty("simulation.outputs");

    @Test
    void shouldKeepTheInvariants() throws IOException {
        Set<Window> windows = ConcurrentHashMap.newKeySet();

        List<Long> failed = LongStream.range(SEED, SEED + RUNS).parallel().filter(seed -> {
            Simulation.Result result = OUTPUTS == null ? Simulation.of(seed).play() : record(seed);
            result.history().commands.forEach(command -> Window.of(command, result.history()).ifPresent(windows::add));
            return !result.findings().isEmpty();
        }).boxed().toList();

        if (!failed.isEmpty()) {
            fail(failed.size() + " of " + RUNS + " seeds failed: " + failed.stream().limit(20).toList() + "\n"
                    + explain(failed.get(0)));
        }
        assertTrue(RUNS < 100 || windows.equals(EnumSet.allOf(Window.class)), "commands have hit only " + windows);
    }

    private static Simulation.Result record(long seed) {
        Simulation.Result result = Simulation.of(seed).playSteadily(false);
        try {
            Files.write(Files.createDirectories(Path.of(OUTPUTS)).resolve(seed + ".txt"), result.outputs().lines());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result;
    }

    /** Shrinks the schedule, and describes what remains. */
    private static String explain(long seed) throws IOException {
        Finding first = Simulation.of(seed).play().findings().get(0);
        Simulation smallest = Shrinker.shrink(Simulation.of(seed),
                smaller -> smaller.play().findings().stream()
                        .anyMatch(finding -> finding.invariant() == first.invariant()));
        Simulation.Result result = smallest.play();
        Path trace = Files.write(
                Files.createDirectories(Path.of("target/failures")).resolve("simulation-" + seed + ".txt"),
                trace(smallest));
        List<String> lines = new ArrayList<>(List.of(first.toString(), "Shrunk to " + smallest));
        result.findings().forEach(finding -> lines.add("  BROKEN " + finding));
        lines.addAll(result.history().lines(channel -> !channel.equals(SimulatedCluster.DETAILS)));
        lines.add("Repeat with -Dsimulation.seed=" + seed
                + " -Dsimulation.runs=1. The logs and all messages between nodes are in " + trace.toAbsolutePath());
        return String.join("\n", lines);
    }

    private static List<String> trace(Simulation simulation) {
        History history = simulation.trace().history();
        List<String> lines = new ArrayList<>(history.lines(channel -> true));
        lines.add(history.packets.size() + " packets, " + history.listings.size() + " listings");
        return lines;
    }

    /** The second run has a thread and an actor system of its own, and they compete for the CPU. */
    @Test
    void shouldRepeatASeedExactly() {
        for (long seed = 0; seed < 5; seed++) {
            Simulation simulation = Simulation.of(seed);
            CompletableFuture<List<String>> again = CompletableFuture.supplyAsync(() -> trace(simulation),
                    task -> new Thread(task).start());

            assertEquals(trace(simulation), again.join(), simulation::toString);
        }
        Simulation first = Simulation.of(0);
        assertNotEquals(trace(first), trace(new Simulation(first.scenario(), first.shape(), first.timing() + 1)));
    }

    /** Identity hashes and the order of {@code Set.of} differ between JVMs, so the nodes' behaviour must not depend on them. */
    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldRepeatItInAnotherJvm() throws IOException, InterruptedException {
        Process other = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), SimulationTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();

        List<String> own = digests();

        assertEquals(own, new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        assertEquals(0, other.waitFor());
    }

    private static List<String> digests() {
        return LongStream.range(0, 200).mapToObj(seed -> "seed " + seed + ": " + trace(Simulation.of(seed)).hashCode())
                .toList();
    }

    public static void main(String[] arguments) {
        digests().forEach(System.out::println);
    }

    @Test
    void shouldShrinkAScheduleToWhatItsFailureNeeds() {
        Simulation large = LongStream.range(0, 1_000).mapToObj(Simulation::of)
                .filter(each -> bans(each) && each.shape().nodes() == 5 && each.scenario().backendFails()).findFirst()
                .orElseThrow();

        Simulation small = Shrinker.shrink(large, SimulationTest::bans);

        List<Scenario.Channel> channels = small.scenario().channels();
        assertEquals(List.of("before [], during [BAN], after []"),
                channels.stream().map(channel -> channel.story().toString()).toList());
        assertEquals(List.of(3, false), List.of(small.shape().nodes(), small.scenario().backendFails()));
    }

    private static boolean bans(Simulation simulation) {
        return simulation.scenario().channels().stream()
                .anyMatch(channel -> channel.story().during().contains(Command.Step.BAN));
    }
}
