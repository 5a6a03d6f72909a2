package starling.media.actor.connection;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.NodeKey;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.MemberNames;
import starling.core.member.SessionTerms;
import starling.core.signaling.Label;
import starling.core.signaling.Placement;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;
import starling.media.actor.ActorFixture;
import starling.media.actor.LocalMembers;
import starling.media.actor.NodeActor;
import starling.media.actor.NodeTables;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionLimit;
import starling.media.port.MovedConnection;
import starling.media.port.NodeContext;
import starling.media.port.NodeEvents;
import starling.media.port.ReportIntervals;
import starling.media.port.SignalingSocket;

/**
 * A node's actors between which and another's a call moves, and the way to them, on which a test loses and delays steps. All runs on the test's
 * thread: when a call returns, what follows from it has happened.
 */
final class MovingNode implements MoveTarget {
    static final ChannelId ROOM = new ChannelId("room");
    static final SessionId SESSION = SessionId.random(new Random(1));

    final ActorFixture fixture;
    final ScriptedMediaNode media;
    final ScriptedMoves moves;
    final LocalMembers registry;
    final NodeTables tables;
    final ConnectionLimit limit;
    final ActorRef<NodeActor.Command> actor;
    /** What became of connections here, as listeners hear it. */
    final List<String> events = new ArrayList<>();
    Map<String, String> migrationState = Map.of();
    /** What its channel has told. */
    final List<ChannelReport> reports = new ArrayList<>();
    /** Steps that were meant for this node, in their order. */
    final List<MoveRequest> asked = new ArrayList<>();
    /** Steps that do not get here for the time being. */
    final Set<MoveRequest.Step> delayed = EnumSet.noneOf(MoveRequest.Step.class);
    /** Steps whose answers get lost. */
    final Set<MoveRequest.Step> unanswered = EnumSet.noneOf(MoveRequest.Step.class);
    /** What this node answers, or is going to. */
    final List<CompletableFuture<MoveAnswer>> answers = new ArrayList<>();
    /** Whether the channel's bookkeeping answers its branch. */
    boolean attaches = true;
    /** In which that speaks to it. */
    long stream;
    /** Of the local channel that has attached last. */
    long branchLife;
    SessionTerms terms = SessionTerms.NONE;
    private final String name;
    private final List<Runnable> underWay = new ArrayList<>();

    MovingNode(ActorTestKit kit, String name, ConnectionLimit limit, boolean takesPart, boolean standby,
            MemberNames names) {
        this.name = name;
        this.limit = limit;
        fixture = new ActorFixture(kit, limit, standby);
        media = fixture.media;
        moves = new ScriptedMoves(media, name);
        registry = fixture.registry;
        tables = fixture.tables;
        fixture.cluster.opensSessions = false;
        fixture.cluster.answer = CompletableFuture
                .completedFuture(new Placement.Here(Optional.of(SESSION), ChannelCounts.NONE));
        NodeContext usual = fixture.node(limit);
        SignalingSettings signaling = new SignalingSettings("2026.1.0", ClientDefaults.STANDARD,
                usual.settings().signaling().connect(), true, SignalingSettings.NOTIFY_AUDIENCE, false, true, true,
                takesPart, standby, KeepAliveSettings.STANDARD, SignalingLimits.STANDARD, names);
        actor = kit.spawn(NodeActor.create(new NodeContext(
                new NodeContext.Settings(NodeKey.of(name), signaling, ActorFixture.SESSION_IDLE,
                        ReportIntervals.STANDARD),
                usual.clocks(), usual.random(), media, usual.cluster(), limit,
                NodeEvents.all(tables.events(), new Listener()),
                usual.approval(), usual.rpc(), usual.recorder()), tables));
    }

    @Override
    public String region() {
        return node().toLowerCase(Locale.ROOT);
    }

    @Override
    public String node() {
        return name;
    }

    @Override
    public CompletionStage<MoveAnswer> ask(MoveRequest request, Duration patience) {
        CompletableFuture<MoveAnswer> heard = new CompletableFuture<>();
        fixture.kit.system().scheduler().scheduleOnce(patience,
                () -> heard.completeExceptionally(new TimeoutException()), fixture.kit.system().executionContext());
        asked.add(request);
        Runnable arrival = () -> {
            CompletableFuture<MoveAnswer> answer = registry.moves().answer(request).toCompletableFuture();
            answers.add(answer);
            if (!unanswered.contains(request.step())) {
                answer.thenAccept(heard::complete);
            }
            keepBooks();
        };
        if (delayed.contains(request.step())) {
            underWay.add(arrival);
        } else {
            arrival.run();
        }
        return heard;
    }

    /** What was delayed gets here, and nothing is any more. */
    void deliver() {
        List<Runnable> all = List.copyOf(underWay);
        lose();
        all.forEach(Runnable::run);
    }

    /** The same, but for that step. */
    void deliverUntil(MoveRequest.Step next) {
        List<Runnable> all = List.copyOf(underWay);
        lose();
        delayed.add(next);
        all.forEach(Runnable::run);
    }

    /** Does something while the node's actor has other things to do, so that its messages wait. */
    void whileBusy(Runnable action) {
        NodeActor.accept(actor, new SignalingSocket() {
            private boolean done;

            @Override
            public boolean offers() {
                if (!done) {
                    done = true;
                    action.run();
                }
                return false;
            }

            @Override
            public InetAddress client() {
                return InetAddress.getLoopbackAddress();
            }

            @Override
            public boolean send(String text) {
                return false;
            }

            @Override
            public void handled(String text) {}

            @Override
            public void authorize() {}

            @Override
            public void close(int code, String reason) {}
        }).closed();
    }

    /** What was delayed never gets here, and nothing is any more. */
    void lose() {
        delayed.clear();
        underWay.clear();
    }

    /** Answers the branch as a bookkeeping would that knows of nobody elsewhere. */
    void keepBooks() {
        while (attaches && !fixture.cluster.news.isEmpty()) {
            if (fixture.cluster.news.remove() instanceof BranchNews.Summary summary) {
                branchLife = summary.life();
                tables.tell(ROOM, new HubNews.Attached(++stream, summary.life(), SESSION, List.of(),
                        Set.of(), true));
                tables.tell(ROOM, new HubNews.SessionOpen(summary.life(), SESSION, terms));
            }
        }
    }

    /** What clients were sent there, of this type. */
    List<String> sent(Label label, String type) {
        String beginning = "send " + label.channel() + " ";
        return media.calls().stream().filter(call -> call.startsWith(beginning))
                .map(call -> call.substring(beginning.length())).filter(json -> json.contains(type)).toList();
    }

    boolean wasTold(String call) {
        return media.calls().contains(call);
    }

    private final class Listener implements NodeEvents {
        @Override
        public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
            events.add("created");
        }

        @Override
        public void connectionDestroyed(Member member, SessionId session, long durationNanos) {
            events.add("destroyed");
        }

        @Override
        public void connectionMovedAway(MovedConnection moved) {
            events.add("away");
        }

        @Override
        public void connectionMovedHere(MovedConnection moved) {
            events.add("here");
            migrationState = moved.belonging().luggage();
        }

        @Override
        public Map<String, String> checkpointState(ConnectionId connection) {
            return migrationState;
        }

        @Override
        public void reported(ChannelReport report) {
            reports.add(report);
        }
    }
}
