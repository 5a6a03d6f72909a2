package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.rights.Transfer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ConnectReader;
import starling.core.terms.Overrides;
import starling.core.terms.Resume;
import starling.core.terms.SignalingSettings;
import starling.media.members.EndLog;
import starling.media.move.Belonging;
import starling.media.port.AuthPort;
import starling.media.port.Clocks;
import starling.media.port.MovedConnection;

class ReconnectionsTest {
    private static final SessionId SESSION = new SessionId("0000000000000000000000002G");

    private final SplittableRandom random = new SplittableRandom(1);
    private String channel = "room";
    private final Member ada = member();
    private final List<String> tickets = new ArrayList<>();
    private final Reconnections node = node();
    private Instant now = Instant.ofEpochSecond(1000);
    private String secret = "of this session";
    private String invitation = "guest";

    /** Reports the holder of the ticket, and whether it is invalid, as the reason of a refusal. */
    private final class Invited implements AuthPort {
        @Override
        public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
            return authorizeWithTicket(question, client, Ticket.NONE);
        }

        @Override
        public CompletionStage<AuthVerdict> authorizeWithTicket(AuthQuestion question, InetAddress client,
                Ticket ticket) {
            return ticket.redeem(invitation)
                    .thenApply(holder -> new AuthVerdict.Refused(
                            holder.map(held -> held.client().value() + (held.valid().getAsBoolean() ? "" : " invalid"))
                                    .orElse("nobody")));
        }
    }

    @BeforeEach
    void join() {
        authorize(ada, Optional.of(new Resume(Optional.empty(), Optional.empty())));
        node.connectionCreated(ada, SESSION, TransportKind.DIRECT_UDP, 0);
    }

    @ParameterizedTest
    @CsvSource({"DISCONNECTED_API, why, ada invalid", "LIFETIME_EXPIRED, why, ada invalid",
            "SERVER_SHUTDOWN, nobody, ada",
            "ICE_CONNECTION_STATE_FAILED, nobody, ada"})
    void shouldRefuseAndRevokeOnlyAfterADeliberateEnd(CloseReason cause, String resumed, String holder) {
        Member screen = member();
        node.connectionClosed(screen.connectionId(), Optional.of(screen), cause, "why");

        assertEquals(resumed,
                authorize(member(), Optional.of(new Resume(Optional.of(screen.connectionId()), Optional.empty()))));
        assertEquals(holder, holder(tickets.get(0)));
    }

    @Test
    void shouldAcceptATicketOnlyUnchangedWithItsInvitationInItsSession() {
        String ticket = tickets.get(0);
        assertEquals("ada", holder(ticket));
        for (String bad : List.of("", "..", "1.%.a", "x.YWRh.a", "9" + ticket, ticket + "A",
                ticket.replace("YWRh", "Ym9i"))) {
            assertEquals("nobody", holder(bad), bad);
        }
        invitation = "moderator";
        assertEquals("nobody", holder(ticket));
        invitation = "guest";
        secret = "of the next session";
        assertEquals("nobody", holder(ticket));
    }

    @Test
    void shouldRenewAfterAMigrationUntilTheConnectionEnds() {
        Reconnections other = node();
        MovedConnection moved = new MovedConnection(ada,
                new Belonging("a", 1, SESSION, 0, node.luggage(ada.connectionId())), "b", TransportKind.DIRECT_UDP);
        node.connectionMovedAway(moved);
        other.connectionMovedHere(moved);
        now = now.plusSeconds(300);
        node.renew();
        other.renew();
        other.connectionClosed(ada.connectionId(), Optional.of(ada), CloseReason.TYPE_DISCONNECT, "");
        other.renew();

        assertEquals(List.of("ada invalid", "ada"), tickets.stream().map(this::holder).toList());
    }

    @Test
    void shouldAcceptATransferTicketOnlyUnchangedInItsTargetUntilARemoval() {
        Member guest = member();
        authorize(guest, Optional.of(new Resume(Optional.empty(), Optional.empty(), false, true)));
        Transfer transfer = new Transfer(new ChannelId("room/breakout/1"), true);
        assertFalse(node.transfer(ada, transfer).toCompletableFuture().join());
        assertTrue(node.transfer(guest, transfer).toCompletableFuture().join());
        String ticket = tickets.get(1);

        assertEquals("nobody", holder(ticket));
        channel = transfer.target().value();
        assertEquals("ada", holder(ticket));
        for (String bad : List.of("~~", ticket.replace("~moderator", "~api"), ticket.replace("~cm9vbQ", "~%"),
                ticket.replace("~cm9vbQ", "~YQ"), ticket.substring(0, ticket.indexOf('~')))) {
            assertEquals("nobody", holder(bad), bad);
        }
        node.connectionClosed(guest.connectionId(), Optional.of(guest), CloseReason.DISCONNECTED_API, "");
        assertEquals("ada invalid", holder(ticket));
        invitation = "moderator";
        assertEquals("nobody", holder(ticket));
    }

    @Test
    void shouldSendNoTicketToAClientThatDidNotAsk() {
        Member plain = member();
        authorize(plain, Optional.empty());
        node.connectionCreated(plain, SESSION, TransportKind.DIRECT_UDP, 0);

        assertEquals(1, tickets.size());
    }

    private Reconnections node() {
        Clocks clocks = new Clocks(System::nanoTime, () -> now);
        return new Reconnections(new Invited(), new EndLog(clocks), dismissal -> {},
                any -> CompletableFuture.completedStage(Optional.of(secret)),
                (id, json) -> tickets
                        .add(JsonText.parse(json).orElseThrow().tree()
                                .path(json.contains("transfer") ? "starling_transfer_token" : "starling_session_token")
                                .asText()),
                clocks);
    }

    private Member member() {
        ConnectionId id = ConnectionId.random(random, 1);
        SignalingSettings settings = ThreeNodes.settings(1, 5000, false, 1).signaling();
        Fields connect = new Fields(
                Json.object().put("role", "recvonly").put("channel_id", channel).put("client_id", "ada"));
        return new ConnectReader(connect, settings).read(id).orElseThrow().member(id, Overrides.NONE, settings.names());
    }

    private String holder(String ticket) {
        return authorize(member(), Optional.of(new Resume(Optional.empty(), Optional.of(ticket))));
    }

    private String authorize(Member member, Optional<Resume> resume) {
        AuthQuestion question = new AuthQuestion(member.connectionId(), member.channelId(),
                Json.object(),
                ChannelCounts.NONE, resume);
        return ((AuthVerdict.Refused) node.authorize(question, InetAddress.getLoopbackAddress()).toCompletableFuture()
                .join()).reason();
    }
}
