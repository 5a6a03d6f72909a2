package starling.media.engine.route;

import java.util.List;
import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;

/**
 * Pictures that a loop fetches for a client that is about to come from another node, so that it has what the client misses during its move. Used
 * by the loop's thread alone.
 */
public final class FetchedAhead extends Sink {
    private final SourceTable table;
    private final List<Source> sources;

    public FetchedAhead(SourceTable table, List<SourceKey> keys) {
        this.table = table;
        this.sources = keys.stream().distinct().map(table::subscribe).toList();
        sources.forEach(source -> source.add(this));
    }

    /** Whether something of each has come. */
    public boolean flows() {
        return sources.stream().allMatch(source -> source.highestSequence() >= 0);
    }

    public void close() {
        for (Source source : sources) {
            source.remove(this);
            table.unsubscribe(source);
        }
    }

    @Override
    protected void forward(PacketBuffer packet) {
        // The source keeps it.
    }

    @Override
    protected void flush() {}

    @Override
    protected void onClock(SenderClock clock) {}

    @Override
    protected void onEncodings(SentEncodings encodings) {}

    @Override
    protected void onRates(int[] kbps) {}

    @Override
    protected boolean goesBack() {
        return false;
    }

    @Override
    protected boolean hasLine() {
        return false;
    }
}
