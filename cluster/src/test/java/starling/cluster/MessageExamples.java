package starling.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import starling.cluster.channel.BranchesActor;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.FiltersChanged;
import starling.cluster.channel.ModerationChanged;
import starling.cluster.channel.RecordingChanged;
import starling.cluster.channel.SpotlightChanged;
import starling.cluster.channel.StreamingChanged;
import starling.cluster.journal.LostSession;
import starling.cluster.journal.PurgeReportActor;
import starling.cluster.members.ConnectionEntity;
import starling.cluster.members.MembersActor;
import starling.cluster.members.NodeCalls;
import starling.cluster.membership.MembershipActor;
import starling.cluster.membership.NodeFacts;
import starling.cluster.membership.NodeRef;
import starling.cluster.membership.RelayFacts;
import starling.cluster.move.MoveTally;
import starling.cluster.move.MovesActor;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeStatus;
import starling.cluster.node.NodeUrls;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.overview.NodeOverview;
import starling.cluster.overview.OverviewActor;
import starling.cluster.placement.PlacementRule;
import starling.core.health.Finding;
import starling.core.health.RelayLoss;
import starling.core.health.Stretch;
import starling.core.health.Trouble;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.load.LoadLevel;
import starling.core.media.Choice;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.FilterChange;
import starling.core.member.MemberFacts;
import starling.core.member.RecordingChange;
import starling.core.member.Role;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.rights.ModerationChange;
import starling.core.rights.Rights;
import starling.core.rights.Ruling;
import starling.core.rights.Transfer;
import starling.core.sdp.CodecFormat;
import starling.core.spotlight.FocusCandidate;
import starling.core.spotlight.FocusState;
import starling.core.spotlight.HeardSpeaker;
import starling.core.spotlight.SpotlightChange;
import starling.core.terms.ClientPreferences;
import starling.media.channel.Arrived;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.ConnectionActivity;
import starling.media.channel.FeatureJson;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.Moderated;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.channel.PendingTakeovers;
import starling.media.channel.RecordingPart;
import starling.media.features.filters.FilterPage;
import starling.media.features.state.ChangeState;
import starling.media.features.tickets.GetTicketKey;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturedPart;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionHistory;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.EncodingWish;
import starling.media.members.EndLog;
import starling.media.members.EndOrder;
import starling.media.members.Examined;
import starling.media.members.ExaminedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.MemberMetadata;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.PackedText;
import starling.media.members.RtcStatsPage;
import starling.media.members.SpotlightWish;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;
import starling.media.move.StandbyRequest;
import starling.media.port.Branch;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.streaming.AudioStreamingPort;

/** An example of every message that crosses nodes, the same each time. */
final class MessageExamples {
    static final String SYSTEM = "examples";
    private static final NodeRef NODE = new NodeRef("node-01@127.0.0.1", Long.MIN_VALUE + 1);
    private static final NodeFacts FACTS = new NodeFacts("node-01@127.0.0.1",
            new NodeMembership(-1L, 3, Instant.parse("2026-11-23T15:00:00.123456Z"), true),
            NodeMode.BLOCK_NEW_SESSION, new NodePlaces(17, 5, 5000, new CpuLoad(LoadLevel.BUSY, 75)),
            new NodeUrls("ws://127.0.0.1:5000/signaling", "http://127.0.0.1:3000/"), "2026.1.0",
            new NodeFacts.Sharing(
                    Optional.of(new RelayFacts(Long.MIN_VALUE, "::1", List.of(49010, 49011), "c2VjcmV0")),
                    PlacementRule.ANY_NODE, true, true, true, true, ProtocolLevel.END_LOG.ordinal()),
            Map.of("cluster_relay", "true", "api_token", "salt:hash"));
    private static final ChannelCounts COUNTS = new ChannelCounts(1, 2, 3);
    private static final NodeLife LIFE = new NodeLife("node-02@127.0.0.2", Long.MAX_VALUE);
    private static final ConnectionEntity.Location LOCATION = new ConnectionEntity.Location(LIFE.node(), 2);
    private static final MemberFacts MEMBER = new MemberFacts(
            ConnectionId.random(new Random(1), 7), new ClientId("client"),
            new BundleId("bundle"), Role.SENDONLY, true, true,
            List.of(new CodecFormat(Codec.OPUS, "minptime=10")), "{\"name\":\"x\"}", "[1]", "{}",
            TransportKind.TURN_UDP,
            1234);
    private static final Rights RIGHTS = new Rights(true, true, true, true, true);
    private static final Moderated MODERATED = new Moderated(6, "{\"locked\":true,\"clients\":[]}");
    private static final Arrived ARRIVED = new Arrived(MEMBER.connectionId(), 2, LIFE.node());
    private static final Audience AUDIENCE = new Audience(new ChannelCounts(0, 1, 1_000_000), 1L << 40,
            Optional.of(new Audience.Passage(MEMBER, true)));
    private static final Branch BRANCH = new Branch(new ChannelId("sora \u00e9\ud83d\ude00"),
            SessionId.random(new Random(2)), 4);

