package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.media.actor.command.ConnectionCommand;
import starling.media.port.MediaMeter;

class EventRoundTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final long SECOND = 1_000_000_000L;

    private final ChannelMembers members = new ChannelMembers();
    private final EventRound round = new EventRound(0);
    private final Client sender = new Client("sender", Role.SENDONLY, "");
    private final Client viewer = new Client("viewer", Role.RECVONLY, "");

    private final class Client {
        private final TestInbox<ConnectionCommand> inbox = TestInbox.create();
        private final Member member;

        Client(String name, Role role, String bundle) {
            ConnectionId id = new ConnectionId(String.format("%025d0", members.size()));
            this.member = new Member(new Member.Ids(id, new ClientId(name),
                    new BundleId(bundle.isEmpty() ? name : bundle), ROOM), role, true, true, List.of(),
                    Member.Metadata.NONE, "", Optional.empty());
            members.add(new ChannelMembers.Entry(member, inbox.getRef(), MediaMeter.NONE));
            members.announce(id, TransportKind.TURN_UDP, 0);
        }

        /** Everything it was told, message by message. */
        String heard() {
            List<String> messages = new ArrayList<>();
            for (ConnectionCommand message : inbox.getAllReceived()) {
                messages.add(String.join("+", ((ConnectionCommand.Notified) message).events()));
            }
            return String.join(" ", messages);
        }
    }

    private void happens(String json, Client about) {
        round.add(new EventRound.Event(about.member, members.announcements(), json, EventRound.Kind.CONNECTION));
    }

    private void tellCrowd(long nowNanos) {
        round.tellCrowd(members.announcedHere(), SECOND, nowNanos);
    }

    @Test
    void shouldTellSeveralEventsByOneMessageForAll() {
        Client third = new Client("third", Role.RECVONLY, "");
        happens("one", third);
        happens("two", third);

        round.tell(members.announcedHere());

        ConnectionCommand told = sender.inbox.receiveMessage();
        assertSame(told, viewer.inbox.receiveMessage());
        assertEquals(new ConnectionCommand.Notified(List.of("one", "two")), told);
        assertEquals("", third.heard());
    }

    @Test
    void shouldTellNobodyOfItselfItsBundleOrWhatWasBefore() {
        Client third = new Client("third", Role.RECVONLY, "home");
        Client sameBundle = new Client("tablet", Role.RECVONLY, "home");
        happens("third", third);
        happens("viewer", viewer);
        Client late = new Client("late", Role.RECVONLY, "");

        round.tell(members.announcedHere());

        assertEquals("viewer", third.heard());
        assertEquals("viewer", sameBundle.heard());
        assertEquals("third", viewer.heard());
        assertEquals("", late.heard());
    }

    @Test
    void shouldTellACrowdsAudienceOnlyTheLatestOfItself() {
        Client third = new Client("third", Role.RECVONLY, "");
        happens("created 3", third);
        happens("destroyed 2", third);

        tellCrowd(5 * SECOND);

        assertEquals("created 3+destroyed 2", sender.heard());
        assertEquals("destroyed 2", viewer.heard());
        happens("created 4", third);
        tellCrowd(5 * SECOND + 1);
        assertEquals("created 4", sender.heard());
        assertEquals("", viewer.heard());
        assertEquals(SECOND - 1, round.waitNanos(5 * SECOND + 1));

        tellCrowd(6 * SECOND);

        assertEquals("", sender.heard());
        assertEquals("created 4", viewer.heard());
        assertEquals(Long.MAX_VALUE, round.waitNanos(6 * SECOND));
    }

    @Test
    void shouldTellACrowdsAudienceOfEachWhoMaySend() {
        Client third = new Client("third", Role.RECVONLY, "");
        Client speaker = new Client("speaker", Role.SENDRECV, "");
        happens("created 3", third);
        happens("speaker", speaker);
        happens("speaker left", speaker);

        tellCrowd(SECOND);

        assertEquals("speaker+speaker left", viewer.heard(), "which have the counts of what was before");
        assertEquals(Long.MAX_VALUE, round.waitNanos(SECOND));
    }

    @Test
    void shouldTellTheLatestOfThousandsWhoLeaveAtOnce() {
        Client speaker = new Client("speaker", Role.SENDRECV, "");
        happens("speaker", speaker);
        happens("first", viewer);
        for (int i = 1; i < EventRound.MAX_OF_AUDIENCE; i++) {
            happens("more", viewer);
        }
        happens("last", viewer);

        round.tell(members.announcedHere()); // so many that it is no crowd any more

        String heard = sender.heard();
        assertEquals(EventRound.MAX_OF_AUDIENCE + 1, heard.split("\\+").length);
        assertTrue(heard.startsWith("speaker+more") && heard.endsWith("+last"), heard);
    }
}
