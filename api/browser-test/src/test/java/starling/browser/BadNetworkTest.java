package starling.browser;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Retransmission and bit rate limits work with Chromium. {@link LossyLinkTest}, {@link ThinLineTest} and {@link BitRateTest} judge how well. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class BadNetworkTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final long SEED = 20_261_227;
    private static final int LOW_KBPS = 200;

    private static LossyRelay relay(Stage stage, LossyRelay.Direction direction, double loss) throws IOException {
        System.out.println("seed " + SEED);
        return stage.closeAfterTest(new LossyRelay(stage.cluster().mediaAddresses(),
                new LossyRelay.Impairment(direction, loss, 0), SEED));
    }

    private static Participant.Join options(Stage stage, String role, String channel) {
        return Participant.options(role, channel, stage.cluster().signalingUrl(1)).codec("VP8").bitRate(600).noise(240,
                136, 15);
    }

    @Test
    void shouldRetransmitOnTheUplinkAndOnTheDownlink(Stage stage) throws IOException {
        String channel = stage.channel();
        Participant receiver = stage.participant().join(
                options(stage, "recvonly", channel).turn(relay(stage, LossyRelay.Direction.DOWN, 0.05).addresses()));
        Participant sender = stage.participant().join(
                options(stage, "sendonly", channel).turn(relay(stage, LossyRelay.Direction.UP, 0.05).addresses()));

        sender.until("r.outbound.some((s) => s.kind === 'video' && s.nackCount > 0 && s.retransmittedPacketsSent > 5)",
                LIMIT);
        receiver.until("r.inbound.some((s) => s.kind === 'video' && s.nackCount > 0"
                + " && s.retransmittedPacketsReceived > 5 && s.framesDecoded > 30)", LIMIT);
    }

    @Test
    void shouldLimitASenderToTheDownlinkOfItsOnlyReceiver(Stage stage) throws IOException {
        LossyRelay downlink = relay(stage, LossyRelay.Direction.DOWN, 0);
        String channel = stage.channel();
        Participant receiver = stage.participant().join(options(stage, "recvonly", channel).turn(downlink.addresses()));
        Participant sender = stage.participant().join(options(stage, "sendonly", channel));
        receiver.untilSees(sender, 5, LIMIT);
        sender.until("target(r) > " + LOW_KBPS, LIMIT);

        downlink.carry(LossyRelay.Direction.DOWN, LOW_KBPS);

        sender.until("target(r) < " + LOW_KBPS, LIMIT);
        receiver.untilSees(sender, receiver.frames(sender) + 15, LIMIT);
    }
}
