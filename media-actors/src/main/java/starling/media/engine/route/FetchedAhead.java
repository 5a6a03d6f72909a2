package starling.media.engine.route;

import java.util.List;
import java.util.stream.IntStream;
import starling.core.buffer.PacketBuffer;
import starling.core.media.SentEncodings;
import starling.media.engine.ExpectedMedia;

/**
 * Pictures that a loop fetches for a client that is about to come from another node, so that it has what the client misses during its move,
 * and what the client has sent and will not make again. Used
 * by the loop's thread alone.
 */
public final class FetchedAhead extends Sink {
    private final SourceTable table;
    private final List<ExpectedMedia.Picture> pictures;
    /** In the order of those. */
    private final List<Source> sources;

    public FetchedAhead(SourceTable table, List<ExpectedMedia.Picture> pictures) {
        this.table = table;
        this.pictures = pictures.stream().distinct().toList();
        this.sources = this.pictures.stream().map(picture -> table.subscribe(picture.source())).toList();
        sources.forEach(source -> source.add(this));
    }

    /** Whether some have begun in their past, and have not come as far as they were on the other node. */
    public boolean catchesUp() {
        return IntStream.range(0, sources.size()).anyMatch(i -> sources.get(i).highestSequence() >= 0
                && sources.get(i).highestSequence() < pictures.get(i).highest());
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
