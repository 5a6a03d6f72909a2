package starling.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a node says of calls in which something is wrong: the kinds that need no line and no browser of their own. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class DiagnosisTest {
    /** On a busy machine; each question takes a second or two. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void shouldNameTheSenderWhoseCameraEnded(Stage stage) throws Exception {
        assertFound(Freeze.CAMERA_ENDED, stage);
    }

    @ParameterizedTest
    @EnumSource(names = {"MICROPHONE_MUTED", "FILTERED"})
    @Tag("trial")
    @Tag("diagnosis")
    void shouldNameTheCulprit(Freeze freeze, Stage stage) throws Exception {
        assertFound(freeze, stage);
    }

    private static void assertFound(Freeze freeze, Stage stage) throws Exception {
        try (Scene scene = new Scene(new OnStage(stage), stage.channel(), new Random(freeze.ordinal()))) {
            scene.gather();
            freeze.beginning.to(scene);
            Diagnosis diagnosis = scene.diagnosis();
            Instant end = Instant.now().plus(LIMIT);
            while (!diagnosis.finds(freeze.kind, scene.id(0)) && Instant.now().isBefore(end)) {
                diagnosis = scene.diagnosis();
            }
            assertTrue(diagnosis.finds(freeze.kind, scene.id(0)), diagnosis::toString);
        }
    }

    /** All in one browser, on good lines. */
    private record OnStage(Stage stage) implements Scene.Place {
        @Override
        public List<NodeProcess> nodes() {
            return List.of(stage.cluster().node(1), stage.cluster().node(2));
        }

        @Override
        public Participant open(String name) {
            return stage.participant();
        }

        @Override
        public Browser browser(String name) {
            throw new UnsupportedOperationException("not of " + name + " alone");
        }

        @Override
        public Lines lines() {
            throw new UnsupportedOperationException("there is but the loopback");
        }
    }
}
