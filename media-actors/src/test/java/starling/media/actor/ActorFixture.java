package starling.media.actor;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import com.typesafe.config.ConfigFactory;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.member.Capabilities;
import starling.core.member.ConnectRules;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightTerms;
import starling.core.member.VideoParameters;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.OpusParameters;
import starling.core.signaling.Placement;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;
import starling.media.actor.branch.BranchActor;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.ScriptedMediaNode;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.features.Features;
import starling.media.move.StandbyNodes;
import starling.media.port.Approval;
import starling.media.port.AuthPort;
import starling.media.port.Clocks;
import starling.media.port.ClusterPort;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeContext;
import starling.media.port.NodeCounters;
import starling.media.port.NodeEvents;
import starling.media.port.ReportIntervals;
import starling.media.port.RpcDesk;
import starling.media.port.SessionPort;
import starling.media.port.Timers;
import starling.testing.VirtualTime;

/** A node's actors with time, media and cluster in the test's hands. */
public final class ActorFixture {
    public static final int NODE_KEY = 4711;
    public static final Duration SESSION_IDLE = Duration.ofSeconds(10);

    /** A cluster that answers as it is told and writes down what it hears. */
    public static final class ScriptedCluster implements ClusterPort {
        public final ConcurrentLinkedQueue<String> heard = new ConcurrentLinkedQueue<>();
        public final LinkedBlockingQueue<BranchNews> news = new LinkedBlockingQueue<>();
        public volatile CompletionStage<Placement> answer = CompletableFuture.completedFuture(new Placement.Here());

        public volatile boolean serves = true;
        /** Whether it tells a branch at once to begin the session that somebody waits for there. */
        public volatile boolean opensSessions = true;
        public volatile Optional<StandbyNodes> standbys = Optional.empty();
        /** The nodes whose machines refuse connections. */
        public final Set<String> exited = ConcurrentHashMap.newKeySet();
        private final NodeTables branches;

        private ScriptedCluster(NodeTables branches) {
            this.branches = branches;
        }

        @Override
        public Optional<StandbyNodes> standbys() {
            return standbys;
        }

        @Override
        public CompletionStage<Boolean> hasExited(NodeLife gone) {
            return CompletableFuture.completedStage(exited.contains(gone.node()));
        }

        @Override
        public boolean serves() {
            return serves;
        }

        @Override
        public CompletionStage<Placement> find(ChannelId channel, boolean redirected) {
            heard.add("find " + channel + " " + redirected);
            return answer;
        }

        @Override
        public CompletionStage<Placement> place(ChannelId channel, boolean redirected, boolean gathered,
                List<String> regions) {
            heard.add("place " + channel + " " + redirected);
            return answer;
        }

        @Override
        public void tell(BranchNews message) {
            news.add(message);
            if (opensSessions && message instanceof BranchNews.SessionState state
                    && state.standing().phase() == BranchNews.SessionPhase.WAITING) {
                branches.tell(state.channel(), new HubNews.OpenSession(state.life(), state.session()));
            }
        }

        @Override
        public void lost(NodeLife gone, ChannelId channel, SessionId session, List<ConnectionId> connections) {
            heard.add("lost " + gone.node() + " " + channel + " " + session + " " + connections);
        }
    }

    public final ActorTestKit kit;
    private final VirtualTime time;
    public final AtomicLong nanos = new AtomicLong(-5_000_000_000L);
    private volatile Duration clockSetBy = Duration.ZERO;
    public final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    public final ScriptedMediaNode media = new ScriptedMediaNode();
    private final Clocks clocks = new Clocks(nanos::get, () -> Instant.EPOCH.plus(clockSetBy).plusNanos(nanos.get()),
            timers());
    public final NodeTables tables;
    public final LocalMembers registry;
    public final ScriptedCluster cluster;
    public final NodeCounters counters = new NodeCounters();
    public final Reports reports = new Reports();
    public volatile AuthPort auth = AuthPort.OPEN;
    public SessionPort sessions = SessionPort.OPEN;
    public final RpcDesk rpc = new RpcDesk();
    public final ScriptedRecorder recorder = new ScriptedRecorder();

    public ActorFixture(ActorTestKit kit) {
        this(kit, new ConnectionLimit(10), false);
    }

