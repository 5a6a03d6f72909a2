package starling.media.engine.route;

import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.media.engine.loop.LoopCommands;
import starling.media.engine.loop.LoopTools;

/**
 * One loop's exchange of sources with the other loops of its node; these know the loop by it. Used by its loop's thread alone, but
 * for {@link #commands}.
 */
public final class LoopExchange implements SourceTable.Origin {
    private final LoopTools tools;
    private final SourceTable sources;
    private final Directory directory;
    private final LoopRings rings;

    /** Which loop of this node has a connection's sources. Any thread. */
    public interface Directory {
        /** The loop that serves the connection, or fetches its tracks from another node; null if it is gone. */
        LoopExchange loopOf(ConnectionId connection);
    }

    /**
     * @param sources of this loop
     * @param budget of the node
     */
    public LoopExchange(LoopTools tools, SourceTable sources, Directory directory, RingBudget budget) {
        this.tools = tools;
        this.sources = sources;
        this.directory = directory;
        this.rings = new LoopRings(tools, budget);
    }

    /** Any thread: the way in for other loops. */
    LoopCommands commands() {
        return tools.commands();
    }

    LoopTools tools() {
        return tools;
    }

    SourceTable sources() {
        return sources;
    }

    LoopRings rings() {
        return rings;
    }

    @Override
    public @Nullable Upstream fetch(Source source) {
        LoopExchange owner = directory.loopOf(source.key().connection());
        if (owner == null || owner == this) {
            return null;
        }
        LoopUpstream upstream = new LoopUpstream(source, owner, this);
        upstream.start();
        return upstream;
    }

    /** Takes what other loops have for this one, at most {@code limit} packets of each; returns how many. */
    public int receive(int limit) {
        return rings.drain(limit);
    }

    /** Whether other loops have nothing for this one. */
    public boolean isIdle() {
        return rings.isEmpty();
    }
}
