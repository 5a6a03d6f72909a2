package starling.media.features.tickets;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ClientId;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.rights.Identity;
import starling.media.actor.command.ConnectionCommand;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;

/** Checks a session ticket again when its connection enters. A removal finds only connections that have come this far, so none slips between the two. */
@NullMarked
final class LocalTickets implements LocalPart {
    private final Participants participants;

    LocalTickets(LocalChannel channel) {
        this.participants = channel.participants();
    }

    @Override
    public Optional<ConnectionCommand> refusal(Member member, Identity identity) {
        if (identity.hasLapsed()) {
            return Optional.of(new ConnectionCommand.Refused(CloseReason.AUTH_WEBHOOK_REFUSED,
                    "INVITATION-EXPIRED ask for a new invitation"));
        }
        // Clients retry this reason, which they must if their previous connection has not timed out yet.
        return identity.exceedsTicketLimit(() -> connections(member.clientId()))
                ? Optional.of(new ConnectionCommand.Refused(CloseReason.CONNECTION_LIMIT,
                        CloseReason.CONNECTION_LIMIT.text()
                                + " invitation_ticket_connections is reached: close a connection, or ask for a new invitation"))
                : Optional.empty();
    }

    private long connections(ClientId client) {
        return Stream.concat(participants.all().stream(), participants.announced().stream()).map(Participant::member)
                .filter(member -> member.clientId().equals(client)).map(Member::connectionId).distinct().count();
    }
}
