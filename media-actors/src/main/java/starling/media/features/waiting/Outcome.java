package starling.media.features.waiting;

import org.jspecify.annotations.NullMarked;
import starling.core.member.CloseReason;
import starling.media.actor.command.ConnectionCommand;

/** How a wait ends. Crosses nodes. */
@NullMarked
enum Outcome {
    ADMITTED(""),
    /** Its connection has ended for any other reason. */
    LEFT(""), //
    REFUSED("a moderator did not admit you"), //
    TIMEOUT("nobody has admitted you in time: connect again to go on waiting"), //
    FULL("too many guests are waiting: try again later"), //
    UNAVAILABLE("the waiting room does not answer, or this node is being drained: try another node"), //
    REQUIRED("this kind of client cannot wait: give it the right waiting_room: false");

    private final String advice;

    Outcome(String advice) {
        this.advice = advice;
    }

    ConnectionCommand refusal() {
        if (this == UNAVAILABLE) { // released clients retry only the reasons that they know
            return new ConnectionCommand.Refused(CloseReason.CHANNEL_UNAVAILABLE,
                    CloseReason.CHANNEL_UNAVAILABLE.text() + " " + advice);
        }
        return new ConnectionCommand.Refused(CloseReason.WAITING_ROOM,
                CloseReason.WAITING_ROOM.text() + "-" + name() + " " + advice);
    }
}