    private static final NodeOverview OVERVIEW = new NodeOverview("node-01@127.0.0.1", "2026.1.0",
            NodeStatus.State.READY, NodeMode.NORMAL, true,
            new NodeOverview.Clients(17, 5000, 1, List.of(new NodeOverview.ChannelShare("sora", 17, true))),
            new NodeOverview.LedgerShare("leader", 3, 12, "node-01"),
            List.of(new NodeOverview.RelayEdge("node-02@127.0.0.2", 1, 2, 3, 4, 5, 6, 7)),
            new NodeOverview.Load(LoadLevel.OVERLOADED, 90, 100, 60));

    private static final ListedConnection LISTED = new ListedConnection(BRANCH.channel(), BRANCH.session(),
            MEMBER.clientId(), MEMBER.bundleId(), MEMBER.connectionId(), Role.SENDRECV,
            new ListedConnection.Media(true, true, Optional.of(Codec.OPUS), Optional.empty(), true, true),
            FACTS.membership().memberSince(), "Zo\u00eb");

    private static final HeardSpeaker SPEAKER = new HeardSpeaker(MEMBER.connectionId(), true, 17);
    private static final FocusState FOCUS = new FocusState(3,
            List.of(new FocusState.Place(MEMBER.connectionId(), true)));

    private final ActorRefResolver refs;

    /** @param system named {@value #SYSTEM}, as the asker's address is part of some messages */
    MessageExamples(ActorSystem<?> system) {
        refs = ActorRefResolver.get(system);
    }

    private <T> ActorRef<T> asker() {
        return refs.resolveActorRef("akka://" + SYSTEM + "/user/asker#7");
    }

