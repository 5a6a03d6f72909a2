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

    /** Across the relay. {@link AudioLossTest} judges how the result sounds. */
    @Test
    void shouldRepairAudioOnBothLegsAndSetTheHeaderExtensions(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant receiver = stage.participant().join(Participant
                .options("recvonly", channel, stage.spread().signalingUrl(1))
                .authMetadata(
                        "{\"allowed\":true,\"rtp_packet_loss_simulator_outgoing\":10,\"playout_delay_min_delay\":1500}"));
        Participant sender = stage.participant()
                .join(Participant.options("sendonly", channel, stage.spread().signalingUrl(2))
                        .codec("VP8").camera(160, 120, 10)
                        .authMetadata("{\"allowed\":true,\"rtp_packet_loss_simulator_incoming\":10}"));
        receiver.untilHears(sender, LIMIT);

        awaitRepair(stage.spread().node(2), channel, sender, "total_uplink_recovered_by_nack");
        awaitRepair(stage.spread().node(2), channel, sender, "total_uplink_recovered_by_red");
        awaitRepair(stage.spread().node(1), channel, receiver, "total_downlink_retransmitted");
        awaitRepair(stage.spread().node(1), channel, receiver, "total_downlink_red_packets");

        double energy = Participant.inbound(receiver.report(), sender, "audio").path("totalAudioEnergy").doubleValue();
        receiver.until("r.inbound.some((s) => s.kind === 'audio' && s.totalAudioEnergy > " + energy
                + " && s.packetsDiscarded + s.fecPacketsDiscarded > 0)", LIMIT);
        receiver.until(
                "r.inbound.some((s) => s.kind === 'video' && s.jitterBufferDelay > 0.5 * s.jitterBufferEmittedCount)",
                LIMIT);
        receiver.until("r.captured.length === 2", LIMIT);
    }

    private static void awaitRepair(NodeProcess node, String channel, Participant client, String counter)
            throws Exception {
        String body = "{\"channel_id\": \"" + channel + "\", \"connection_id\": \"" + client.connectionId() + "\"}";
        node.await("count " + counter, () -> node.operation("Sora_20170529.GetStatsConnection", body)
                .at("/audio_repair/" + counter).longValue() > 0);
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
