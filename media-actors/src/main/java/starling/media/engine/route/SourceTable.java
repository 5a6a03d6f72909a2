package starling.media.engine.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.stream.StoreSpace;
import starling.media.engine.loop.LoopTools;

/**
 * The sources a loop knows, by key: those its clients send and those they receive. One that comes from elsewhere is fetched once,
 * while somebody here receives it. Used by its loop's thread alone.
 */
public final class SourceTable {
    private final LoopTools tools;
    private final StoreSpace space = new StoreSpace();
    private final SentPacketsMemory memory;
    private final DutyCycle cycle;
    private final ReceiverFeedback feedback;
    private final Map<SourceKey, Source> sources = new HashMap<>();
    private final Map<TrackKey, TrackNews> news = new HashMap<>();
    private final List<Origin> origins = new ArrayList<>(2);

    /** Where sources come from that no client of this loop sends. */
    public interface Origin {
        /** Begins to fetch the source; null if it is not to be had there. */
        @Nullable
        Upstream fetch(Source source);
    }

    /** @param sentPackets memory for the sent packets of all sources of the node, in bytes */
    public SourceTable(LoopTools tools, SharedBudget sentPackets, ReceiverFeedback feedback) {
        this.tools = tools;
        this.memory = new SentPacketsMemory(sentPackets, space);
        this.cycle = new DutyCycle(tools);
        this.feedback = feedback;
    }

    /** Before the loop runs. */
    public void fetchFrom(Origin origin) {
        origins.add(origin);
    }

    /**
     * The source that a client of this loop sends from now on.
     *
     * @param sender the client's address
     */
    public Source publish(SourceKey key, Upstream upstream, Object sender) {
        Source source = source(key);
        feed(source, upstream);
        source.sender(sender);
        if (source.highestSequence() >= 0) {
            source.renumber(tools.nowNanos());
        }
        if (source.hasReceivers()) {
            source.requestKeyFrame(tools.nowNanos()); // repeated, since the first packet may get lost
        }
        return source;
    }

    /**
     * The same for pictures that go on with the numbers that they had on another node.
     *
     * @param highest number that has come there
     */
    public Source resume(SourceKey key, Upstream upstream, Object sender, long highest) {
        Source source = source(key);
        feed(source, upstream);
        if (!source.goesOnWith(highest, tools.nowNanos())) {
            source.sender(sender); // only then, as it gives up what is kept
        }
        return source;
    }

    /** In place of where it was fetched while its sender was on another node. */
    private static void feed(Source source, @Nullable Upstream upstream) {
        Upstream former = source.upstream();
        source.upstream(upstream);
        if (former != null) {
            former.abandon();
        }
    }

    /** The connection is on another node or loop than before: what is received of it here is fetched anew. */
    public void relocate(ConnectionId connection) {
        for (MediaKind kind : MediaKind.values()) {
            for (int encoding = 0; encoding < SourceKey.ENCODINGS; encoding++) {
                Source source = sources.get(new SourceKey(new TrackKey(connection, kind), encoding));
                if (source != null) {
                    fetchAnew(source);
                }
            }
        }
    }

    private void fetchAnew(Source source) {
        Upstream former = source.upstream();
        if (former != null && former.isClient()) {
            return;
        }
        feed(source, null);
        if (source.key().kind() == MediaKind.AUDIO) {
            source.renumber(tools.nowNanos()); // spotlight numbers it on each node anew
        }
        source.onUpstreamEnded(tools.nowNanos());
        subscribe(source.key());
        source.onMoved(tools.nowNanos());
    }

    /** As {@link #subscribe}, for somebody who has its packets up to this number; -1: none. */
    public Source subscribeAfter(SourceKey key, long sequence) {
        if (!sources.containsKey(key)) {
            source(key).comesAfter(sequence);
        }
        return subscribe(key);
    }

    /** The client does not send it any more, unless it has begun anew meanwhile. */
    public void unpublish(Source source, Upstream upstream) {
        if (source.upstream() == upstream) {
            source.upstream(null);
        }
        unsubscribe(source);
    }

    /** The source for a receiver or sink on this loop; without a sender so far it is looked for again with the next call. */
    public Source subscribe(SourceKey key) {
        Source source = source(key);
        for (Origin origin : origins) {
            if (!source.isFed()) {
                source.upstream(origin.fetch(source));
            }
        }
        return source;
    }

    private Source source(SourceKey key) {
        return sources.computeIfAbsent(key, this::open);
    }

    private Source open(SourceKey key) {
        TrackNews ofTrack = news.computeIfAbsent(key.track(), track -> new TrackNews());
        Source source = new Source(key, ofTrack, tools, cycle, memory, feedback);
        ofTrack.add(source);
        return source;
    }

    /** A receiver or sink stopped using it: what nobody uses any more is not fetched any longer. */
    public void unsubscribe(Source source) {
        if (source.hasReceivers()) {
            return;
        }
        Upstream upstream = source.upstream();
        source.upstream(null); // first: one whose end fails must not stay
        if (upstream != null && !upstream.abandon()) {
            source.upstream(upstream);
        }
        if (!source.isFed() && sources.remove(source.key(), source)) {
            if (news.get(source.key().track()).remove(source)) {
                news.remove(source.key().track());
            }
            source.close(tools.nowNanos());
        }
    }

    /** Sends what the sources collected in this duty cycle. */
    public void flush() {
        cycle.flush(tools.nowNanos());
    }

    /** Once a second: gives back memory for sent packets that are too old. */
    public void tidy() {
        for (Source source : sources.values()) {
            try {
                source.tidy(tools.nowNanos());
            } catch (RuntimeException | Error e) {
                tools.onDefect(e);
            }
        }
        space.trim();
    }
}
