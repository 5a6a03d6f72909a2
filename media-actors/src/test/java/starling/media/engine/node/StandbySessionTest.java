package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import starling.core.client.ClientQuirks;
import starling.core.ice.IceCredentials;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpHeader;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Negotiation;
import starling.core.sdp.NegotiationState;
import starling.core.sdp.OwnMedia;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCheckpoint;

/** Real sessions are taken over from stale checkpoints. The client's peers stay on node C. */
class StandbySessionTest extends MovingRoom {
    private enum Fate {
        DIES, FREEZES, KEEPS_RUNNING
    }

    private final List<MovingNode> owners = new ArrayList<>();
    private final Set<Long> ssrcs = new HashSet<>();
    private Random random;
    private Traveller traveller;
    private SimulatedClient client;
    private SimulatedClient viewer;
    private NumberedCamera camera;
    private Codec codec;
    private LocalTransport transport;
    private Negotiation negotiation;
    private long ssrc;
    private int sequence;
    private int millis;

    /** Scaled like {@code Repetitions}, which only the tests of {@code core} can use. */
    static IntStream seeds() {
        return IntStream.range(0, Math.max(1, 4 * Integer.getInteger("starling.repetitions", 100) / 100));
    }

    private void call(int seed) throws IOException {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        open(random.nextBoolean());
        codec = seed % 2 == 0 ? Codec.VP8 : Codec.OPUS;
        sequence = 65_530 - random.nextInt(200);
        traveller = traveller(a);
        client = traveller.client;
        camera = camera(c.node.join(false));
        camera.answers = true;
        viewer = c.node.join(false).receives(client, codec);
        transport = new LocalTransport("ufrag", "passwordOfMoreThan22Letters", "AB" + ":CD".repeat(31),
                List.of(a.node.local()), List.of(), "user", "secret");
        negotiation = new Negotiation(transport, new OwnMedia(List.of(), false, true, 0), ClientQuirks.UNKNOWN, random);
        subscribeAgain();
        owners.add(a);
        habits.add(traveller::retransmit);
        habits.add(this::talk);
        run(200);
    }

    /** Former owners do not know that they are, and keep sending. */
    private void talk() {
        if (millis++ % 20 == 0) {
            client.sendMedia(Tracks.packet(codec, sequence, sequence % 10 == 0, Tracks.SSRC, 100));
            sequence++;
        }
        if (random.nextInt(50) == 0) {
            traveller.say("at " + millis);
            owners.stream().filter(owner -> !owner.node.frozen).forEach(owner -> owner.session(client).send(0, true,
                    ("from " + owner.key).getBytes(StandardCharsets.UTF_8), owner.node.nowNanos()));
        }
    }

    /** Takes SSRCs that no earlier checkpoint knows. */
    private void subscribeAgain() {
        negotiation.update(Map.of());
        exchangeOffer();
        negotiation.update(Map.of(new TrackKey(camera.client.id, MediaKind.VIDEO), CodecFormat.standard(Codec.VP8)));
        negotiate();
    }

    private NegotiatedMedia exchangeOffer() {
        return negotiation.answer(negotiation.offer().replace("actpass", "active").replace("sendonly", "recvonly"))
                .orElseThrow().media();
    }

    private void negotiate() {
        SendTrack offered = exchangeOffer().sends().get(0);
        ssrc = offered.media().ssrc();
        assertTrue(ssrcs.add(ssrc) && ssrcs.add(offered.rtx().ssrc()), "an SSRC is used twice");
        traveller.at.session(client).orders().negotiate(new NegotiatedMedia(List.of(Tracks.sent(codec)),
                List.of(Tracks.received(camera.client.id, Codec.VP8, ssrc))), traveller.at.node.nowNanos());
    }

