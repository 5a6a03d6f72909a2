package starling.media.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.core.health.FlowHistory;
import starling.core.health.Stretch;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.NotifyMetadata;
import starling.core.member.Role;
import starling.media.actor.branch.ChannelTable;
import starling.media.actor.branch.SessionTally;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.ScriptedMediaNode;
import starling.media.actor.connection.TestSocket;
import starling.media.actor.roster.Deadline;
import starling.media.members.Examined;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.MemberSelection;
import starling.media.move.Belonging;
import starling.media.port.Branch;
import starling.media.port.MediaMeter;
import starling.media.port.MovedConnection;

class LocalMembersTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final Instant NOW = Instant.EPOCH.minusSeconds(5);

    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private final LocalMembers registry = fixture.registry;
    private final NodeTables tables = fixture.tables;
    private final ConnectionTable table = tables.connections;
    private final SessionId session = SessionId.random(fixture.random);
    private final TestProbe<BranchCommand> branch = kit.createTestProbe();
    private final List<TestProbe<ConnectionCommand>> inboxes = new ArrayList<>();

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    private Member join(String channel, Role role) {
        Member member = fixture.member(channel, role, true, true, "");
        TestProbe<ConnectionCommand> inbox = kit.createTestProbe();
        inboxes.add(inbox);
        table.opened(member.connectionId(), inbox.getRef(), new TestSocket());
        table.joined(member);
        return member;
    }

    private void connect(Member member) {
        table.connectionCreated(member, session, TransportKind.TURN_UDP, 0);
    }

    private Optional<ChannelId> end(Member member) {
        return table.ended(member.connectionId(), table.actor(member.connectionId()).orElse(null));
    }

    private void open(String channel) {
        tables.channels.add(new ChannelTable.Row(new Branch(new ChannelId(channel), session, 1), branch.getRef(),
                new SessionTally(NOW)));
    }

    @Test
    void shouldListWhoMovesAwayAndBackWithItsTimeAndItsNextActor() {
        open("room");
        Member member = join("room", Role.SENDONLY);
        ConnectionId id = member.connectionId();
        connect(member);
        fixture.setClock(Duration.ofSeconds(90));
        MovedConnection moved = new MovedConnection(member, new Belonging("a", 1, session, 0, table.luggage(id)),
                "b",
                TransportKind.DIRECT_UDP);
        TestProbe<ConnectionCommand> next = kit.createTestProbe();

        table.departed(moved);
        assertEquals(Optional.empty(), registry.connection(id));
        assertEquals(0, registry.sessions(Optional.empty(), Optional.empty(), 1).get(0).total());
        table.arrived(new MemberMove.Arrive(moved, next.getRef(), MediaMeter.NONE));
        assertEquals(Optional.empty(), table.ended(id, inboxes.get(0).getRef()));

        assertEquals(NOW, registry.connection(id).orElseThrow().created());
        assertEquals(List.of(new ListedSession(ROOM, session, NOW, 1, 1, 1, "", false, Optional.of(""))),
                registry.sessions(Optional.empty(), Optional.empty(), 1));
        registry.push(MemberSelection.all(ROOM), "1");
        next.expectMessage(new ConnectionCommand.Pushed("1"));
    }

    @Test
    void shouldHaveOperationsWaitUntilAMemberHasGoneOrStayed() {
        open("room");
        Member member = join("room", Role.SENDONLY);
        ConnectionId id = member.connectionId();
        connect(member);
        MovedConnection moved = new MovedConnection(member, new Belonging("a", 1, session, 0, table.luggage(id)),
                "b", TransportKind.DIRECT_UDP);

        for (Runnable last : List.<Runnable>of(() -> table.stayed(id), () -> table.departed(moved))) {
            table.freeze(id);
            CompletableFuture<?> waiting = registry.afterMove(id).toCompletableFuture();
            assertFalse(waiting.isDone());
            last.run();
            assertTrue(registry.afterMove(id).toCompletableFuture().isDone());
            assertEquals(true, waiting.join());
        }
    }

    @Test
    void shouldChangeNoMetadataThatWouldStayBehind() {
        open("room");
        Member member = join("room", Role.SENDONLY);
        ConnectionId id = member.connectionId();
        connect(member);
        NotifyMetadata.Edit edit = new NotifyMetadata.Put(JsonNodeFactory.instance.objectNode());

        table.freeze(id);
        assertInstanceOf(NotifyMetadata.NoConnection.class, registry.editMetadata(ROOM, id, edit));
        table.stayed(id);
        assertInstanceOf(NotifyMetadata.Done.class, registry.editMetadata(ROOM, id, edit));
        table.freeze(id);
        fixture.setClock(Deadline.FREEZE.duration());
        assertInstanceOf(NotifyMetadata.Done.class, registry.editMetadata(ROOM, id, edit));
    }

    @Test
    void shouldReachThoseWhoAreSelectedAndNobodyElse() {
        Member sender = join("room", Role.SENDONLY);
        Member viewer = join("room", Role.RECVONLY);
        join("other", Role.SENDONLY);

        assertEquals(2, registry.push(MemberSelection.all(ROOM), "1"));
        assertEquals(1, registry.push(MemberSelection.of(ROOM, sender.clientId()), "2"));
        assertEquals(0, registry.push(MemberSelection.of(ROOM, new ClientId("nobody")), "3"));
        assertEquals(1, registry.push(MemberSelection.of(ROOM, viewer.connectionId()), "4"));
        assertEquals(1, registry.push(MemberSelection.of(ROOM, Role.RECVONLY), "5"));
        assertEquals(0, registry.push(MemberSelection.all(new ChannelId("empty")), "6"));
        assertEquals(1, registry.disconnect(MemberSelection.of(ROOM, Role.SENDONLY), "{\"why\":1}"));

        inboxes.get(0).expectMessage(new ConnectionCommand.Pushed("1"));
        inboxes.get(0).expectMessage(new ConnectionCommand.Pushed("2"));
        inboxes.get(0).expectMessage(new ConnectionCommand.Disconnect(JsonText.parse("{\"why\":1}").orElseThrow()));
        inboxes.get(1).expectMessage(new ConnectionCommand.Pushed("1"));
        inboxes.get(1).expectMessage(new ConnectionCommand.Pushed("4"));
        inboxes.get(1).expectMessage(new ConnectionCommand.Pushed("5"));
        inboxes.get(2).expectNoMessage();
    }

    @Test
    void shouldListWhoseMediaIsUpPageByPage() {
        open("room");
        open("other");
        List<ConnectionId> connected = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Member member = join(i < 3 ? "room" : "other", Role.SENDRECV);
            connect(member);
            connected.add(member.connectionId());
            fixture.setClock(Duration.ofSeconds(1));
        }
        join("room", Role.SENDRECV);

        List<ListedConnection> all = new ArrayList<>();
        for (List<ListedConnection> page = registry.connections(Optional.empty(), Optional.empty(), 2); !page
                .isEmpty(); page = registry.connections(Optional.empty(),
                        Optional.of(page.get(page.size() - 1).connection()), 2)) {
            assertTrue(page.size() <= 2);
            all.addAll(page);
        }

        assertEquals(5, all.size());
        assertEquals(Set.copyOf(connected),
                Set.copyOf(all.stream().map(ListedConnection::connection).toList()));
        assertEquals(3, registry.connections(Optional.of(ROOM), Optional.empty(), 10).size());
        ListedConnection first = all.stream().filter(c -> c.connection().equals(connected.get(0))).findFirst()
                .orElseThrow();
        assertEquals(Optional.of(first), registry.connection(connected.get(0)));
        assertEquals(session, first.session());
        assertEquals(NOW, first.created());
        assertEquals(Optional.of(Codec.OPUS), first.media().audioCodec());
        assertEquals(Optional.of(Codec.VP8), first.media().videoCodec());
    }

    @Test
    void shouldListTheNameThatTheApplicationGaveLast() {
        open("room");
        Member member = join("room", Role.SENDRECV);
        connect(member);
        assertEquals("", registry.connection(member.connectionId()).orElseThrow().name());

        registry.editMetadata(ROOM, member.connectionId(),
                new NotifyMetadata.PutItem("name", TextNode.valueOf("Anna")));

        assertEquals("Anna", registry.connection(member.connectionId()).orElseThrow().name());
    }

    @Test
    void shouldCountAllConnectionsOfASessionAndTheirPeak() {
        open("room");
        Member first = join("room", Role.SENDRECV);
        Member second = join("room", Role.SENDRECV);
        connect(first);
        connect(first);
        connect(second);
        assertEquals(Optional.of(ROOM), end(second));
        Member third = join("room", Role.SENDRECV);
        connect(third);
        end(first);
        Member failed = join("room", Role.SENDRECV);
        end(failed);

        assertEquals(List.of(new ListedSession(ROOM, session, NOW, 1, 3, 2, "", false, Optional.of(""))),
                registry.sessions(Optional.empty(), Optional.empty(), 10));
        assertEquals(List.of(), registry.sessions(Optional.empty(), Optional.of(ROOM), 10));
        assertFalse(table.occupants(ROOM).isEmpty());
        end(third);
        assertTrue(table.occupants(ROOM).isEmpty());
        assertEquals(List.of(), registry.connections(Optional.empty(), Optional.empty(), 10));
        tables.channels.remove(ROOM, branch.getRef());
        assertEquals(List.of(), registry.sessions(Optional.of(ROOM), Optional.empty(), 10));
    }

    @Test
    void shouldForgetWhoEndedBeforeEntering() {
        Member member = fixture.member("room", Role.SENDRECV, true, true, "");

        table.joined(member);

        assertEquals(Optional.empty(), registry.channelOf(member.connectionId()));
        assertEquals(Optional.empty(), end(member));
    }

    /** Who ends has messages left that tell of it. */
    @Test
    void shouldKeepANewBranchWhileTheOneBeforeEnds() {
        TestProbe<BranchCommand> next = kit.createTestProbe();
        Branch old = new Branch(ROOM, session, 1);
        Branch successor = new Branch(ROOM, SessionId.random(fixture.random), 1);
        tables.channels.add(new ChannelTable.Row(old, branch.getRef(), new SessionTally(NOW)));
        tables.channels.add(new ChannelTable.Row(successor, next.getRef(), new SessionTally(NOW)));

        tables.channels.update(new ChannelTable.Row(old, branch.getRef(), new SessionTally(NOW)));
        tables.channels.remove(ROOM, branch.getRef());

        assertEquals(Optional.of(successor), tables.branch(ROOM));
    }

    @Test
    void shouldEndOnlyTheSessionThatIsNamed() {
        TestProbe<NodeCommand> node = kit.createTestProbe();
        tables.nodeActor.complete(node.getRef());
        open("room");

        assertFalse(registry.endSession(ROOM, SessionId.random(fixture.random)));
        assertFalse(registry.endSession(new ChannelId("other"), session));
        assertTrue(registry.endSession(ROOM, session));

        node.expectMessage(new NodeCommand.EndSession(ROOM, session));
    }

    /** All at once would fill the heap of a node with ten thousand connections every minute. */
    @Test
    void shouldReviewManyConnectionsInPortions() {
        ScriptedMediaNode media = fixture.media;
        open("room");
        for (int i = 0; i < 250; i++) {
            Member member = join("room", Role.RECVONLY);
            connect(member);
            media.flowed.put(member.connectionId(),
                    new FlowHistory<>(List.of(new Stretch(30, 30, 0, 0, 0, 0)), Map.of()));
        }

        List<Examined> found = registry.review(10).toCompletableFuture().join();

        assertEquals(250, found.size());
        assertEquals(100, media.mostLookedAt);
    }
}
