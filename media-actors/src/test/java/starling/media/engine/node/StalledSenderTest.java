package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.media.TransportRoles;
import starling.core.rtcp.RtcpWriter;

/** What the owner of a WHEP player is told about senders, by which it switches between them. */
class StalledSenderTest {
    private final SimulatedRelayNetwork network = new SimulatedRelayNetwork();
    private SimulatedNode playerNode;
    private SimulatedClient first;
    private SimulatedClient second;
    private int sequence;

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    private void publish(boolean onAnotherNode) throws IOException {
        SimulatedNode node = network.node(100, false);
        playerNode = onAnotherNode ? network.node(200, false) : node;
        network.introduce();
        node.roles = new TransportRoles(true, false);
        playerNode.roles = node.roles;
        first = node.join(false).sends(Codec.VP8);
        second = node.join(false).sends(Codec.VP8);
    }

    private SimulatedClient player() {
        return playerNode.join(false).receives(first, Codec.VP8);
    }

    private void send(SimulatedClient sender, int millis) {
        for (int i = 0; i < millis; i += 50, sequence++) {
            sender.sendMedia(Tracks.vp8(sequence, sequence % 20 == 0));
            network.run(50);
        }
    }

    private static TrackKey video(SimulatedClient sender) {
        return new TrackKey(sender.id, MediaKind.VIDEO);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportTheStallAndWhoSendsInstead(boolean onAnotherNode) throws IOException {
        publish(onAnotherNode);
        SimulatedClient player = player();
        send(first, 1_500);
        first.vanish();
        network.run(1_800);
        assertEquals(List.of(), player.senderEvents);
        network.run(300);
        assertEquals(List.of("stalled " + first.id), player.senderEvents);

        player.session().orders().probe(List.of(video(first), video(second)), playerNode.nowNanos());
        send(second, 200);

        assertEquals(List.of("stalled " + first.id, "active " + second.id),
                player.senderEvents.stream().distinct().toList());
    }

    /** Another node first gets a replay of the stalled sender's last frames. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportTheStallToALateJoiner(boolean onAnotherNode) throws IOException {
        publish(onAnotherNode);
        send(first, 1_000);
        first.vanish();
        network.run(2_000);

        SimulatedClient player = player();
        network.run(onAnotherNode ? 2_400 : 1_100);

        assertEquals(List.of("stalled " + first.id), player.senderEvents);
    }

    @Test
    void shouldNotTakeAStillPictureForAStall() throws IOException {
        publish(true);
        SimulatedClient player = player();
        send(first, 200);
        byte[] report = new byte[RtcpWriter.SENDER_REPORT_SIZE];
        for (int i = 1; i <= 3; i++) {
            RtcpWriter.senderReport(report, 0, Tracks.SSRC, (long) i << 32, i * 90_000L, 4, 4_000, 0);
            first.sendMedia(report);
            network.run(1_500);
        }

        assertEquals(List.of(), player.senderEvents);
    }

    @Test
    void shouldNeitherLeaveNorChooseABlockedSender() throws IOException {
        publish(false);
        SimulatedClient player = player();
        player.session().orders().block(Set.of(video(first), video(second)), playerNode.nowNanos());
        player.session().orders().probe(List.of(video(second)), playerNode.nowNanos());

        send(second, 2_500);

        assertEquals(List.of(), player.senderEvents);
    }
}