    List<Object> all() {
        MemberSelection selection = new MemberSelection(BRANCH.channel(), Optional.of(MEMBER.clientId()),
                Optional.of(MEMBER.connectionId()), Optional.of(Role.SENDONLY));
        return List.of(new MembersActor.Count(MemberSelection.all(BRANCH.channel()), asker()),
                new MembersActor.Disconnect(selection, "{\"why\":1}", asker()),
                new MembersActor.Push(selection, "{\"type\":\"push\"}", asker()),
                new MembersActor.EndSession(BRANCH.channel(), BRANCH.session(), asker()),
                new MembersActor.Wish(new EncodingWish(BRANCH.channel(), MEMBER.connectionId(), Optional.empty(),
                        Optional.of(WantedEncodings.NONE)), asker()),
                new MembersActor.WishSpotlight(new SpotlightWish(BRANCH.channel(), MEMBER.connectionId(),
                        Optional.of(MEMBER.connectionId()),
                        Optional.of(new SpotlightWish.Pictures(2, WantedEncodings.NONE))), asker()),
                new MembersActor.Wished(EncodingWish.Outcome.NO_SENDER),
                new MembersActor.Choose(new ChoiceCall(BRANCH.channel(), MEMBER.connectionId(),
                        Optional.of(new Choice(new Choice.Taken(false, false, Optional.empty(), 0),
                                Map.of(MEMBER.connectionId(), new Choice.Taken(true, true, Optional.of(1), 5))))),
                        asker()),
                new MembersActor.Chosen(
                        new ChoiceCall.Outcome(Optional.of(Choice.ALL), List.of(MEMBER.connectionId()))),
                new MembersActor.Examine(BRANCH.channel(), 90, asker()),
                new MembersActor.Health(ExaminedChannel.of(List.of(new Examined(LISTED, List.of(new Finding(
                        Trouble.UPLINK_LOSS, MEMBER.connectionId(), Optional.of(MEMBER.connectionId()),
                        Optional.of(MediaKind.VIDEO), FACTS.membership().memberSince(),
                        Optional.of(FACTS.membership().memberSince()), Map.of("lost_percent", 48)),
                        new Finding(Trouble.B_FRAMES, MEMBER.connectionId(), Optional.empty(),
                                Optional.of(MediaKind.VIDEO),
                                FACTS.membership().memberSince(), Optional.empty(), Map.of())))),
                        List.of(new RelayLoss("node-02@127.0.0.2", FACTS.membership().memberSince(), 50)))),
                new MembersActor.AskHistory(MEMBER.connectionId(), asker()),
                new MembersActor.History(new ConnectionHistory(List.of(new Stretch(60, 50, 1, 2, 3_000, 20)),
                        List.of(new ConnectionHistory.Track(MEMBER.connectionId(), MediaKind.AUDIO,
                                List.of(new Stretch(10, 10, 0, 0, 40, 90)))))),
                new MembersActor.Ask(new ResourceRequest(MEMBER.connectionId(), "secret", Optional.of("token"), "PATCH",
                        Optional.of("*"), "a=end-of-candidates"), asker()),
                new MembersActor.Asked(new ResourceAnswer(200, "\"2\"", "a=ice-ufrag:abcd")),
                new MembersActor.ListConnections(Optional.of(BRANCH.channel()), Optional.of(MEMBER.connectionId()),
                        asker()),
                new MembersActor.ListSessions(Optional.empty(), Optional.of(BRANCH.channel()), asker()),
                new MembersActor.ListStatistics(Optional.empty(), Optional.of(MEMBER.clientId()), Optional.empty(),
                        asker()),
                new MembersActor.ListRtcStats(Optional.of(BRANCH.channel()), Optional.empty(), asker()),
                new MembersActor.RtcStats(new RtcStatsPage(List.of(
                        new ConnectionRtcStats(LISTED, FACTS.membership().memberSince(),
                                // Another zlib packs it in another way.
                                new PackedText(Base64.getDecoder().decode("eAGLrlbKTFGyUkpUqo0FABfzA6E="), 12))),
                        false)),
                new MembersActor.Reached(true, 3), new MembersActor.Connections(List.of(LISTED)),
                new MembersActor.Metadata(
                        List.of(new MemberMetadata(MEMBER.connectionId(), MEMBER.clientId(), MEMBER.bundleId(), "{}"))),
                new MembersActor.ListMetadata(BRANCH.channel(), Optional.of(MEMBER.connectionId()), asker()),
                new MembersActor.Statistics(
                        List.of(new MembersActor.Counted(LISTED, Map.of("rtp.total_sent_bytes", 1L << 40)))),
                new MembersActor.Sessions(List.of(
                        new ListedSession(BRANCH.channel(), BRANCH.session(), FACTS.membership().memberSince(), 1, 2, 3,
                                "{}", true))),
                new MembershipActor.Report(FACTS),
                new BranchesActor.FindBranch(new ChannelId("sora"), asker(), Set.of()),
                new BranchesActor.FindBranch(new ChannelId("sora"), asker(), Set.of(7L)),
                new MembersActor.Reached(true, 3, Optional.of(List.of(NODE.name())), List.of(LIFE.node())),
                new MembersActor.AskEnds(Optional.of(new EndLog.End(MemberSelection.all(BRANCH.channel()), "", 1)),
                        asker()),
                new MembersActor.Ends(
                        new EndLog.Page(List.of(new EndLog.End(MemberSelection.all(BRANCH.channel()), "REMOVED", 1000)),
                                true, true)),
                new MembersActor.AskOrders(List.of(BRANCH.channel()), asker()),
                new MembersActor.Orders(List.of(new EndOrder.Aged(new EndOrder(MemberSelection.all(BRANCH.channel()),
                        Optional.of(BRANCH.session()), "{}", true), 1500))),
                new ChannelActor.BranchSays(NODE, new BranchNews.Summary(BRANCH.channel(), 1, 1, BRANCH.session(), 0,
                        COUNTS, NewsPage.ONLY, List.of())
                        .with(Optional
                                .of(new PendingTakeovers(List.of(MEMBER.connectionId()), List.of(MEMBER.clientId()))))),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Checked(1, 2, 3, Optional.empty(), Optional.of(List.of()))),
                new ChannelActor.Place(NODE, true, true, asker()),
                new ChannelActor.Find(BRANCH.channel(), NODE, true, asker()), new ChannelActor.NoBranch(NODE),
                new ChannelActor.BranchSays(NODE, new BranchNews.Summary(BRANCH.channel(), 5, 6, BRANCH.session(), 2,
                        COUNTS, NewsPage.ONLY, List.of(MEMBER), AUDIENCE)),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.Metadata(BRANCH.channel(), 1, 2, MEMBER.connectionId(), "{}")),
                new ChannelActor.BranchSays(NODE, new BranchNews.Change(BRANCH.channel(), 5, 7, 2, COUNTS,
                        List.of(MEMBER), List.of(MEMBER.connectionId()), AUDIENCE)),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.Check(BRANCH.channel(), 5, 7, 2, COUNTS, -9, AUDIENCE, true)),
                new ChannelActor.BranchSays(NODE, new BranchNews.Closed(BRANCH.channel(), 5)),
                new ChannelActor.BranchSays(NODE, new BranchNews.Summary(BRANCH.channel(), 1, 1, BRANCH.session(), 0,
                        COUNTS, NewsPage.ONLY, List.of()), true),
                new ChannelActor.BranchSays(NODE, new BranchNews.Filters(BRANCH.channel(), 5, 6, "[{}]")),
                new ChannelActor.ChangeFilters(NODE, FilterChange.delete("default"), asker()),
                new FiltersChanged(true, Optional.of(FilterChange.Problem.NOT_FOUND), new HubNews.Filters(5, 6, "[]")),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Filters(5, 6, "[]")),
                new MembersActor.ListFilters(BRANCH.channel(), true, Optional.of(MEMBER.connectionId()),
                        asker()),
                new MembersActor.Filters(new FilterPage(6, "[]", List.of(new FilterPage.Receiver(
                        MEMBER.connectionId(), "[]", List.of(MEMBER.connectionId()), List.of())), true)),
                new ChannelActor.BranchSays(NODE, new BranchNews.Recording(BRANCH.channel(), 5, 6, "{}")),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Recording(5, 6, "{}")),
                new ChannelActor.ChangeRecording(NODE, new RecordingChange("{}", 1L << 40), asker()),
                new RecordingChanged(true, Optional.of(RecordingChange.Problem.NOT_RECORDED), ""),
                new ChannelActor.BranchSays(NODE, new BranchNews.Heard(BRANCH.channel(), 5, 1, List.of(SPEAKER))),
                new ChannelActor.BranchSays(NODE, new BranchNews.Speaking(BRANCH.channel(), 5,
                        List.of(new FocusCandidate(MEMBER.connectionId(), 9, 5, 2)))),
                new ChannelActor.BranchSays(NODE, new BranchNews.Focus(BRANCH.channel(), 5, 6, FOCUS)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Heard(5, List.of(SPEAKER))),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Focus(5, 6, FOCUS)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.FocusSoon(5, MEMBER.connectionId())),
                new ChannelActor.ChangeSpotlight(NODE,
                        SpotlightChange.of(SpotlightChange.Kind.FOCUS_FIXED, MEMBER.connectionId()), asker()),
                new ChannelActor.ChangeSpotlight(NODE, SpotlightChange.number(3), asker()),
                new SpotlightChanged(SpotlightChange.Outcome.DONE),
                new MovesActor.Take(new MoveRequest(MEMBER.connectionId(), Long.MIN_VALUE, MoveRequest.Step.PART, 2,
                        new byte[]{'{', '}'}), asker()),
                new MovesActor.Taken(new MoveAnswer("it is full", new byte[]{'{', '}'})),
                new MovesActor.Hand(MemberSelection.of(BRANCH.channel(), MEMBER.connectionId()), LIFE.node(), asker()),
                new MovesActor.StandBy(new StandbyRequest(MEMBER.connectionId(), Long.MIN_VALUE,
                        StandbyRequest.Step.COPY, new byte[]{'{', '}'}), asker()),
                new MovesActor.FindArrivals(List.of(MEMBER.connectionId()), asker()),
                new MovesActor.Arrivals(Map.of(MEMBER.connectionId().value(), 2), true),
                new NodeCalls.Request("{\"operation\":\"list\"}", asker()),
                new NodeCalls.Response(new byte[]{'{', '}'}, "why"),
                new MoveTally(3, Map.of("it needs its WebSocket", 2)),
                new MembersActor.Locate(MEMBER.connectionId(), asker()),
                new MembersActor.AskEpoch(MEMBER.connectionId(), asker()), new MembersActor.Epoch(Optional.of(2), true),
                new ConnectionEntity.Locate(asker()), new ConnectionEntity.Located(Optional.of(LOCATION), true, true),
                new ConnectionEntity.Arrived(LOCATION), new ConnectionEntity.Ended(LOCATION.node()),
                new ConnectionEntity.BeginMove(Long.MIN_VALUE, LOCATION, asker()),
                new ConnectionEntity.Decision(ConnectionEntity.Verdict.STALE),
                new ConnectionEntity.EndMove(Long.MIN_VALUE, Optional.of(LOCATION)),
                new MembersActor.StartCapture(
                        new CaptureOrder(MEMBER.connectionId(), "c0ffee", 600, true, "alice at 192.0.2.7"), asker()),
                new MembersActor.TakeCapture(MEMBER.connectionId(), "c0ffee", true, asker()),
                new MembersActor.Captured(new CapturedPart(CapturedPart.State.CONNECTION_ENDED, 20_000,
                        new byte[]{0x0A, 0x0D, 0x0D, 0x0A}, 1L << 33, 1)),
                new ChannelActor.BranchSays(NODE, new BranchNews.Streaming(BRANCH.channel(), 5, 6, true)),
                new ChannelActor.BranchSays(NODE, new BranchNews.ToListeners(BRANCH.channel(), 5, "{}", true)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Streaming(5, 6, true)),
                new ChannelActor.BranchSays(NODE, new BranchNews.Sparing(BRANCH.channel(), 5)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Sparing(5)),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.Activity(BRANCH.channel(), 5, true, List.of(activity()))),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Activity(5, true, List.of(activity()))),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.ToListeners("{}", true)),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.SessionOpen(5, BRANCH.session(), SessionTerms.NONE.streamed(true))),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.Summary(BRANCH.channel(), 5, 6, BRANCH.session(), 0, ChannelCounts.NONE,
                                new NewsPage(0, 1), List.of()).behind(6, Map.of())),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.Summary(BRANCH.channel(), 5, 6, BRANCH.session(), 0, ChannelCounts.NONE,
                                new NewsPage(0, 1), List.of()).behind(0, Map.of("channel-state", 3L))),
                new ChannelActor.BranchSays(NODE, new BranchNews.Moderation(BRANCH.channel(), 5, MODERATED)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Moderation(5, MODERATED)),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.SessionOpen(5, BRANCH.session(), SessionTerms.NONE, 6)),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Change(5, 6, LIFE,
                                List.of(new MemberFacts(MEMBER.connectionId(), MEMBER.clientId(), MEMBER.bundleId(),
                                        Role.RECVONLY, true, true, List.of(), "", "", "", TransportKind.TURN_UDP, 1, 0,
                                        Optional.of(RIGHTS), false, false)),
                                List.of())),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Change(5, 6, LIFE,
                                List.of(new MemberFacts(MEMBER.connectionId(), MEMBER.clientId(), MEMBER.bundleId(),
                                        Role.SENDONLY, true, false, MEMBER.formats(), "", "", "",
                                        TransportKind.TURN_UDP,
                                        1, 0, Optional.empty(), true, false)),
                                List.of())),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Change(5, 6, LIFE,
                                List.of(new MemberFacts(MEMBER.connectionId(), MEMBER.clientId(), MEMBER.bundleId(),
                                        Role.RECVONLY, true, true, List.of(), "", "", "", TransportKind.TURN_UDP, 1, 0,
                                        Optional.of(RIGHTS), false, true)),
                                List.of())),
                new ChannelActor.ChangeModeration(new ModerationChange(ModerationChange.Kind.RULE,
                        Optional.of(MEMBER.clientId()),
                        new Ruling(Map.of("moderate", true), Map.of(MediaKind.AUDIO, true), "why"),
                        Optional.of(new ModerationChange.Caller(MEMBER.clientId(), RIGHTS))), asker()),
                new ModerationChanged(Optional.of(BRANCH.session()), Optional.of(ModerationChange.Problem.NO_MODERATOR),
                        MODERATED, List.of(LIFE.node())),
                new MembersActor.Moderate(new ModerationOrder(BRANCH.channel(), BRANCH.session(), MODERATED,
                        Optional.of(new ModerationOrder.Removal(MEMBER.clientId(), "why", true))), asker()),
                new ChannelActor.ChangeStreaming(NODE, true, asker()), new StreamingChanged(true, true),
                new MembersActor.ListSubscriptions(BRANCH.channel(),
                        Optional.of(new ConnectionId(BRANCH.session().value())), asker()),
                new MembersActor.Subscriptions(
                        List.of(new AudioStreamingPort.Subscription(new ConnectionId(BRANCH.session().value()), true))),
                new MembersActor.TellRecorder(new RecordingId(BRANCH.session().value()),
                        new RecordingPart(List.of("{\"a\":1}"), List.of("{}"), true), asker()),
                new MembersActor.AskRecorder(new RecordingId(BRANCH.session().value()), 100, asker()),
                new MembersActor.Recorded(new RecordingPart(List.of(), List.of("{}"), true, true)),
                new MembersActor.Recorded(new RecordingPart(List.of("{\"a\":1}"), List.of("{}"), true)),
                new ChannelActor.BranchSays(NODE, new BranchNews.SessionState(BRANCH.channel(), 5, 6,
                        BRANCH.session(),
                        new BranchNews.Standing(BranchNews.SessionPhase.OPEN, new SessionTerms(3, "[1.10]", "[]", "{}",
                                Optional.of(new SessionSpotlight(3, true, 1))), true),
                        List.of(MEMBER.connectionId()), NewsPage.ONLY)),
                new ChannelActor.BranchSays(NODE, new BranchNews.SessionFailed(BRANCH.channel(), 5)),
                new ChannelActor.BranchSays(NODE, new BranchNews.SeatsWanted(BRANCH.channel(), 5, 6,
                        List.of(MEMBER.connectionId()))),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.SeatLeft(BRANCH.channel(), 5, MEMBER.connectionId())),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Attached(1, 5, BRANCH.session(),
                        List.of(LIFE), Set.of("node-03@127.0.0.3"), true, Optional.of(AUDIENCE))),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Listing(1, 1, LIFE, NewsPage.ONLY, List.of(MEMBER))),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Metadata(1, 2, LIFE, MEMBER.connectionId(), "{}")),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Change(1, 2, LIFE, List.of(MEMBER),
                        List.of(MEMBER.connectionId()), Optional.of(AUDIENCE))),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.Checked(1, 3, Long.MIN_VALUE, Optional.of(AUDIENCE))),
                new ChannelActor.BranchSays(NODE, new BranchNews.Change(BRANCH.channel(), 5, 7, 2, COUNTS,
                        List.of(MEMBER.moved(2)), List.of(), AUDIENCE.withAway(Optional.of(COUNTS)), List.of(ARRIVED))),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Change(1, 2, LIFE, List.of(MEMBER.moved(2)),
                        List.of(), Optional.of(AUDIENCE.withAway(Optional.of(COUNTS))), List.of(ARRIVED))),
                new ChannelActor.BranchSays(NODE, new BranchNews.SessionState(BRANCH.channel(), 5, 6, BRANCH.session(),
                        new BranchNews.Standing(BranchNews.SessionPhase.OPEN, SessionTerms.NONE, false, true, true),
                        List.of(), NewsPage.ONLY)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.AttachAgain(5)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.OpenSession(5, BRANCH.session())),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.SessionOpen(5, BRANCH.session(), SessionTerms.NONE)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.SessionOpening(5)),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.SessionFailed(5, BRANCH.session())),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Seats(5, 6,
                        List.of(MEMBER.connectionId()), List.of())),
                new BranchesActor.ToBranch(BRANCH.channel(), new HubNews.Teller(5, true)),
                new ChannelActor.Request("example.set", "{}", asker()), new ChannelActor.Answer(Optional.of("{}")),
                new ChannelActor.BranchSays(NODE,
                        new BranchNews.State(BRANCH.channel(), 5, new FeatureState("example", 6, "{}"))),
                new BranchesActor.ToBranch(BRANCH.channel(),
                        new HubNews.State(5, new FeatureState("example", 6, "{}"))),
                new ChannelActor.Request("channel-state.change",
                        FeatureJson.write(new ChangeState(Optional.of("{}"), Optional.of(3L),
                                Optional.of(new ModerationChange.Caller(MEMBER.clientId(), RIGHTS)))),
                        asker()),
                new ChannelActor.Answer(Optional.of(FeatureJson
                        .write(new ChangeState.Outcome(Optional.of(ChangeState.Problem.VERSION_MISMATCH), 4, "{}")))),
                new ChannelActor.Request("ticket-key.get", FeatureJson.write(new GetTicketKey("random")), asker()),
                new ChannelActor.Answer(Optional.of(FeatureJson.write(new GetTicketKey.Key("random")))),
                new MembersActor.Send(MemberSelection.of(BRANCH.channel(), MEMBER.clientId()),
                        new Transfer(new ChannelId("other"), true), asker()),
                new MembersActor.Dismissed(List.of(new MembersActor.Dismissal(BRANCH.channel(), MEMBER.clientId(),
                        MEMBER.connectionId(), "REMOVED spam", 1000))),
                new ChannelActor.Stop(),
                new ChannelActor.Placed(NODE, "ws://127.0.0.1:5000/signaling", Optional.of(BRANCH.session()),
                        COUNTS),
                new ChannelActor.Refused(CloseReason.CONNECTION_LIMIT),
                new OverviewActor.Describe(asker()), new OverviewActor.Described(OVERVIEW),
                new PurgeReportActor.Take("node-01@127.0.0.1", asker()),
                new PurgeReportActor.Taken("node-01@127.0.0.1", asker(),
                        List.of(new LostSession(BRANCH.channel(), BRANCH.session(), 2,
                                List.of(ConnectionId.random(new Random(1), 7))))));
    }

    private static ConnectionActivity activity() {
        return new ConnectionActivity(new ConnectionId("HG1001TNTD5VSCZ02YAN3N45VM"), 1, true,
                new ConnectionActivity.Status(2, Optional.of(new ClientPreferences.Muted(true, true)),
                        List.of(320 << 16 | 180)),
                Optional.of(Map.of("hand", "up")));
    }
}
