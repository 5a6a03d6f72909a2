package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.ClusterShardingQuery;
import akka.cluster.sharding.typed.GetShardRegionState;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.cluster.channel.ChannelActor;
import starling.cluster.members.ConnectionEntity.Location;
import starling.cluster.members.MembersActor;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.settings.ClusterRelaySettings;
import starling.media.members.MemberSelection;

/** Each channel and each connection is a sharded actor that the cluster keeps on one node. */
@Tag("slow")
class PinnedActorsTest {
    private static final EntityTypeKey<MembersActor.Command> CONNECTION = EntityTypeKey
            .create(MembersActor.Command.class, "connection");
    private static final List<StarlingNode> NODES = new ArrayList<>();

    @BeforeAll
    static void startNodes() throws Exception {
        ThreeNodes.form(NODES, (number, port) -> StarlingNode.start(
                ThreeNodes.settings(number, port, true, 1_000, new ClusterRelaySettings(true, false, true)),
                new ScriptedMediaNode()));
    }

    @AfterAll
    static void stopNodes() throws Exception {
        ThreeNodes.stop(NODES);
    }

    /** A client whose media is up. */
    private static ConnectionId connect(SignalingClient client, String channel) throws Exception {
        client.connect(channel, false);
        ConnectionId id = new ConnectionId(client.await("offer").path("connection_id").asText());
        client.await("notify");
        return id;
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private static ClusterSystem system(StarlingNode node) {
        return ((NodeSupervisor) node.cluster()).current().orElseThrow();
    }

    /** What a node has of the sharded actors of this kind. */
    private static Set<String> on(StarlingNode node, EntityTypeKey<?> kind,
            Function<ShardRegion.ShardState, Stream<String>> part) throws Exception {
        ActorSystem<?> system = system(node).system();
        ActorRef<ClusterShardingQuery> query = ClusterSharding.get(system).shardState();
        return get(AskPattern.<ClusterShardingQuery, ShardRegion.CurrentShardRegionState>ask(query,
                replyTo -> new GetShardRegionState(kind, replyTo), Duration.ofSeconds(5), system.scheduler()))
                .getShards().stream().flatMap(part).collect(Collectors.toSet());
    }

    private static Optional<Location> locate(StarlingNode caller, ConnectionId id) throws Exception {
        return get(system(caller).locator().directory().locate(id).thenApply(located -> located.location())
                .exceptionally(unavailable -> Optional.empty()));
    }

    private static List<StarlingNode> keepersOf(String channel) throws Exception {
        List<StarlingNode> keepers = new ArrayList<>();
        for (StarlingNode node : NODES) {
            if (on(node, ChannelActor.KEY, shard -> shard.getEntityIds().stream()).contains(channel)) {
                keepers.add(node);
            }
        }
        return keepers;
    }

    @Test
    void shouldKeepAChannelOnOneNodeWhereverItsMembersAre() throws Exception {
        connect(new SignalingClient(NODES.get(0)), "kept");
        List<StarlingNode> first = keepersOf("kept");

        connect(new SignalingClient(NODES.get(1)), "kept");
        connect(new SignalingClient(NODES.get(2)), "kept");

        assertEquals(1, first.size());
        assertEquals(first, keepersOf("kept"));
    }

    @Test
    void shouldKeepAConnectionOnItsNodeWhoeverCallsIt() throws Exception {
        for (StarlingNode owner : NODES) {
            SignalingClient client = new SignalingClient(owner);
            ConnectionId id = connect(client, "called");
            MemberSelection one = MemberSelection.of(new ChannelId("called"), id);

            for (StarlingNode caller : NODES) {
                assertEquals(new MembersActor.Reached(true, 1),
                        get(caller.channels().members()
                                .reach(to -> new MembersActor.Push(one, "{\"type\":\"push\"}", to))));
                client.await("push");
                // The entity starts on demand. It can be asked once all nodes have reported that they know it.
                assertEquals(Optional.of(new Location(system(owner).view().self().name(), 0)),
                        Await.await("the entity's answer", () -> locate(caller, id), Optional::isPresent));
            }

            for (StarlingNode node : NODES) {
                Set<String> shards = on(node, CONNECTION, shard -> Stream.of(shard.shardId()));
                assertEquals(node == owner, shards.contains(Integer.toString(id.nodeKey())));
            }
        }
    }

    @Test
    void shouldEndAConnectionOfAnotherNode() throws Exception {
        SignalingClient client = new SignalingClient(NODES.get(2));
        ConnectionId id = connect(client, "ended");
        MemberSelection one = MemberSelection.of(new ChannelId("ended"), id);
        MemberSelection elsewhere = MemberSelection.of(new ChannelId("not its channel"), id);

        assertFalse(get(NODES.get(0).channels().members().reach(to -> new MembersActor.Disconnect(elsewhere, "", to)))
                .found());
        assertEquals(1,
                get(NODES.get(0).channels().members().reach(to -> new MembersActor.Disconnect(one, "", to))).members());

        assertEquals("DISCONNECTED-API", client.await("closed").path("reason").asText());
        Await.await("nobody is left to be ended", () -> {
            try {
                return get(NODES.get(0).channels().members().reach(to -> new MembersActor.Disconnect(one, "", to)))
                        .members() == 0;
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }
}
