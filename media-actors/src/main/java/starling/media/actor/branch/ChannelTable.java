package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.media.actor.command.BranchCommand;
import starling.media.port.Branch;

/** The local channels of this node. Each writes its own row, and any thread may read. */
@NullMarked
public final class ChannelTable {

    /** One local channel. */
    public record Row(Branch branch, ActorRef<BranchCommand> actor, SessionTally tally) {}

    private final Map<ChannelId, Row> rows = new ConcurrentHashMap<>();

    /** Replaces the channel's previous actor, which may still be ending. */
    public void add(Row row) {
        rows.put(row.branch().channel(), row);
    }

    public void update(Row row) {
        rows.computeIfPresent(row.branch().channel(), (id, known) -> known.actor().equals(row.actor()) ? row : known);
    }

    public void remove(ChannelId channel, ActorRef<BranchCommand> actor) {
        rows.computeIfPresent(channel, (id, known) -> known.actor().equals(actor) ? null : known);
    }

    public Optional<Row> row(ChannelId channel) {
        return Optional.ofNullable(rows.get(channel));
    }

    public Stream<Row> rows() {
        return rows.values().stream();
    }

    /** Returns false if this node does not have the channel. */
    public boolean tell(ChannelId channel, BranchCommand message) {
        Optional<Row> row = row(channel);
        row.ifPresent(found -> found.actor().tell(message));
        return row.isPresent();
    }
}