    /** @param limit of the standbys */
    public ActorFixture(ActorTestKit kit, ConnectionLimit limit, boolean standbys) {
        tables = new NodeTables(clocks, limit, standbys);
        cluster = new ScriptedCluster(tables);
        registry = new LocalMembers(node(10), tables, null);
        this.kit = kit;
        this.time = VirtualTime.of(kit.system());
    }

    /** One for a whole class of tests: an actor system takes a second to start. */
    public static ActorTestKit startKit() {
        return ActorTestKit.create(VirtualTime.SYNCHRONOUS
                .withFallback(ConfigFactory.parseString("akka.log-dead-letters = off"))
                .withFallback(ConfigFactory.load()));
    }

    public NodeContext node(int maxConnections) {
        return node(new ConnectionLimit(maxConnections));
    }

    public int sockets() {
        return tables.connections.actors().size();
    }

    public NodeContext node(ConnectionLimit limit) {
        // Pacing measures real time: after a pause of the JVM it would begin a join later, on another thread.
        limit.joins().disablePacing();
        SignalingSettings settings = new SignalingSettings("2026.1.0", ClientDefaults.STANDARD,
                new ConnectRules(true, 16_384, false, false, false, false), true, false, true, true,
                KeepAliveSettings.STANDARD, SignalingLimits.STANDARD);
        return new NodeContext(new NodeContext.Settings(NODE_KEY, settings, SESSION_IDLE, ReportIntervals.STANDARD),
                clocks, random, media,
                cluster, limit, NodeEvents.all(tables.events(), counters, reports),
                new Approval((question, client) -> auth.authorize(question, client), sessions), rpc,
                recorder);
    }

    /** The branch of a channel that may have a session on other nodes. */
    public Behavior<BranchCommand> branch(ActorRef<NodeCommand> parent, ChannelId id, Optional<SessionId> session) {
        return BranchActor.create(
                new BranchActor.Parent(node(10), parent, Features.ALL, tables.channels, tables.standbys, tables.lost),
                id, session);
    }

    /** Somebody corrects the clock of day; nothing else changes by that. */
    public void setClock(Duration by) {
        clockSetBy = clockSetBy.plus(by);
    }

    /** The clock and every timer move on. */
    public void pass(Duration duration) {
        nanos.addAndGet(duration.toNanos());
        time.pass(duration);
    }

    /** A member of a session with spotlight; {@code number} is the one it names, 0 = none. */
    public Member spotlight(String channel, Role role, int number) {
        Member plain = member(channel, role, true, true, "");
        MediaTerms media = new MediaTerms(true, OpusParameters.STANDARD, true, Codec.VP8, VideoParameters.NONE, 500);
        Capabilities capabilities = new Capabilities(true, false, true, false, false, false, false);
        return new Member(plain.ids(), plain.role(), true, true, plain.formats(), plain.metadata(), "",
                Optional.of(new Member.Details(media, capabilities, SimulcastTerms.STANDARD,
                        new SpotlightTerms(number, 1, 0), JsonText.NONE, Optional.empty(), ForwardingFilters.NONE)));
    }

    /** A member that sends what its role and the two flags say. */
    public Member member(String channel, Role role, boolean audio, boolean video, String bundle) {
        ConnectionId id = ConnectionId.random(random, NODE_KEY);
        List<CodecFormat> formats = Stream.of(Codec.OPUS, Codec.VP8)
                .filter(codec -> role.sends() && (codec == Codec.OPUS ? audio : video)).map(CodecFormat::standard)
                .toList();
        return new Member(
                new Member.Ids(id, new ClientId(id.value()), new BundleId(bundle.isEmpty() ? id.value() : bundle),
                        new ChannelId(channel)),
                role, audio, video, formats, Member.Metadata.NONE, "", Optional.empty());
    }

    public static Member encrypted(Member plain) {
        return new Member(plain.ids(), plain.role(), plain.audio(), plain.video(), plain.formats(), plain.metadata(),
                plain.soraClient(), plain.details(), plain.names(), plain.given(), true, false);
    }

    /** The machine's, but delayed tasks follow the actors' scheduler, whose time may be virtual. */
    private Timers timers() {
        return (Timers) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Timers.class},
                (proxy, method, args) -> method.getName().equals("after")
                        ? kit.system().scheduler().scheduleOnce((Duration) args[0], (Runnable) args[1],
                                kit.system().executionContext())
                        : method.invoke(Clocks.SYSTEM.timers(), args));
    }
}
