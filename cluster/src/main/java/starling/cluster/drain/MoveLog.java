package starling.cluster.drain;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import starling.core.member.Member;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;

/** Writes each move of a connection as a line of {@code cluster.jsonl}, on both of its nodes. Any thread. */
public final class MoveLog implements NodeEvents {
    private static final Logger LOG = LoggerFactory.getLogger(MoveLog.class);

    @Override
    public void connectionMovedAway(MovedConnection moved) {
        write("connection.moved_away", moved);
    }

    @Override
    public void connectionMovedHere(MovedConnection moved) {
        write("connection.moved_here", moved);
    }

    private static void write(String event, MovedConnection moved) {
        Member member = moved.member();
        LoggingEventBuilder line = LOG.atInfo().addKeyValue("event", event)
                .addKeyValue("connection_id", member.connectionId()).addKeyValue("channel_id", member.channelId())
                .addKeyValue("from", moved.belonging().from()).addKeyValue("to", moved.to())
                .addKeyValue("moves", moved.belonging().moves());
        String name = member.name(); // the node knows it no longer, or not yet
        (name.isEmpty() ? line : line.addKeyValue("name", name)).log(
                "CONNECTION-MOVED | {} of channel {} from {} to {}",
                member.connectionId(), member.channelId(), moved.belonging().from(), moved.to());
    }
}
