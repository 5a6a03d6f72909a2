package starling.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import starling.cluster.members.MembersActor;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.rights.Identity;
import starling.core.rights.Transfer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.core.terms.Resume;
import starling.media.members.EndLog;
import starling.media.port.AuthPort;
import starling.media.port.Clocks;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;

/**
 * Decides about clients that send {@link Resume}. It refuses one whose previous connection was ended on purpose, and it issues and checks the session
 * tickets of invited clients (ADR 67). Thread safe.
 */
@NullMarked
final class Reconnections implements AuthPort, NodeEvents {
    static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Duration VALIDITY = Duration.ofMinutes(5);
    /** A node that has just joined waits this long for the log of ends. Then it decides by what it has. */
    static final Duration LOG_WAIT = Duration.ofSeconds(5);
    private static final String MIGRATION_KEY = "ticket.invitation";
    private static final String TRANSFER_KEY = "ticket.transfer";

    private final AuthPort next;
    private final EndLog ends;
    private final Consumer<MembersActor.Dismissal> publish;
    private final Function<ChannelId, CompletionStage<Optional<String>>> secrets;
    private final BiConsumer<ConnectionId, String> push;
    private final Clocks clocks;
    /** The digest of the invitation of each open connection that accepts tickets; empty until an invitation is verified. */
    private final Map<ConnectionId, String> invitations = new ConcurrentHashMap<>();
    /** The established connections that get tickets. */
    private final Map<ConnectionId, Member> holders = new ConcurrentHashMap<>();
    /** The open connections whose clients follow a transfer. */
    private final Set<ConnectionId> transferable = ConcurrentHashMap.newKeySet();

    /** @param secrets returns the secret of a channel's current session; empty if there is none */
    Reconnections(AuthPort next, EndLog ends, Consumer<MembersActor.Dismissal> publish,
            Function<ChannelId, CompletionStage<Optional<String>>> secrets,
            BiConsumer<ConnectionId, String> push, Clocks clocks) {
        this.next = next;
        this.ends = ends;
        this.publish = publish;
        this.secrets = secrets;
        this.push = push;
        this.clocks = clocks;
    }

