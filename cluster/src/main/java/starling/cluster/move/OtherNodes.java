package starling.cluster.move;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.ClusterView;
import starling.cluster.placement.NodeLoad;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.members.MemberSelection;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;

/** The other members of one life of the clustered half, as places to move to. */
record OtherNodes(ClusterView view, MemberCalls calls, GrantedMoves moves) implements Destinations {
    /** Company is only a preference: a slow node must not hold up every channel. */
    private static final Duration COMPANY_LIMIT = Duration.ofMillis(500);

    @Override
    public Optional<String> obstacle() {
        return MoveObstacle.in(view);
    }

    @Override
    public String region() {
        return view.local().region();
    }

    @Override
    public List<NodeLoad> others() {
        return view.loads().stream().filter(load -> !load.node().equals(view.self().name())).toList();
    }

    @Override
    public CompletionStage<Map<String, Integer>> company(ChannelId channel) {
        return calls.askAll(MembersActor.Reached.class, COMPANY_LIMIT,
                to -> new MembersActor.Count(MemberSelection.all(channel), to))
                .thenApply(answers -> answers.stream().filter(answer -> members(answer) > 0)
                        .collect(Collectors.toMap(answer -> answer.node().name().value(), OtherNodes::members)));
    }

    static int members(MemberCalls.Answer<MembersActor.Reached> answer) {
        return answer.value().map(MembersActor.Reached::members).orElse(0);
    }

    @Override
    public CompletionStage<MoveOutcome> move(MovePort port, ConnectionId connection, MoveTarget target,
            boolean draining) {
        return moves.move(port, connection, target, draining);
    }

    @Override
    public MoveTarget target(String name) {
        return new MoveTarget() {
            @Override
            public String node() {
                return name;
            }

            @Override
            public String region() {
                return view.regionOf(name);
            }

            @Override
            public CompletionStage<MoveAnswer> ask(MoveRequest request, Duration patience) {
                return view.table().byName(name)
                        .map(node -> calls.ask(node, MovesActor.PATH, MovesActor.Taken.class, patience,
                                to -> new MovesActor.Take(request, to)).thenApply(MovesActor.Taken::answer))
                        .orElseGet(() -> CompletableFuture
                                .failedStage(new IllegalStateException(name + " has left the cluster")));
            }
        };
    }
}
