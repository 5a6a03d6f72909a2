package starling.media.actor.branch;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import starling.core.id.SessionId;
import starling.core.member.RecordingOrder;
import starling.core.member.SessionTerms;
import starling.media.members.ListedChannel;
import starling.media.members.ListedSession;
import starling.media.move.ChannelTies;
import starling.media.port.Branch;

/** What other threads may read of a local channel: its counts, and the nodes that it involves. Thread safe. */
public final class SessionTally {
    private Instant created;
    private int connections;
    private int total;
    private int peak;
    private SessionTerms terms = SessionTerms.NONE;
    private Optional<RecordingOrder> recording = Optional.empty();
    private volatile Optional<List<String>> otherNodes = Optional.empty();
    private volatile List<String> standbyNodes = List.of();
    private Optional<SessionId> merged = Optional.empty();
    private long mergedNanos;

    public SessionTally(Instant created) {
        this.created = created;
    }

    public synchronized void connected() {
        connections++;
        total++;
        peak = Math.max(peak, connections);
    }

    public synchronized void left() {
        connections--;
    }

    /**
     * What a member that moves takes along.
     *
     * @param withGone whether those who are gone, too: only one of the members that are on their way may
     */
    synchronized ChannelTies.Share share(boolean withGone) {
        return new ChannelTies.Share(1 + (withGone ? total - connections : 0), 1 + (withGone ? peak - connections : 0),
                created.toString());
    }

    /** The sums over all nodes stay what they are. */
    public synchronized void arrived(ChannelTies.Share share) {
        connections++;
        total += share.total();
        peak += share.peak();
        if (!share.begun().isEmpty() && Instant.parse(share.begun()).isBefore(created)) {
            created = Instant.parse(share.begun());
        }
    }

    public synchronized void departed(ChannelTies.Share share) {
        connections--;
        total = Math.max(connections, total - share.total());
        peak = Math.max(connections, peak - share.peak());
    }

    synchronized void terms(SessionTerms newTerms) {
        terms = newTerms;
    }

    /** @param order what records the channel now */
    synchronized void recording(Optional<RecordingOrder> order) {
        recording = order;
    }

    public synchronized ListedChannel channel(Branch branch) {
        return new ListedChannel(branch.channel(), connections, recording);
    }

    public synchronized ListedSession of(Branch branch) {
        return new ListedSession(branch.channel(), branch.session(), created, connections, total, peak,
                terms.metadata(),
                terms.spotlight().isPresent(), Optional.of(recording.map(order -> order.id().value()).orElse("")));
    }

    synchronized void merged(SessionId ended, long nowNanos) {
        merged = Optional.of(ended);
        mergedNanos = nowNanos;
    }

    /** Whether the local channel was in this session at that time, and has joined another one since. */
    public synchronized boolean hasMergedSince(SessionId session, long nanos) {
        return merged.equals(Optional.of(session)) && mergedNanos - nanos >= 0;
    }

    /** Empty while not all nodes with a part of the channel are known. */
    public Optional<List<String>> otherNodes() {
        return otherNodes;
    }

    void otherNodes(Optional<List<String>> names) {
        otherNodes = names;
    }

    public List<String> standbyNodes() {
        return standbyNodes;
    }

    void standbyNodes(Collection<String> names) {
        standbyNodes = List.copyOf(names);
    }
}
