package starling.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import starling.api.InstalledTool;

/** How {@code scripts/bench/soak} reads the JVM's output and judges its samples. */
class SoakVerdictTest {
    private static final Path MODULE = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .resolveSibling("scripts/bench/soak-verdict.mjs");
    /** {@code judge(change)}: a steady run of ten minutes, in which sample 0 ends the warm-up. */
    private static final String PRELUDE = """
            import { histogram, pauses, verdict } from '%s';
            const judge = (change) => verdict(Array.from({ length: 11 }, (_, i) => {
              const node = { id: 'a', heap: 100, resident: 300, threads: 60, descriptors: 80, relayed: i };
              const moves = { planned: 10 * i, done: 10 * i };
              change(i, node, moves);
              return { totals: { moves }, nodes: [node] };
            })).join('; ');
            """.formatted(MODULE.toUri());

    private static String evaluate(String expression) throws Exception {
        InstalledTool.Outcome outcome = InstalledTool.run(PRELUDE + "console.log(" + expression + ");", "node",
                "--input-type=module");
        assertEquals(0, outcome.code(), outcome.printed());
        return outcome.printed().strip();
    }

    @Test
    void shouldHoldDespiteWarmUpOneBurstAndResidentMemory() throws Exception {
        assertEquals("", evaluate(
                """
                        judge((i, node) => { node.heap = i === 0 ? 10 : i === 10 ? 900 : i > 5 ? 104.9 : 100; node.resident *= i; })"""));
    }

    @Test
    void shouldFindGrowthAboveFivePercent() throws Exception {
        assertEquals("a: heap +5.1 % (expected: at most +5 %); a: threads +7.9 % (expected: at most +5 %); "
                + "a: descriptors +6.0 % (expected: at most +5 %)",
                evaluate(
                        "judge((i, node) => { if (i > 5) node.heap = 105.1; node.threads += i; node.descriptors += i; })"));
    }

    @Test
    void shouldNotHoldIfLoadStops() throws Exception {
        assertEquals(
                "moves: 40 of 50 in the second half (expected: at least 90 %); a: received no relayed media in one half",
                evaluate(
                        "judge((i, node, moves) => { moves.done = 10 * Math.min(i, 9); node.relayed = Math.min(i, 5); })"));
        assertEquals("moves: 0 of 0 in the first half (expected: at least 90 %)",
                evaluate("judge((i, node, moves) => { moves.done = moves.planned = Math.max(i, 5); })"));
    }

    @Test
    void shouldSumHistogramWithoutFillers() throws Exception {
        assertEquals("1.5", evaluate("""
                histogram(` num     #instances         #bytes  class name (module)
                   1:           812        4194304  [Ljdk.internal.vm.FillerElement; (java.base@25.0.3)
                   2:         20000        1048576  [B (java.base@25.0.3)
                   3:           100         524288  starling.Thing
                Total         20912        5767168`).heap"""));
    }

    @Test
    void shouldReadPausesOfEachCollectorExceptForcedAndEarlyOnes() throws Exception {
        assertEquals("24.129 0.012 0.25", evaluate("""
                pauses(`[900ms] GC(1) Pause Young (Allocation Failure) 106M->85M(508M) 47.523ms
                [1000ms] GC(2) Pause Young (Allocation Failure) 110M->87M(508M) 24.129ms
                [1100ms] GC(3) Pause Full (Heap Inspection Initiated GC) 90M->60M(508M) 310.000ms
                [1200ms] GC(4) Y: Pause Mark Start (Major) 0.012ms
                [1300ms] GC(4) Y: Concurrent Mark 80.100ms
                [1400ms] GC(5) Pause Final Mark (unload classes) 0,250ms`, 1000).millis.join(' ')"""));
    }
}
