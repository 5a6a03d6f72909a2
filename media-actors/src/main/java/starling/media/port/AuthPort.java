package starling.media.port;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.member.Member;
import starling.core.rights.Identity;
import starling.core.rights.Transfer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.core.terms.Overrides;

/** Who knows whether a client may enter. Any thread; never blocks. */
public interface AuthPort {
    /** Everybody may. */
    AuthPort OPEN = (question, client) -> CompletableFuture.completedStage(new AuthVerdict.Allowed(Overrides.NONE));

    /**
     * How often was asked what with which result, since the start; nothing is counted while there is nobody to ask.
     *
     * @param failed without a usable answer
     * @param invited and {@code uninvited}: invitations found good, and clients refused for theirs
     */
    record Counts(long allowed, long denied, long failed, long invited, long uninvited) {
        /** Nobody was ever asked. */
        public static final Counts NONE = new Counts(0, 0, 0);

        /** Without invitations. */
        public Counts(long allowed, long denied, long failed) {
            this(allowed, denied, failed, 0, 0);
        }
    }

    /**
     * Completes normally, within a limit of its own; a failure counts as {@link AuthVerdict.Failed}.
     *
     * @param client where the client is: limits are shared out by address
     */
    CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client);

    /** The session ticket of one joining client ({@code docs/invitations.md}). */
    interface Ticket {
        Ticket NONE = invitation -> CompletableFuture.completedStage(Optional.empty());

        /**
         * Returns the ticket if the current session has signed it for this invitation. Fails if the channel does not answer.
         *
         * @param invitation a token with a verified signature. If the client connects, it gets tickets for this token
         */
        CompletionStage<Optional<Identity.Ticket>> redeem(String invitation);
    }

    default CompletionStage<AuthVerdict> authorizeWithTicket(AuthQuestion question, InetAddress client, Ticket ticket) {
        return authorize(question, client);
    }

    /** Tells a connection of this node to go to another channel, with a ticket if it needs one. Returns false if its client cannot follow. */
    default CompletionStage<Boolean> transfer(Member member, Transfer transfer) {
        return CompletableFuture.completedStage(false);
    }

    default Counts counts() {
        return Counts.NONE;
    }
}
