package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.MediaKind;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.Role;
import starling.core.rights.Moderation;
import starling.core.rights.Ruling;
import starling.core.terms.SignalingSettings;
import starling.media.actor.ActorFixture;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.actor.roster.Deadline;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.MembersHash;
import starling.media.channel.Moderated;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.features.moderation.LocalModeration;
import starling.media.members.EndOrder;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.OrderPort;

/** A branch and what it tells and hears of the others through the channel's bookkeeping. */
class RemoteBranchTest {
    private static final NodeLife OTHER = new NodeLife("node-02@127.0.0.2", 22);
    private static final long STREAM = 77;

    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private final SessionId session = SessionId.random(fixture.random);
    private final Member viewer = fixture.member(TestBranch.ROOM, Role.RECVONLY, true, true, "");
    private TestBranch branch;

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @BeforeEach
    void startChannel() throws InterruptedException {
        branch = new TestBranch(fixture);
    }

    @AfterEach
    void stopChannel() {
        kit.stop(branch.actor);
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldTellWhoCameAndWentHere() throws Exception {
        enter();

        BranchNews.Change joined = heard(BranchNews.Change.class);
        assertEquals(List.of(viewer.connectionId()), joined.joined().stream().map(MemberFacts::connectionId).toList());
        assertEquals(1, joined.counts().recvonly());
        branch.leaves(viewer);
        BranchNews.Change left = heard(BranchNews.Change.class);
        assertEquals(List.of(viewer.connectionId()), left.left());
        assertEquals(joined.revision() + 1, left.revision());
        kit.stop(branch.actor);
        assertEquals(branch.life, heard(BranchNews.Closed.class).life());
    }

    @Test
    void shouldTakeMembersElsewhereForMembers() throws Exception {
        attached();
        enter();
        branch.inbox.expectMessageClass(ConnectionCommand.Notified.class);
        MemberFacts sender = facts(Role.SENDONLY);

        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(sender)));