    /** Ends before the client's answer. */
    private void takeOver(MovingNode standby, Fate fate) {
        MovingNode owner = traveller.at;
        standby.node.pass(owner.node.nowNanos() - standby.node.nowNanos()); // the traveller reads its node's clock
        IceCredentials credentials = client.addStandby(standby);
        MediaCheckpoint checkpoint = await(owner.moves.checkpoint(client.id, negotiation.offerStandby(transport)));
        NegotiationState copied = negotiation.state();
        subscribeAgain();
        run(random.nextInt(100, 1_200));
        owner.node.frozen = fate != Fate.KEEPS_RUNNING;
        run(random.nextInt(500));
        assertSame(owner.node, client.node(), "the path before the takeover");

        standby.moves.takeOver(client.id, checkpoint, credentials, 0);
        network.settle();
        negotiation = new Negotiation(transport, copied, ClientQuirks.UNKNOWN);
        negotiation.takeOver(Set.of());
        traveller.at = standby;
        c.locate(client, standby);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldUseNoNumberTwiceThroughAChainOfTakeovers(int seed) {
        assertDoesNotThrow(() -> simulate(seed), "seed " + seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldServeTheFormerOwnersViewersIfTheChannelOvertakesTheSessionsEnd(int seed) throws IOException {
        call(seed);
        SimulatedClient stayed = a.node.join(false).receives(client, codec);
        takeOver(b, Fate.KEEPS_RUNNING);
        owners.clear();
        negotiate();
        run(500);

        a.moves.leave(client.id, b.key);
        a.locate(client, b);
        run(500);
        stayed.media.clear();
        run(1_000);

        assertTrue(stayed.media.size() >= 45, "packets of 50: " + stayed.media.size());
    }

    private void simulate(int seed) throws IOException {
        call(seed);
        List<MovingNode> standbys = List.of(b, new MovingNode(network, 400, false), new MovingNode(network, 500, true));
        network.introduce();
        for (MovingNode standby : standbys) {
            MovingNode owner = traveller.at;
            Fate fate = Fate.values()[(seed + owners.size()) % Fate.values().length];
            takeOver(standby, fate);
            owners.add(standby);
            run(random.nextInt(50, 200));
            negotiate();
            run(random.nextInt(200));
            owner.node.frozen = fate == Fate.DIES;
            long sent = owner.node.sent();
            assertCallOn(standby);
            assertEquals(fate != Fate.DIES, owner.node.sent() > sent, "whether the former owner has sent");
        }
    }

    private void assertCallOn(MovingNode standby) {
        List.of(client.media, client.channelEvents, viewer.media, traveller.heard).forEach(Collection::clear);
        run(1_200);
        traveller.say("last");
        run(10);

        assertEquals(List.of(), traveller.usedTwice(), "numbers that were used twice");
        assertSame(standby.node, client.node());
        assertEquals(Set.of("from " + standby.key), Set.copyOf(traveller.heard), "messages to the client");
        assertTrue(client.channelEvents.contains("0 last"), "messages from the client");
        assertTrue(client.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT
                && RtpHeader.ssrc(packet, 0) == ssrc).count() > 20, "media to the client");
        assertTrue(viewer.numbers().size() > 20, "media from the client");
        assertEquals(0, standby.node.counters().get(LoopCounter.HANDLER_FAILED));
    }

    @Test
    void shouldSendNoMediaAndEndWithoutTheClientsAnswer() throws IOException {
        call(0);
        takeOver(b, Fate.DIES);
        client.media.clear();
        run(30_100);

        assertEquals(0, client.media.size());
        assertEquals("SETUP_TIMEOUT", client.closed());
    }

    @Test
    void shouldAskForTheNextCheckpointAfterItsIntervalOfPackets() throws IOException {
        call(1);
        await(a.moves.checkpoint(client.id, 1));
        run(1_000);
        assertEquals(0, client.checkpointsDue);

        habits.add(() -> IntStream.range(0, 8)
                .forEach(i -> a.session(client).send(0, true, new byte[1], a.node.nowNanos())));
        run(MediaCheckpoint.INTERVAL_PACKETS / 8);
        assertEquals(1, client.checkpointsDue);
    }
}
