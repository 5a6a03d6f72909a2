package starling.media.actor.connection;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.channel.NodeLife;
import starling.media.members.MemberSelection;
import starling.media.move.MoveAnswer;
import starling.media.move.StandbyNodes;
import starling.media.move.StandbyPort;
import starling.media.move.StandbyRequest;

/** The membership of {@link MovingNode}s, and the network between owners and standbys. Candidates are in the order in which they joined. */
final class ScriptedStandbys {
    /** Requests from and to these nodes wait for {@link #heal}, and are lost after 5 s. */
    final Set<MovingNode> silent = new HashSet<>();
    private final Map<NodeLife, MovingNode> members = new LinkedHashMap<>();
    private final List<Runnable> delayed = new ArrayList<>();
    private final Set<NodeLife> draining = new HashSet<>();
    /** False for nodes of b07657a0. */
    boolean promotes = true;
    private long lives;

    ScriptedStandbys(List<MovingNode> nodes) {
        nodes.forEach(this::join);
    }

    static NodeLife life(MovingNode node) {
        return node.fixture.cluster.standbys.orElseThrow().self();
    }

    static StandbyPort port(MovingNode node) {
        return node.registry.standbys().orElseThrow();
    }

    void join(MovingNode node) {
        NodeLife life = new NodeLife(node.node(), ++lives);
        members.put(life, node);
        node.fixture.cluster.standbys = Optional.of(new View(life));
        node.tables.attachAll();
    }

    /** The node is no member any more, but keeps running. */
    void remove(MovingNode node) {
        NodeLife life = life(node);
        members.remove(life);
        node.fixture.cluster.standbys = Optional.empty();
        members.values().forEach(other -> other.tables.nodeGone(life));
    }

    /** The others have removed a hung node. It has no lease, but still has its old membership and gets answers. */
    void removeUnnoticed(MovingNode node) {
        node.fixture.cluster.serves = false;
        members.values().stream().filter(other -> other != node).forEach(other -> other.tables.nodeGone(life(node)));
    }

    void kill(MovingNode node) {
        silent.add(node);
        node.fixture.kit.stop(node.actor);
        members.values().forEach(other -> other.fixture.cluster.exited.add(node.node()));
        remove(node);
    }

    void drain(MovingNode node) {
        draining.add(life(node));
        members.values().forEach(other -> other.tables.drainChanged());
    }

    void heal() {
        silent.clear();
        delayed.forEach(Runnable::run);
        delayed.clear();
    }

    private final class View implements StandbyNodes {
        private final NodeLife self;

        View(NodeLife self) {
            this.self = self;
        }

        @Override
        public NodeLife self() {
            return self;
        }

        @Override
        public Optional<NodeLife> memberNamed(String node) {
            return members.keySet().stream().filter(life -> life.node().equals(node)).findAny();
        }

        @Override
        public boolean isReachable(String name) {
            return memberNamed(name).isPresent();
        }

        @Override
        public void disconnect(ChannelId channel, ConnectionId connection, String reason) {
            members.values().forEach(node -> node.registry.disconnect(MemberSelection.of(channel, connection), reason));
        }

        @Override
        public List<NodeLife> candidates(ChannelId channel, List<String> allowedRegions) {
            return members.keySet().stream().filter(node -> !node.equals(self) && !isDraining(node)).toList();
        }

        @Override
        public boolean knowsPromotion(NodeLife node) {
            return promotes;
        }

        @Override
        public boolean isDraining(NodeLife node) {
            return draining.contains(node);
        }

        @Override
        public CompletionStage<MoveAnswer> ask(NodeLife node, StandbyRequest request) {
            if (!isMember(self) || !isMember(node)) {
                return CompletableFuture.failedStage(new IllegalStateException("no member"));
            }
            MovingNode to = members.get(node);
            CompletableFuture<MoveAnswer> answer = new CompletableFuture<>();
            ActorSystem<?> system = to.fixture.kit.system();
            system.scheduler().scheduleOnce(Duration.ofSeconds(5),
                    () -> answer.completeExceptionally(new TimeoutException()), system.executionContext());
            Runnable delivery = () -> {
                if (!answer.isDone()) {
                    port(to).answer(request).thenAccept(answer::complete);
                }
            };
            if (silent.contains(to) || silent.contains(members.get(self))) {
                delayed.add(delivery);
            } else {
                delivery.run();
            }
            return answer;
        }

        @Override
        public CompletionStage<Map<ConnectionId, Successor>> successors(List<ConnectionId> connections) {
            Map<ConnectionId, Successor> found = new HashMap<>();
            members.values().forEach(node -> connections.forEach(id -> port(node).arrivedEpoch(id)
                    .ifPresent(epoch -> found.put(id, new Successor(node.node(), epoch)))));
            return CompletableFuture.completedStage(found);
        }
    }
}
