package starling.media.engine.relay;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.media.SourceKey;
import starling.core.relay.RelayBody;
import starling.core.relay.TreePosition;
import starling.core.relay.TreeRequest;
import starling.core.stream.RelayedStream;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.route.Sink;
import starling.media.engine.route.Source;
import starling.media.engine.route.Upstream;

/**
 * One source fetched from another node, for all loops of this one. Wishes are repeated, so that no loss and no restart of a
 * control plane ends a stream. Used by the loop's thread alone.
 */
final class RelayUpstream implements Upstream, TreePosition.Output, TimerWheel.Expiry {
    private static final long FIRST_REPEAT_NANOS = 50_000_000L;
    private static final long REPEAT_NANOS = 700_000_000L;
    /** A stream of another generation that is not newer takes over after so long. */
    private static final long SILENCE_NANOS = 1_000_000_000L;
    private static final int MAX_NACK_SIZE = 512;

    private final RelayUpstreams all;
    private final RelayPeers peers;
    private final LoopTools tools;
    private final Source source;
    private final int handle;
    private final int origin;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private int from;
    /** Null unless the stream has a relay tree. */
    private @Nullable TreePosition position;
    private long stateNanos = Long.MIN_VALUE;
    private RelayedStream stream = new RelayedStream();
    private int generation = -1;
    private boolean begun;
    private long latestNanos;
    private long repeatNanos = FIRST_REPEAT_NANOS;
    private long subscribeNanos;
    private int feedback;
    /** Whether the other node was ever told a limit, so that it has to hear of its end. */
    private boolean limited;
    private long recoveredBefore;
    private long lostBefore;
    private volatile long heardNanos = Long.MIN_VALUE;

    /** @param from key of the sender's node */
    RelayUpstream(RelayUpstreams all, RelayPeers peers, LoopTools tools, Source source, int handle, int from) {
        this.all = all;
        this.peers = peers;
        this.tools = tools;
        this.source = source;
        this.handle = handle;
        this.origin = from;
        this.from = from;
        this.subscribeNanos = tools.nowNanos();
        this.latestNanos = subscribeNanos;
    }

    int handle() {
        return handle;
    }

    Source source() {
        return source;
    }

    /** Any thread: {@link Source#heardNanos} at the latest timer. */
    long heardNanos() {
        return heardNanos;
    }

    /** Key of the node it is fetched from. */
    int from() {
        return from;
    }

    /** Null while that node is not there. */
    private @Nullable RelayLink link() {
        return link(from);
    }

    private @Nullable RelayLink link(int node) {
        RelayPeer peer = peers.get(node);
        return peer == null ? null : peer.link(source.key().connection());
    }

    /**
     * Takes a packet in its forward form, with its number; true if the buffer is kept.
     *
     * @param again sent once more on request
     */
    boolean onMedia(PacketBuffer packet, boolean again, long nowNanos) {
        if (!begun) {
            begin(packet.sequence, nowNanos);
        }
        if (!accepts(packet.generation, nowNanos)
                || !stream.onPacket(packet.sequence, again, packet.keyFrame, nowNanos)) {
            tools.counters().increment(LoopCounter.RELAY_DUPLICATE);
            return false;
        }
        latestNanos = nowNanos;
        source.accept(packet, nowNanos);
        hurry();
        return true;
    }

    /** If the source has come from elsewhere until now, what lies in between is asked for. */
    private void begin(long sequence, long nowNanos) {
        begun = true;
        if (source.goesOnWith(sequence, nowNanos)) {
            stream.resume(source.highestSequence());
        } else if (position != null) {
            renewStream(); // it may have the numbers of a former parent
        }
    }

    private void renewStream() {
        count();
        stream = new RelayedStream();
        recoveredBefore = 0;
        lostBefore = 0;
    }

