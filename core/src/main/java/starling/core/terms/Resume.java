package starling.core.terms;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.json.Fields;

/**
 * The field {@code starling_resume} of {@code connect} ({@code docs/reconnect.md}). A client that sends it, even empty, accepts session tickets.
 *
 * @param previous the connection that this one replaces without an action of the user
 * @param waits whether the client has no timeout while it is in a waiting room
 * @param transfers whether it follows a transfer to another channel
 */
@NullMarked
public record Resume(Optional<ConnectionId> previous, Optional<String> ticket, boolean waits, boolean transfers) {
    private static final int MAX_TICKET_CHARS = 1024;

    public Resume(Optional<ConnectionId> previous, Optional<String> ticket) {
        this(previous, ticket, false, false);
    }

    public static Optional<Resume> read(Fields connect) {
        return connect.object("starling_resume").map(resume -> new Resume(
                resume.text("previous_connection_id", ConnectionId::isValid).map(ConnectionId::new),
                resume.text("session_token", text -> text.length() <= MAX_TICKET_CHARS),
                resume.flag("waiting_room", false), resume.flag("transfer", false)));
    }
}
