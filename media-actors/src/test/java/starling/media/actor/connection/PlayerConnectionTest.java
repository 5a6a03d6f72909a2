package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.TransportKind;
import starling.core.spotlight.FocusState;
import starling.media.actor.ActorFixture;
import starling.media.actor.NodeActor;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.port.SignalingInput;

/** Whom a client gets that plays one stream, in a channel with clients of all kinds; media and cluster are scripted. */
class PlayerConnectionTest {
    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private ActorRef<NodeActor.Command> nodeActor;
    private TestProbe<Object> probe;

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void startNode() {
        nodeActor = kit.spawn(NodeActor.create(fixture.node(10), fixture.tables));
        probe = kit.createTestProbe();
    }

    @AfterEach
    void stopNode() {
        kit.stop(nodeActor);
    }

    private record Client(SignalingInput input, ConnectionId id) {}

    /** By HTTP; its media is up. */
    private Client offers(String role, String direction) throws InterruptedException {
        String sdp = """
                v=0
                o=- 1 1 IN IP4 127.0.0.1
                s=-
                t=0 0
                a=fingerprint:sha-256 AB%s
                a=ice-ufrag:Ab1x
                a=ice-pwd:Gf0pSfv0ucwGYYX2GWmR4L
                a=setup:actpass
                m=video 9 UDP/TLS/RTP/SAVPF 96 97
                a=mid:0
                a=%s
                a=rtpmap:96 VP8/90000
                a=rtpmap:97 VP9/90000
                """.formatted(":CD".repeat(31), direction).replace("\n", "\\r\\n");
        TestSocket socket = TestSocket.offering();
        SignalingInput input = NodeActor.accept(nodeActor, socket);
        assertTrue(input.text(ClientText.connect("room", role).replace("}", ",\"sdp\":\"" + sdp + "\"}")));
        return connected(input, socket.next("answer"));
    }

    private Client player() throws InterruptedException {
        return offers("recvonly", "recvonly");
    }

    /** By WebSocket; its media is up. */
    private Client speaks(String more) throws InterruptedException {
        TestSocket socket = new TestSocket();
        SignalingInput input = NodeActor.accept(nodeActor, socket);
        assertTrue(input.text(ClientText.connect("room", "sendrecv").replace("}", more + "}")));
        String offer = socket.next("offer");
        input.text(ClientText.answer(offer));
        return connected(input, offer);
    }

    private Client connected(SignalingInput input, String message) {
        ConnectionId id = new ConnectionId(ClientText.read(message).path("connection_id").asText());
        probe.awaitAssert(() -> {
            assertTrue(fixture.media.tracks.containsKey(id));
            return null;
        });
        fixture.media.events(id).connected(TransportKind.DIRECT_UDP, 1_000_000);
        return new Client(input, id);
    }

    private void awaitShown(Client player, Client expected) {
        probe.awaitAssert(() -> {
            assertEquals(List.of(expected.id()), fixture.media.tracks.get(player.id()).sends().stream()
                    .map(track -> track.source().connection()).toList());
            return null;
        });
    }

    @Test
    void shouldShowClientsOfAllKinds() throws Exception {
        Client player = player();
        awaitShown(player, player);

        Client speaker = speaks("");
        awaitShown(player, speaker);
        Client publisher = offers("sendonly", "sendonly");
        speaker.input().closed();
        awaitShown(player, publisher);
        publisher.input().text("{\"type\":\"disconnect\"}");
        awaitShown(player, player);
    }

    /** It has no word for spotlight. */
    @Test
    void shouldFollowTheFocusInAChannelWithSpotlight() throws Exception {
        Client first = speaks(",\"spotlight\":true");
        Client second = speaks(",\"spotlight\":true");
        Client player = player();
        awaitShown(player, first);

        BranchNews news = fixture.cluster.news.take();
        fixture.tables.tell(new ChannelId("room"), new HubNews.Focus(news.life(), 1,
                new FocusState(5, List.of(new FocusState.Place(second.id(), false)))));

        awaitShown(player, second);
    }
}
