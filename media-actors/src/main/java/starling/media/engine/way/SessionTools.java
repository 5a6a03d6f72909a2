package starling.media.engine.way;

import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.rights.Sending;
import starling.core.settings.AddressRange;
import starling.core.settings.SenderLimits;
import starling.media.engine.MediaEvents;
import starling.media.engine.loop.LoopTools;

/**
 * What a session lends to all its parts. Used by the loop's thread alone, but for {@link #execute}.
 *
 * @param limits what the client may send
 * @param loop what the loop lends to the session
 * @param events the connection's owner
 * @param out the way to the client
 */
public record SessionTools(ConnectionId id, ChannelId channel, SenderLimits limits, LoopTools loop, MediaEvents events,
        ConnectionCounters counters, Outbound out, Session session) {

    /** What only the session itself knows and does. */
    public interface Session {
        void reschedule();

        boolean answers();

        /** Of ICE's checks; -1: unknown. */
        long roundTripNanos();

        boolean isClosed();

        /** What of all that the client sends goes on to anybody. */
        Sending sending();
    }

    /** Where the client's packets come from, without the port; its id while nothing has come. */
    public Object clientAddress() {
        return out.path() == null ? id : AddressRange.customerOf(out.path().client().getAddress());
    }

    /** Whether anything has come from the client in the last seconds. */
    public boolean answers() {
        return session.answers();
    }

    /** A part has something to do at another time than it has said. */
    public void reschedule() {
        session.reschedule();
    }

    /** Any thread; others than the loop's have no other way in: runs a command unless the session is closed by then. */
    public void execute(Runnable command) {
        loop.commands().tell(() -> {
            if (!session.isClosed()) {
                command.run();
            }
        });
    }
}
