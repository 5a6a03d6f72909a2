package starling.browser;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications keep the SDK they were written with for years. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class OldSdkTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Versions before 2024.2 fail in {@code setParameters()} if the answer to such a wish has no encodings. */
    @ParameterizedTest
    @ValueSource(strings = {"simulcast", "spotlight"})
    @Tag("trial")
    @Tag("signaling")
    void shouldTalkWithSimulcastAndWithSpotlight(String wish, Stage stage) {
        Participant old = stage.participant();
        Participant current = stage.participant();
        String channel = stage.channel();
        Participant.Join join = Participant.options("sendrecv", channel, stage.cluster().signalingUrl(1)).asking(wish);
        current.join(join);

        old.join(join.sdk(PageServer.OLD_SDK));

        current.untilSees(old, 30, LIMIT);
        current.untilHears(old, LIMIT);
        old.untilSees(current, 30, LIMIT);
    }

    @Test
    void shouldTalkWithEachOtherWithoutAWebSocket(Stage stage) {
        String channel = stage.channel();
        Participant.Join join = Participant.options("sendrecv", channel, stage.cluster().signalingUrl(1))
                .smallCamera().dataChannels(true);
        List<Participant> all = List.of(stage.participant().join(join),
                stage.participant().join(join.sdk(PageServer.OLD_SDK)),
                stage.participant().join(join.sdk(PageServer.SDK_OF_2024)));

        for (Participant one : all) {
            one.untilHeard("r.ways.includes('switched websocket')", LIMIT);
            for (Participant other : all) {
                if (other != one) {
                    one.untilSees(other, 30, LIMIT);
                    one.untilHears(other, LIMIT);
                }
            }
        }
    }
}
