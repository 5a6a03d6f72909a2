package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Whose picture is frozen, since when, and whose fault is it? Each kind of freeze once, and nobody tells the node: {@code -Dtrial.seed=2} draws
 * others, {@code -Dtrial.freezes=30} more, {@code -Dtrial.only=UPLINK_LOSS,FILTERED} from these alone. With {@code -Dtrial.strict=true} nine of ten have to be
 * right, and nobody innocent may be accused for a moment: for a machine that has nothing else to do.
 */
@Tag("trial")
@Tag("diagnosis")
@Isolated("judges how well pictures move")
@EnabledIf(value = "starling.browser.Lines#arePossible", disabledReason = "needs root, ip, tc and iptables with all they can do")
class DiagnosisTrialTest {
    private static final Path DIRECTORY = Directories.module().resolve("target/trial");
    private static final Path FACTS = DIRECTORY.resolve("facts.txt");
    /** Of a machine that has nothing else to do. Others are slower than any diagnosis, and a diagnosis says that, too. */
    private static final double RIGHT = Boolean.getBoolean("trial.strict") ? 0.9 : 0.7;
    private static final double ACCUSING = Boolean.getBoolean("trial.strict") ? 0 : 0.2;

    @Test
    void shouldNameTheCulpritOfMostFreezes() throws Exception {
        long seed = Long.getLong("trial.seed", 1);
        Random random = new Random(seed);
        List<Freeze> drawn = draw(random, Integer.getInteger("trial.freezes", Freeze.values().length));
        List<Trial.Outcome> outcomes = new ArrayList<>();
        try (Neighbours neighbours = new Neighbours(DIRECTORY)) {
            for (Freeze freeze : drawn) {
                try (Scene scene = new Scene(neighbours, "trial-" + outcomes.size(), new Random(random.nextLong()))) {
                    outcomes.add(Trial.run(freeze, scene));
                }
                tell(outcomes);
            }
        }
        long right = outcomes.stream().filter(Trial.Outcome::right).count();
        System.out.printf("seed %d: %d of %d right%n", seed, right, outcomes.size());
        List<Trial.Outcome> accusing = outcomes.stream().filter(outcome -> !outcome.accused().isEmpty()).toList();
        assertAll(
                () -> assertTrue(right >= RIGHT * outcomes.size(), right + " right; " + FACTS + " has the facts"),
                () -> assertTrue(accusing.size() <= ACCUSING * outcomes.size(), accusing::toString));
    }

    /** Each kind comes once before any comes again. */
    private static List<Freeze> draw(Random random, int count) {
        List<String> only = Arrays.asList(System.getProperty("trial.only", "").split(","));
        List<Freeze> all = new ArrayList<>(Arrays.asList(Freeze.values()));
        all.removeIf(freeze -> !only.contains("") && !only.contains(freeze.name()));
        List<Freeze> drawn = new ArrayList<>();
        while (drawn.size() < count) {
            Collections.shuffle(all, random);
            drawn.addAll(all);
        }
        return drawn.subList(0, count);
    }

    private static void tell(List<Trial.Outcome> outcomes) throws IOException {
        Trial.Outcome last = outcomes.get(outcomes.size() - 1);
        String row = String.format("%2d  %s%n", outcomes.size(), last);
        System.out.print(row);
        Files.writeString(FACTS, row + "      " + String.join("\n      ", last.facts()) + "\n",
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