    @Override
    public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
        if (question.resume().isEmpty()) {
            return next.authorize(question, client);
        }
        invitations.put(question.connectionId(), "");
        Resume resume = question.resume().get();
        if (resume.transfers()) {
            transferable.add(question.connectionId());
        }
        return resume.previous().isEmpty() && resume.ticket().isEmpty()
                ? authorize(question, client, resume)
                : clocks.timers().completeOnTimeout(ends.whenFetched(), false, LOG_WAIT)
                        .thenCompose(complete -> authorize(question, client, resume));
    }

    private CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client, Resume resume) {
        Optional<String> reason = resume.previous().flatMap(id -> ends.reason(question.channelId(), id));
        if (reason.isPresent()) {
            return CompletableFuture.completedStage(new AuthVerdict.Refused(reason.get()));
        }
        return next.authorizeWithTicket(question, client, invitation -> {
            String digest = SessionTicket.digest(invitation);
            invitations.replace(question.connectionId(), digest); // not put: the client may have left
            return verify(question.channelId(), resume.ticket().orElse(""), digest);
        });
    }

    private CompletionStage<Optional<Identity.Ticket>> verify(ChannelId channel, String text, String digest) {
        Optional<TransferTicket> sent = TransferTicket.parse(text, channel);
        if (sent.isPresent()) {
            TransferTicket ticket = sent.get();
            return secrets.apply(ticket.source()).thenApply(secret -> secret
                    .filter(key -> ticket.matches(text, key, digest))
                    .map(key -> new Identity.Ticket(ticket.holder().client(),
                            () -> isValid(ticket.holder(), channel) && isValid(ticket.holder(), ticket.source()),
                            ticket.transfer().byModerator() ? Identity.Reach.BREAKOUT_ROOMS : Identity.Reach.ANY)));
        }
        return SessionTicket.parse(text)
                .map(ticket -> secrets.apply(channel)
                        .thenApply(secret -> secret.filter(key -> ticket.matches(text, key, digest))
                                .map(key -> new Identity.Ticket(ticket.client(),
                                        () -> isValid(ticket, channel), Identity.Reach.ANY))))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
    }

    private boolean isValid(SessionTicket ticket, ChannelId channel) {
        return ticket.issuedMillis() > clocks.ofDay().millis() - VALIDITY.toMillis()
                && !ends.isRevoked(channel, ticket.client(), ticket.issuedMillis());
    }

    @Override
    public CompletionStage<Boolean> transfer(Member member, Transfer transfer) {
        ConnectionId id = member.connectionId();
        if (!transferable.contains(id)) {
            return CompletableFuture.completedStage(false);
        }
        return secrets.apply(member.channelId()).thenApply(secret -> {
            ObjectNode message = Json.object().put("type", "push").put("starling_transfer_channel_id",
                    transfer.target().value());
            secret.ifPresent(key -> Optional.ofNullable(invitations.get(id))
                    .ifPresent(digest -> message.put("starling_transfer_token",
                            new TransferTicket(new SessionTicket(member.clientId(), clocks.ofDay().millis()),
                                    member.channelId(), transfer).sign(key, digest))));
            message.putObject("data");
            push.accept(id, Json.write(message));
            return true;
        });
    }

    /** Sends each holder a new ticket. A channel that does not answer is skipped until the next call. */
    void renew() {
        holders.values().stream().collect(Collectors.groupingBy(Member::channelId)).forEach(this::issue);
    }

    private void issue(ChannelId channel, List<Member> members) {
        secrets.apply(channel)
                .thenAccept(secret -> secret.ifPresent(key -> members.forEach(member -> send(member, key))));
    }

    private void send(Member member, String secret) {
        String digest = invitations.get(member.connectionId());
        if (digest != null) {
            // Logs mask a field whose name contains "token".
            ObjectNode message = Json.object().put("type", "push").put("starling_session_token",
                    new SessionTicket(member.clientId(), clocks.ofDay().millis()).sign(secret, digest));
            message.putObject("data");
            push.accept(member.connectionId(), Json.write(message));
        }
    }

    @Override
    public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
        invitations.remove(member.connectionId(), "");
        if (invitations.containsKey(member.connectionId())) {
            holders.put(member.connectionId(), member);
            issue(member.channelId(), List.of(member));
        }
    }

    @Override
    public void connectionClosed(ConnectionId id, Optional<Member> member, CloseReason cause, String reason) {
        forget(id);
        if (member.isPresent() && (cause == CloseReason.DISCONNECTED_API || cause == CloseReason.LIFETIME_EXPIRED)) {
            MembersActor.Dismissal dismissal = new MembersActor.Dismissal(member.get().channelId(),
                    member.get().clientId(), id, reason, clocks.ofDay().millis());
            ends.add(dismissal.end());
            publish.accept(dismissal);
        }
    }

    @Override
    public Map<String, String> luggage(ConnectionId connection) {
        return checkpointState(connection);
    }

    @Override
    public Map<String, String> checkpointState(ConnectionId connection) {
        Map<String, String> state = new HashMap<>();
        Optional.ofNullable(invitations.get(connection)).ifPresent(digest -> state.put(MIGRATION_KEY, digest));
        if (transferable.contains(connection)) {
            state.put(TRANSFER_KEY, "");
        }
        return state;
    }

    @Override
    public void connectionMovedHere(MovedConnection moved) {
        if (moved.belonging().luggage().containsKey(TRANSFER_KEY)) {
            transferable.add(moved.member().connectionId());
        }
        String digest = moved.belonging().luggage().get(MIGRATION_KEY);
        if (digest != null) {
            invitations.put(moved.member().connectionId(), digest);
            holders.put(moved.member().connectionId(), moved.member());
        }
    }

    @Override
    public void connectionMovedAway(MovedConnection moved) {
        forget(moved.member().connectionId());
    }

    private void forget(ConnectionId id) {
        holders.remove(id);
        transferable.remove(id);
        invitations.remove(id);
    }
}
