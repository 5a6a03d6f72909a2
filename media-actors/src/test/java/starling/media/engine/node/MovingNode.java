package starling.media.engine.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import starling.core.datachannel.ChannelOffer;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaEvents;
import starling.media.engine.session.DtlsPool;
import starling.media.engine.session.MediaSession;

/** A simulated node with what takes the steps of a move to its loops. */
final class MovingNode {
    private static final ChannelId ROOM = new ChannelId("room");

    final SimulatedNode node;
    final int key;
    final LoopMoves moves;
    private final DtlsPool pool = new DtlsPool(2, 2, TimeUnit.MILLISECONDS.toNanos(200));
    private final SessionHomes homes;
    private final Random random;
    private int port = 60_000;

    /** @param onItsOwn whether another loop than the clients' exchanges media with other nodes */
    MovingNode(SimulatedRelayNetwork network, int key, boolean onItsOwn) throws IOException {
        this.key = key;
        this.random = new Random(key);
        this.node = network.node(key, onItsOwn, true, pool);
        List<MediaLoop> loops = onItsOwn ? List.of(node.relayLoop(), node.loop()) : List.of(node.loop());
        this.homes = new SessionHomes(loops.toArray(MediaLoop[]::new), loop -> false);
        homes.enter(node.newId(), new ChannelId("other")); // so the room gets the last loop
        this.moves = new LoopMoves(loops, homes, node.relay(), this::open);
        node.ended = session -> {
            homes.leave(session);
            moves.ended(session);
        };
    }

    private LocalTransport open(MediaLoop loop, ConnectionId id, ChannelId channel, MediaEvents events,
            SessionHomes.Command first) {
        IceCredentials ice = IceCredentials.random(random);
        MediaSession session = new MediaSession(id, channel, ice, id.value(), node.certificate(), loop.sessions(),
                events);
        loop.sessions().open(session, "secret");
        first.run(loop, session);
        return new LocalTransport(ice.ufrag(), ice.password(), node.certificate().fingerprint().value(),
                List.of(node.local()), List.of(), id.value(), "secret");
    }

    /** For the next client that comes here. */
    InetSocketAddress newAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port++);
    }

    /** A client that can move: it has shaken hands for real, and its data channel is open. */
    Traveller join() {
        node.offers = List.of(ChannelOffer.reliable("signaling"));
        SimulatedHandshake handshake = new SimulatedHandshake(node, newAddress());
        node.offers = List.of();
        SimulatedHandshake.await(node, "handshake", handshake.start()::isComplete, handshake);
        SimulatedHandshake.await(node, "end of the server's side", () -> pool.running() == 0, handshake);
        Traveller traveller = new Traveller(handshake, this);
        SimulatedHandshake.await(node, "channels", () -> !handshake.client.channelEvents.isEmpty(), handshake);
        homes.enter(handshake.client.id, ROOM);
        return traveller;
    }

    LocalTransport expect(SimulatedClient client, ExpectedMedia expected) {
        return moves.expect(client.id, ROOM, expected, client.events());
    }

    /** Its channel says where somebody is. */
    void locate(SimulatedClient client, MovingNode at) {
        moves.locate(client.id, OptionalInt.of(at.key));
    }

    /** Null: it has none here. */
    MediaSession session(SimulatedClient client) {
        return node.loop().sessions().session(client.id);
    }

    /** How many streams it fetches from that node. */
    long fetchedFrom(MovingNode other) {
        return SimulatedRelayNetwork.traffic(node, other.key).received().streams();
    }
}