    /** How far the other node has sent; false if that is about the source before it started anew. */
    boolean onState(long highest, int stateGeneration, long nowNanos) {
        stateNanos = nowNanos;
        if (!accepts(stateGeneration, nowNanos)) {
            return false;
        }
        if (highest >= 0) {
            if (!begun && source.highestSequence() >= 0) {
                begin(highest, nowNanos); // of a picture that stands still no packet may follow
            }
            stream.onHighest(highest, nowNanos);
            hurry();
        }
        return true;
    }

    void onRates(byte[] b, int body) {
        int[] kbps = new int[SourceKey.ENCODINGS];
        for (int i = 0; i < kbps.length; i++) {
            kbps[i] = RelayBody.rate(b, body, i);
        }
        source.news().onRates(kbps);
    }

    /** Whether something of that generation is to be taken; a newer one is a sender that has started anew. */
    private boolean accepts(int other, long nowNanos) {
        repeatNanos = REPEAT_NANOS;
        if (other == generation) {
            return true;
        }
        if (generation >= 0) {
            boolean newer = (short) (other - generation) > 0;
            if (!newer && nowNanos - latestNanos < SILENCE_NANOS) {
                return false;
            }
            renewStream();
            source.restart(nowNanos);
        }
        generation = other;
        return true;
    }

    /** A loss was noticed: the timer may have to come sooner. */
    private void hurry() {
        long due = stream.nextNackDeadlineNanos();
        if (due < timer.deadlineNanos()) {
            tools.timers().schedule(timer, due);
        }
    }

    @Override
    public void onTimer(long nowNanos) {
        heardNanos = source.heardNanos();
        RelayLink link = link();
        byte[] out = tools.scratch();
        long outageNanos = stream.pollOutageNanos();
        if (outageNanos > 0) {
            stream.postponeNacks(source.onOutage(outageNanos, nowNanos));
        }
        if (nowNanos >= subscribeNanos && !pollTree(nowNanos)) {
            subscribeNanos = nowNanos + repeatNanos;
            repeatNanos = Math.min(2 * repeatNanos, REPEAT_NANOS);
            if (link != null) {
                subscribe(link, out);
                expectAnswer();
            }
            tellLimit(link);
            count();
        }
        while (nowNanos >= stream.nextNackDeadlineNanos()) {
            int at = RelayLink.BODY_AT + RelayBody.HANDLE_SIZE;
            int length = stream.pollNacks(out, at, MAX_NACK_SIZE, handle, nowNanos);
            if (length > 0 && link != null) {
                RelayBody.writeHandle(out, RelayLink.BODY_AT, handle);
                link.send(RelayBody.NACK, 0, Math.max(generation, 0), RelayBody.HANDLE_SIZE + length);
                tools.counters().increment(LoopCounter.RELAY_NACK_SENT);
            }
        }
        if (stream.pollKeyFrameRequest()) {
            source.requestKeyFrame(nowNanos);
        }
        tools.timers().schedule(timer, Math.min(subscribeNanos, stream.nextNackDeadlineNanos()));
    }

    /** Returns false if the stream has no tree, or its origin is not known yet. */
    private boolean pollTree(long nowNanos) {
        if (position == null) {
            RelayPeer peer = peers.get(origin);
            if (peer == null || !peer.usesTree()) {
                return false;
            }
            position = new TreePosition(origin, this, nowNanos);
        }
        subscribeNanos = nowNanos + TreePosition.POLL_NANOS;
        boolean onlyRelays = source.hasReceivers() && !source.hasClients();
        for (Sink sink : source.sinks()) {
            onlyRelays &= child(sink) != null;
        }
        position.poll(Math.max(latestNanos, stateNanos), onlyRelays, nowNanos);
        return true;
    }

    /** Null if the sink leads to no child in this tree. After a migration, some are left from the former origin's. */
    private @Nullable TreeRequest child(Sink sink) {
        TreeRequest request = sink instanceof RelaySink relayed ? relayed.child() : null;
        return request != null && request.origin() == origin ? request : null;
    }

    boolean mayServe(TreeRequest child) {
        return position != null && position.mayServe(child);
    }

