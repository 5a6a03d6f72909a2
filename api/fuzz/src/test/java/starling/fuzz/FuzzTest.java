package starling.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FuzzTest {
    private static final int RUNS = 10_000;
    private static final int SEED = 20_261_217;
    /** Of branches; a run that reaches fewer does not reach the parsers. */
    private static final int MIN_COVERAGE = 1_000;
    private static final Pattern COVERAGE = Pattern.compile("DONE +cov: (\\d+)");

    @ParameterizedTest
    @EnumSource
    void shouldSurviveValidInputsAndFormerFindings(FuzzTarget target) throws Throwable {
        assertTrue(target.seeds().size() > 0);
        for (byte[] seed : target.seeds()) {
            target.run(seed.clone());
        }
        for (Path finding : Findings.of(target)) {
            target.run(Files.readAllBytes(finding));
        }
    }

    /** The long run is {@code scripts/fuzz}. */
    @Test
    @Tag("trial")
    @Tag("parsers")
    @Timeout(180)
    void shouldFindNothingInAFewSeconds(@TempDir Path directory) throws Exception {
        Path corpus = directory.resolve("corpus");
        for (FuzzTarget target : FuzzTarget.values()) {
            List<byte[]> seeds = target.seeds();
            for (int i = 0; i < seeds.size(); i++) {
                Jazzer.write(corpus, target + "-" + i, AnyTarget.input(target, seeds.get(i)));
            }
        }

        String output = run(corpus, directory.resolve("findings"));

        assumeFalse(output.contains("UnsatisfiedLinkError"),
                "Jazzer has no native part for this machine: only former findings were tried");
        Matcher coverage = COVERAGE.matcher(output);
        assertTrue(coverage.find(), output);
        assertTrue(Integer.parseInt(coverage.group(1)) > MIN_COVERAGE, output);
    }

    private static String run(Path corpus, Path findings) throws IOException, InterruptedException {
        ProcessBuilder command = Jazzer.command(AnyTarget.class.getName(), corpus, findings,
                List.of("-seed=" + SEED, "-runs=" + RUNS));
        // So short a run would pay for the best code and never use it.
        command.command().add(1, "-XX:TieredStopAtLevel=1");
        Process process = command.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0 && !output.contains("UnsatisfiedLinkError")) {
                assertEquals("", output, "scripts/fuzz tells how to go on from a finding");
            }
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