        ConnectionCommand.PeersChanged wanted = branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class);
        assertEquals(2, wanted.wanted().size());
        assertEquals(sender.connectionId(), wanted.wanted().get(0).source().connection());
        JsonNode created = notified("connection.created");
        assertEquals(sender.connectionId().value(), created.path("connection_id").asText());
        assertEquals(session.value(), created.path("session_id").asText());
        assertEquals(1, created.path("channel_sendonly_connections").asInt());
        assertEquals(1, created.path("channel_recvonly_connections").asInt());

        branch.hears(new HubNews.Change(STREAM, 2, OTHER, List.of(), List.of(sender.connectionId())));

        assertEquals(List.of(), branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class).wanted());
        assertEquals(0, notified("connection.destroyed").path("channel_sendonly_connections").asInt());
    }

    @ParameterizedTest
    @CsvSource({"true, 4", "false, 2"})
    void shouldOfferEncryptedTracksOnlyToAnEncryptedReceiver(boolean encrypted, int tracks) throws Exception {
        attached();
        Member sender = ActorFixture.encrypted(elsewhere(Role.SENDONLY, new BundleId("other")));
        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY,
                List.of(MemberFacts.of(sender, TransportKind.TURN_UDP, 0).aged(1).moved(1), facts(Role.SENDONLY))));

        branch.enter(encrypted ? ActorFixture.encrypted(viewer) : viewer);
        branch.inbox.expectMessageClass(ConnectionCommand.Joined.class);

        assertEquals(tracks, branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class).wanted().size());
    }

    /** Two tabs of one person, through different nodes. */
    @Test
    void shouldShowOthersToAMemberButNotItsOwnBundle() throws Exception {
        attached();
        enter();
        branch.inbox.expectMessageClass(ConnectionCommand.Notified.class);
        MemberFacts secondTab = MemberFacts.of(elsewhere(Role.SENDRECV, viewer.bundleId()), TransportKind.TURN_UDP, 0);
        MemberFacts somebody = facts(Role.SENDRECV);

        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(secondTab, somebody)));

        assertEquals(Set.of(somebody.connectionId()),
                branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class).wanted().stream()
                        .map(track -> track.source().connection()).collect(Collectors.toSet()));
        JsonNode created = notified("connection.created");
        assertEquals(somebody.connectionId().value(), created.path("connection_id").asText());
        assertEquals(3, created.path("channel_connections").asInt());

        branch.hears(new HubNews.Change(STREAM, 2, OTHER, List.of(), List.of(secondTab.connectionId())));
        branch.hears(new HubNews.Change(STREAM, 3, OTHER, List.of(), List.of(somebody.connectionId())));

        assertEquals(List.of(), branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class).wanted());
        assertEquals(somebody.connectionId().value(),
                notified("connection.destroyed").path("connection_id").asText());
    }

    @Test
    void shouldTellNewcomersOfMembersElsewhere() throws Exception {
        attached();
        MemberFacts sender = facts(Role.SENDRECV);
        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(sender)));

        enter();

        assertEquals(2, branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class).wanted().size());
        JsonNode created = notified("connection.created");
        assertEquals(1, created.path("data").size());
        assertEquals(sender.connectionId().value(), created.path("data").get(0).path("connection_id").asText());
    }

    @Test
    void shouldTellOnceThatTheMembersOfALostNodeAreGone() throws Exception {
        attached();
        enter();
        branch.inbox.expectMessageClass(ConnectionCommand.Notified.class);
        MemberFacts lost = facts(Role.RECVONLY);
        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(lost)));
        notified("connection.created");

        branch.actor.tell(new BranchCommand.NodeGone(OTHER));
        notified("connection.destroyed");
        branch.hears(new HubNews.Listing(STREAM, 2, OTHER, NewsPage.ONLY, List.of(lost)));
        branch.hears(new HubNews.Change(STREAM, 3, OTHER, List.of(), List.of(lost.connectionId())));

        branch.inbox.expectNoMessage(Duration.ofMillis(100));
        assertEquals(
                List.of("lost " + OTHER.node() + " " + TestBranch.ROOM + " " + session + " [" + lost.connectionId()
                        + "]"),
                List.copyOf(fixture.cluster.heard));
    }

    /** Either this node sees the removal, or both were removed and this one rejoins first. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepASenderWhoseNodeRejoins(boolean seesRemoval) throws Exception {
        MemberFacts sender = arrivingSender();
        if (seesRemoval) {
            branch.actor.tell(new BranchCommand.NodeGone(OTHER));
        } else {
            attachedAloneTwice();
        }
        assertNothingSent();
        NodeLife again = new NodeLife(OTHER.node(), 23);
        branch.hears(new HubNews.Attached(STREAM + 2, branch.life, session, List.of(again), Set.of(), true));
        branch.hears(new HubNews.Listing(STREAM + 2, 1, again, NewsPage.ONLY, List.of(sender)));
        assertNothingSent();

        fixture.media.arriving.clear();
        assertNothingSent();
    }

    @Test
    void shouldKeepAnUnlistedSenderOnlyWhileItsPacketsArrive() throws Exception {
        arrivingSender();
        branch.actor.tell(new BranchCommand.NodeGone(OTHER));
        assertNothingSent();

        fixture.media.arriving.clear();
        fixture.pass(Deadline.MEDIA.duration());

        assertSenderLeft();
    }

    @ParameterizedTest
    @ValueSource(strings = {"before the removal", "after it", "missed by this node"})
    void shouldKeepNoKickedSender(String when) throws Exception {
        EndOrder kick = new EndOrder(MemberSelection.of(new ChannelId(TestBranch.ROOM), arrivingSender().clientId()),
                Optional.empty(), "", false);
        OrderPort orders = fixture.registry.orders();
        if (when.startsWith("before")) {
            orders.record(kick);
        }
        attachedAloneTwice();
        if (when.startsWith("after")) {
            orders.record(kick);
        } else if (when.startsWith("missed")) {
            orders.replay(new EndOrder.Aged(kick, 60_000)); // older than the sender
            assertNothingSent();
            orders.replay(new EndOrder.Aged(kick, 100));
        }

        assertSenderLeft();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepBlockedWhatABanOrMuteForbids(boolean ban) throws Exception {
        MemberFacts sender = arrivingSender();
        branch.actor.tell(new BranchCommand.NodeGone(OTHER));

        branch.hears(new HubNews.Moderation(branch.life, new Moderated(1, new Moderation(false,
                Map.of(sender.clientId(), ban ? Ruling.bar("") : Ruling.mute(MediaKind.AUDIO, false))).text())));

        assertEquals(ban ? 2 : 1, branch.inbox.expectMessageClass(StreamChange.Blocked.class).sources().size());
    }

    private MemberFacts arrivingSender() throws Exception {
        attached();
        enter();
        notified("connection.created");
        MemberFacts sender = facts(Role.SENDONLY);
        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(sender)));
        branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class);
        notified("connection.created");
        fixture.media.arriving.add(sender.connectionId());
        return sender;
    }

    private void attachedAloneTwice() {
        for (int i = 0; i < 2; i++) {
            branch.hears(new HubNews.Attached(STREAM + 1, branch.life, session, List.of(), Set.of(), true));
        }
    }

    private void assertNothingSent() {
        awaitMailbox();
        fixture.pass(Deadline.MEDIA.duration());
        awaitMailbox();
        branch.inbox.expectNoMessage(Duration.ofMillis(20));
    }

    /** An order for another session changes nothing, and is answered in turn. */
    private void awaitMailbox() {
        ChannelId room = new ChannelId(TestBranch.ROOM);
        fixture.registry.ask(room, new LocalModeration.Enforce(
                new ModerationOrder(room, SessionId.random(fixture.random), Moderated.NONE, Optional.empty())))
                .toCompletableFuture().join();
    }

    private void assertSenderLeft() throws Exception {
        assertEquals(List.of(), branch.inbox.expectMessageClass(ConnectionCommand.PeersChanged.class).wanted());
        notified("connection.destroyed");
    }

    @Test
    void shouldAttachAgainWhenAMessageWasLost() throws Exception {
        attached();
        fixture.pass(BranchContext.ATTACH_DISTANCE);

        branch.hears(new HubNews.Change(STREAM, 2, OTHER, List.of(facts(Role.RECVONLY)), List.of()));

        assertEquals(branch.life, heard(BranchNews.Summary.class).life());
    }

    /** A hung node wakes after its removal, and its coordinator answers a summary that has waited in the socket. */
    @ParameterizedTest
    @ValueSource(strings = {"listing", "change", "metadata"})
    void shouldAttachAgainAfterALateAnswerOfAReplacedCoordinator(String next) throws Exception {
        MemberFacts sender = facts(Role.SENDONLY);
        attached();
        fixture.pass(BranchContext.ATTACH_DISTANCE);
        branch.hears(new HubNews.Attached(STREAM - 1, branch.life, session, List.of(), Set.of(), true));

        branch.hears(switch (next) {
            case "listing" -> new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(sender));
            case "change" -> new HubNews.Change(STREAM, 1, OTHER, List.of(sender), List.of());
            default -> new HubNews.Metadata(STREAM, 1, OTHER, sender.connectionId(), "{}");
        });

        assertEquals(branch.life, heard(BranchNews.Summary.class).life());
    }

    @Test
    void shouldAttachAgainWhenACheckDoesNotAgree() throws Exception {
        attached();
        fixture.pass(BranchContext.ATTACH_DISTANCE);
        MemberFacts there = facts(Role.RECVONLY);
        branch.hears(new HubNews.Listing(STREAM, 1, OTHER, NewsPage.ONLY, List.of(there)));

        branch.hears(new HubNews.Checked(STREAM, 2, MembersHash.of(there.connectionId())));
        branch.hears(new HubNews.Checked(STREAM, 3, MembersHash.of(there.connectionId()) + 1));

        assertEquals(branch.life, heard(BranchNews.Summary.class).life());
    }

    /** Other nodes are told how many there are, and of one of them. */
    @Test
    void shouldOnlyCountTheAudienceOfALargeChannel() throws Exception {
        attached(audience(SignalingSettings.NOTIFY_AUDIENCE - 1));
        enter();
        assertEquals(List.of(viewer.connectionId()),
                heard(BranchNews.Change.class).joined().stream().map(MemberFacts::connectionId).toList());

        Member second = branch.enter(fixture.member(TestBranch.ROOM, Role.RECVONLY, true, true, ""));

        BranchNews.Check counted = heard(BranchNews.Check.class);
        assertTrue(counted.brief());
        assertEquals(1, counted.audience().counts().recvonly());
        assertEquals(second.connectionId(), counted.audience().latest().orElseThrow().member().connectionId());

        branch.leaves(second);
        branch.enter(fixture.member(TestBranch.ROOM, Role.RECVONLY, true, true, ""));
        branch.enter(fixture.member(TestBranch.ROOM, Role.SENDONLY, true, true, ""));
        BranchNews.Change sender = heard(BranchNews.Change.class);
        assertEquals(1, sender.joined().size());
        assertEquals(new ChannelCounts(0, 0, 1), sender.audience().counts());
        assertEquals(2, sender.audience().total());
    }

    @Test
    void shouldTellHowLargeTheAudienceElsewhereIs() throws Exception {
        attached(audience(999_999));
        enter();
        assertEquals(1_000_000, notified("connection.created").path("channel_recvonly_connections").asInt());
        MemberFacts last = facts(Role.RECVONLY);
        fixture.pass(ChannelEvents.AUDIENCE_INTERVAL);

        branch.hears(new HubNews.Checked(STREAM, 1, 0, Optional.of(
                audience(500_000).withLatest(Optional.of(new Audience.Passage(last, true))))));

        JsonNode gone = notified("connection.destroyed");
        assertEquals(last.connectionId().value(), gone.path("connection_id").asText());
        assertEquals(500_001, gone.path("channel_recvonly_connections").asInt());
    }

    /** A node with viewers is gone, or who came last is of this node. */
    @Test
    void shouldTellHowManyThereAreEvenIfNobodyIsNamed() throws Exception {
        attached(audience(999_999));
        enter();
        notified("connection.created");

        branch.hears(new HubNews.Checked(STREAM, 1, 0, Optional.of(audience(500_000))));
        assertEquals(500_001, notified("connection.updated").path("channel_recvonly_connections").asInt());

        attached(audience(400_000));
        assertEquals(400_001, notified("connection.updated").path("channel_recvonly_connections").asInt());
    }

    @Test
    void shouldListEverybodyWhenTheChannelIsSmallAgain() throws Exception {
        attached(audience(SignalingSettings.NOTIFY_AUDIENCE));
        enter();
        assertEquals(1, heard(BranchNews.Check.class).audience().counts().recvonly());

        branch.hears(
                new HubNews.Checked(STREAM, 1, 0, Optional.of(audience(SignalingSettings.NOTIFY_AUDIENCE / 2 - 1))));

        BranchNews.Change listed = heard(BranchNews.Change.class);
        assertEquals(viewer.connectionId(), listed.joined().get(0).connectionId());
        assertEquals(Audience.NONE, listed.audience());
    }

    /** One of the version before, which other branches know nothing from but lists. */
    @Test
    void shouldListEverybodyForABookkeepingThatDoesNotCount() throws Exception {
        attached(audience(SignalingSettings.NOTIFY_AUDIENCE));
        enter();
        heard(BranchNews.Check.class);

        attached();
        branch.hears(new HubNews.Checked(STREAM, 1, 0));
        assertEquals(1, heard(BranchNews.Change.class).joined().size(), "the viewer who was only counted");
        branch.enter(fixture.member(TestBranch.ROOM, Role.RECVONLY, true, true, ""));

        assertEquals(1, heard(BranchNews.Change.class).joined().size(), "the next viewer");
    }

    @Test
    void shouldTakeOverTheSessionOfTheChannel() throws Exception {
        attached();

        branch.enter(viewer);

        assertEquals(session, branch.inbox.expectMessageClass(ConnectionCommand.Joined.class).session());
    }

    private void attached() {
        branch.hears(new HubNews.Attached(STREAM, branch.life, session, List.of(OTHER), Set.of(), true));
    }

    private void attached(Audience elsewhere) {
        branch.hears(new HubNews.Attached(STREAM, branch.life, session, List.of(OTHER), Set.of(), true,
                Optional.of(elsewhere)));
    }

    private static Audience audience(int viewers) {
        return new Audience(new ChannelCounts(0, 0, viewers), viewers, Optional.empty());
    }

    private void enter() {
        branch.enter(viewer);
        branch.inbox.expectMessageClass(ConnectionCommand.Joined.class);
    }

    private MemberFacts facts(Role role) {
        return MemberFacts.of(elsewhere(role, new BundleId("of nobody here")), TransportKind.TURN_UDP, 0);
    }

    private Member elsewhere(Role role, BundleId bundle) {
        Member here = fixture.member(TestBranch.ROOM, role, true, true, bundle.value());
        ConnectionId id = ConnectionId.random(fixture.random, ActorFixture.NODE_KEY + 1);
        return new Member(new Member.Ids(id, here.clientId(), here.bundleId(), here.channelId()), role, true, true,
                here.formats(), here.metadata(), "", Optional.empty());
    }

    private JsonNode notified(String eventType) throws Exception {
        JsonNode event = new JsonMapper()
                .readTree(branch.inbox.expectMessageClass(ConnectionCommand.Notified.class).events().get(0));
        assertEquals(eventType, event.path("event_type").asText());
        return event;
    }

    private <T extends BranchNews> T heard(Class<T> kind) throws InterruptedException {
        return assertInstanceOf(kind, fixture.cluster.news.poll(10, TimeUnit.SECONDS));
    }
}
