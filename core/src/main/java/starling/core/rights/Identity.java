package starling.core.rights;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;

/**
 * Who a joining client is by its invitation and session ticket, and what the ticket allows ({@code docs/rights.md}, "Identity"). {@link Moderation} binds the
 * resulting client id. Local to the node of the join.
 *
 * @param invited whether the client has an invitation; without one, it has no {@code sub} and no ticket
 * @param sub the invitation's claim
 * @param expired whether the invitation is past its {@code exp}
 * @param ticketConnections how many connections a client id may reach with an expired invitation
 */
@NullMarked
public record Identity(boolean invited, Optional<ClientId> sub, Optional<Ticket> ticket, boolean expired,
        int ticketConnections, WaitTerms waiting) {
    public static final Identity UNINVITED = new Identity(false, Optional.empty(), Optional.empty(), false, 0);
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /**
     * A ticket that this session, or the one that has sent the client here, has signed for this invitation.
     *
     * @param valid whether it is recent and not revoked. That can change while the client waits for the auth webhook, so each rule asks anew
     */
    public record Ticket(ClientId client, BooleanSupplier valid, Reach reach) {
        public Ticket(ClientId client, BooleanSupplier valid) {
            this(client, valid, Reach.INVITED);
        }
    }

    /** The channels in which a valid ticket may be used. */
    public enum Reach {
        INVITED,
        /** Also their breakout rooms. A moderator has sent the client. */
        BREAKOUT_ROOMS,
        /** The backend has sent the client, or it has been in the session already. */
        ANY
    }

    public Identity(boolean invited, Optional<ClientId> sub, Optional<Ticket> ticket, boolean expired,
            int ticketConnections) {
        this(invited, sub, ticket, expired, ticketConnections, WaitTerms.NONE);
    }

    public Identity with(WaitTerms terms) {
        return new Identity(invited, sub, ticket, expired, ticketConnections, terms);
    }

    public Reach reach() {
        return ticket.filter(held -> held.valid().getAsBoolean()).map(Ticket::reach).orElse(Reach.INVITED);
    }

    /** The auth webhook may still replace it. An invalid ticket counts too: otherwise a removal would also remove the identity that a ban binds. */
    public ClientId client(ConnectionId connection) {
        return sub.or(() -> ticket.map(Ticket::client)).orElseGet(() -> new ClientId(connection.value()));
    }

    /** Whether the invitation has expired, and no ticket lifts that. */
    public boolean hasLapsed() {
        return expired && (ticketConnections == 0 || !hasValidTicket());
    }

    /** @param connections counts those that the client id has already */
    public boolean exceedsTicketLimit(LongSupplier connections) {
        return expired && ticketConnections != UNLIMITED && connections.getAsLong() >= ticketConnections;
    }

    /**
     * Whether a lock treats the client as new, even if it remembers the client id. That holds for a guest with an invalid ticket, so that a lock keeps
     * a removed guest out. A guest's id is its first connection id; any other id is from the auth webhook.
     */
    public boolean isNewToLock(ClientId client) {
        return sub.isEmpty() && ticket.filter(held -> held.client().equals(client)).isPresent()
                && ConnectionId.isValid(client.value()) && !hasValidTicket();
    }

    private boolean hasValidTicket() {
        return ticket.filter(held -> held.valid().getAsBoolean()).isPresent();
    }
}