    void onRoute(int sender, long rank, int parent, long nowNanos) {
        if (sender != origin || position == null || !position.onRoute(rank, parent, nowNanos)) {
            return;
        }
        for (Sink sink : source.sinks()) {
            TreeRequest child = child(sink);
            if (child != null && !mayServe(child)) {
                ((RelaySink) sink).unsubscribe();
            }
        }
        if (source.hasReceivers()) { // else the last child has ended this upstream
            pollTree(nowNanos);
        }
    }

    /** See {@link TreePosition#switchTo}. All nodes number the packets alike, but each counts its own generations. */
    boolean switchTo(int node) {
        if (position == null || !position.switchTo(node)) {
            return false;
        }
        count();
        tools.counters().add(LoopCounter.RELAY_REROUTED, begun ? 1 : 0);
        from = node;
        generation = -1;
        begun = false;
        tellLimit(link());
        return true;
    }

    @Override
    public void subscribe(int node, TreeRequest request) {
        RelayLink link = link(node);
        if (link == null) {
            return;
        }
        // After a long silence a key frame is of more use than the missed packets.
        boolean resumes = !begun || node != from || tools.nowNanos() - latestNanos < SILENCE_NANOS;
        link.send(RelayBody.JOIN, request.flags(), 0, RelayBody.writeJoin(tools.scratch(), RelayLink.BODY_AT, handle,
                source.key(), resumes ? source.resumeAfter() : -1, request));
        if (node == origin && !request.has(TreeRequest.LEAVING)) {
            expectAnswer();
        }
        if (node == from) {
            tellLimit(link);
            count();
        }
    }

    /** Only the link to the origin needs a detour: the tree replaces any other parent. */
    private void expectAnswer() {
        peers.get(origin).path(source.key().connection()).onSubscribed();
    }

    @Override
    public void unsubscribe(int node) {
        RelayLink link = link(node);
        if (link != null) {
            tell(link, RelayBody.UNSUBSCRIBE);
        }
    }

    private void subscribe(RelayLink link, byte[] out) {
        long highest = begun ? -1 : source.highestSequence();
        if (highest < 0) {
            link.send(RelayBody.SUBSCRIBE, 0, 0,
                    RelayBody.writeSubscribe(out, RelayLink.BODY_AT, handle, source.key()));
        } else {
            link.send(RelayBody.SUBSCRIBE, RelayBody.GOES_ON, 0,
                    RelayBody.writeSubscribe(out, RelayLink.BODY_AT, handle, source.key(), highest));
        }
    }

    @Override
    public void requestKeyFrame(long nowNanos) {
        RelayLink link = link();
        if (link != null) {
            tell(link, RelayBody.KEY_FRAME);
            tools.counters().increment(LoopCounter.RELAY_KEY_FRAME_WISHES);
        }
    }

    @Override
    public void onFeedback(int combined, long nowNanos) {
        feedback = combined;
        limited |= combined > 0;
        tellLimit(link());
    }

    private void tellLimit(@Nullable RelayLink link) {
        if (link != null && limited) {
            link.send(RelayBody.LIMIT, 0, 0,
                    RelayBody.writeLimit(tools.scratch(), RelayLink.BODY_AT, handle, feedback));
        }
    }

    private void count() {
        long recovered = stream.recovered() - recoveredBefore;
        long lost = stream.lost() - lostBefore;
        recoveredBefore += recovered;
        lostBefore += lost;
        tools.counters().add(LoopCounter.RELAY_RECOVERED, recovered);
        tools.counters().add(LoopCounter.RELAY_LOST, lost);
        RelayPeer peer = peers.get(from);
        if (peer != null) {
            peer.traffic.recovered += recovered;
            peer.traffic.lost += lost;
        }
    }

    @Override
    public boolean abandon() {
        all.remove(this);
        count();
        tools.timers().end(timer);
        if (position != null) {
            position.close();
        }
        unsubscribe(from);
        return true;
    }

    private void tell(RelayLink link, int kind) {
        link.send(kind, 0, 0, RelayBody.writeHandle(tools.scratch(), RelayLink.BODY_AT, handle));
    }
}
