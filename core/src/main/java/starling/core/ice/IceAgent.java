package starling.core.ice;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunHeader;
import starling.core.stun.StunType;

/**
 * What both ends of ICE have in common (RFC 8445): it answers the peer's checks, learns paths from them, and hands the answers
 * to its own to {@link IceSelection}. No clock, no socket, not thread safe; after each call the deadline may be another one.
 */
public abstract sealed class IceAgent permits ServerIceAgent, ClientIceAgent {
    private static final long IDLE_PATH_NANOS = 60_000_000_000L;

    private final Output out;
    private final IceCodec codec;
    private final IceTransactions transactions;
    private final IceCounters counters = new IceCounters();
    private final IceMonitor monitor;
    private final IcePairs pairs = new IcePairs();
    private final IceRole role;
    private final IceSelection selection;
    private final boolean server;
    private IceCredentials remote;
    private long deadlineNanos = Long.MAX_VALUE;
    /** When requests that wait are answered; {@link Long#MAX_VALUE}: there are none. */
    private long heldUntilNanos = Long.MAX_VALUE;
    /** Whether all requests wait, for as long as it takes. */
    private boolean withholds;
    private int acceptedNetwork;
    /** Null unless the peer needs copies of responses. */
    private @Nullable RepeatedResponse repeated;
    /** Whose latest response is repeated. */
    private @Nullable IcePair repeatedPair;

    /** Called from within the agent's methods; must not call the agent back. */
    public interface Output {
        /** The array is only valid during the call. */
        void send(IcePath path, byte[] b, int off, int len);

        /** A request came on a path that the agent did not know; it keeps it until it says {@link #dropped}. */
        default void learned(IcePath path) {}

        /** The agent has given up a path it had learned: nothing came from it for a minute, or there were too many. */
        default void dropped(IcePath path) {}

        /** The peer has begun anew: nobody is named like this any more. */
        default void renamed(IceCredentials former) {}
    }

    /**
     * @param server offers, and so controls until it is told otherwise
     * @param scratch shared with other agents of the same thread
     */
    IceAgent(IceCredentials local, boolean server, IceTimers timers, RandomGenerator random, IceScratch scratch,
            Output out) {
        this.out = out;
        codec = new IceCodec(local, scratch);
        transactions = new IceTransactions(random);
        monitor = new IceMonitor(timers, counters);
        role = new IceRole(server, random.nextLong());
        this.server = server;
        selection = new IceSelection(role, pairs, new IceChecks(role, codec, transactions, out), monitor, counters);
    }

    public final IceCredentials local() {
        return codec.local();
    }

    public final IceState state() {
        return monitor.state();
    }

    /** The path to send on: null until a check has succeeded; it follows the peer when its address changes. */
    public final IcePath selected() {
        IcePair selected = selection.selected();
        return selected == null ? null : selected.path;
    }

    /** Whether the selected path is nominated, by us or by the peer. */
    public final boolean isNominated() {
        IcePair selected = selection.selected();
        return selected != null && selected.nominated;
    }

    public final boolean isControlling() {
        return role.isControlling();
    }

    /** Round trip of the last check answered on the selected path; 0 before. */
    public final long roundTripNanos() {
        IcePair selected = selection.selected();
        return selected == null ? 0 : selected.roundTripNanos;
    }

    public final IceCounters counters() {
        return counters;
    }

    /** Time spent in the state until now, altogether; only of {@code CHECKING} and {@code DISCONNECTED}. */
    public final long durationNanos(IceState state, long nowNanos) {
        return monitor.durationNanos(state, nowNanos);
    }

    /** When {@link #onDeadline} wants to be called; {@link Long#MAX_VALUE}: not at all. */
    public final long nextDeadlineNanos() {
        return deadlineNanos;
    }

    /**
     * A STUN message that came in on a path.
     *
     * @param source the peer's address on this path, which it is told
     * @return false: not authentic, or a response nobody waits for (counted); nothing is remembered then
     */
    public final boolean handle(IcePath path, InetSocketAddress source, byte[] b, int off, int len, long nowNanos) {
        if (monitor.state() == IceState.FAILED) {
            return false;
        }
        if (!codec.reader.read(b, off, len) || !StunHeader.isBinding(b, off)) {
            counters.malformed++;
            return false;
        }
        boolean taken = switch (codec.reader.type()) {
            case StunType.BINDING_REQUEST -> onRequest(path, source, nowNanos);
            case StunType.BINDING_SUCCESS, StunType.BINDING_ERROR -> onResponse(path, nowNanos);
            default -> pairs.find(path) != null;
        };
        release(nowNanos);
        updateDeadline();
        return taken;
    }

    /** Sends what is due and moves the state on. */
    public final void onDeadline(long nowNanos) {
        boolean checkDue = monitor.onDeadline(nowNanos);
        if (monitor.state() == IceState.FAILED) {
            deadlineNanos = Long.MAX_VALUE;
            return;
        }
        release(nowNanos);
        selection.onDeadline(nowNanos);
        if (repeated != null && repeated.poll(nowNanos) && repeatedPair != null) {
            answer(repeatedPair);
        }
        if (checkDue) {
            dropIdlePaths(nowNanos);
            selection.checkPeriodically(nowNanos);
        }
        for (int i = 0; i < pairs.size(); i++) {
            if (nowNanos >= pairs.get(i).retryAtNanos) {
                selection.check(pairs.get(i), nowNanos);
            }
        }
        updateDeadline();
    }

    /** Whether to leave out the quick checks of a disconnected peer. */
    public final void checkSlowly(boolean slow) {
        monitor.slow = slow;
    }

    /** Checks paths, but nominates none until {@link #outrank}. */
    public final void withholdNomination() {
        selection.nominates = false;
    }

    /** From now on this agent's nominations beat those of nodes with a lower standby generation, which the client would otherwise keep to. */
    public final void outrank(int generation, long nowNanos) {
        codec.nomination = generation + 1;
        selection.nominates = true;
        IcePair selected = selection.selected();
        if (generation > 0 && selected != null) {
            selected.nominated = false;
            selection.checkNow(selected, nowNanos);
            updateDeadline();
        }
    }

    /** The path is gone, e.g. its allocation was released. */
    public final void forget(IcePath path) {
        IcePair pair = pairs.find(path);
        if (pair != null) {
            remove(pair);
            updateDeadline();
        }
    }

    /** Begins to check every path known; again with other credentials if the peer restarts (RFC 8445 section 9). */
    final void begin(IceCredentials remote, long nowNanos) {
        if (remote.equals(this.remote)) {
            return;
        }
        this.remote = remote;
        codec.setRemote(remote);
        if (withholds && pairs.size() > 0) { // nothing could be tried before, so the head start of UDP begins only now
            selection.onClientCheck(nowNanos);
            heldUntilNanos = selection.heldUntilNanos();
        }
        checkAll(nowNanos);
        updateDeadline();
    }

    private void checkAll(long nowNanos) {
        for (int i = 0; i < pairs.size(); i++) {
            selection.checkNow(pairs.get(i), nowNanos);
        }
    }

    /** What the peer will be named and know us by after a restart that it has asked for. */
    final void await(IceCredentials local, IceCredentials remote, long nowNanos) {
        codec.await(local, remote);
        if (codec.isOfferAnswered() && IntStream.range(0, pairs.size()).anyMatch(i -> pairs.get(i).early)) {
            completeRestart(nowNanos);
            updateDeadline();
        }
    }

    /** An offer with these credentials goes to the peer. The current ones stay valid until the restart is complete. */
    public final void offerRestart(IceCredentials local) {
        codec.offer(local);
    }

    /** The local user name fragments that the peer may use now: one, or more during a restart. */
    public final List<String> ufrags() {
        return codec.ufrags();
    }

    /** libwebrtc's number for the peer's network, such as cable or Wi-Fi, on the selected path; 0 if unknown. */
    public final int peerNetwork() {
        IcePair selected = selection.selected();
        return selected == null ? 0 : selected.network;
    }

    /** Ignores checks from other networks than this {@link #peerNetwork}; 0 accepts all. */
    public final void acceptOnly(int network) {
        acceptedNetwork = network;
    }

    /** Media stays where it is until the peer nominates another path (RFC 8445 section 9). */
    private void completeRestart(long nowNanos) {
        IceCredentials former = codec.local();
        repeatedPair = null; // a copy would be signed with the new password
        boolean offered = codec.isOfferAnswered();
        codec.completeRestart();
        if (!former.equals(codec.local())) { // after a late answer only the peer's credentials change
            out.renamed(former);
        }
        for (int i = 0; i < pairs.size(); i++) {
            IcePair pair = pairs.get(i);
            pair.interim = null;
            if (pair.early && offered) {
                answer(pair);
            }
        }
        checkAll(nowNanos);
    }

    /** A path to a candidate of the peer, to be checked without waiting for a request. */
    final void add(IcePath path, InetSocketAddress address, long nowNanos) {
        if (pairs.find(path) != null || pairs.isFull()) {
            return;
        }
        IcePair pair = new IcePair(path, address, nowNanos);
        pair.retryAtNanos = nowNanos;
        pairs.add(pair);
        if (remote != null) {
            selection.checkNow(pair, nowNanos);
        }
        updateDeadline();
    }

    private boolean onRequest(IcePath path, InetSocketAddress source, long nowNanos) {
        if (acceptedNetwork != 0 && codec.networkOfRequest() != acceptedNetwork) {
            return false;
        }
        IceNames interim = null;
        if (codec.isFirstAfterRestart()) {
            completeRestart(nowNanos);
        } else if (!codec.isAuthenticRequest()) {
            interim = codec.interimOfRequest();
            if (interim == null) {
                return holdIfEarly(path, source, nowNanos);
            }
        }
        if (codec.reader.hasUnknownRequired()) {
            codec.writeUnknownAttributes();
            send(path);
            return false;
        }
        counters.receivedRequests++;
        if (settleRoles(path, nowNanos)) {
            return true;
        }
        IcePair pair = noteRequest(path, source, nowNanos);
        boolean replaced = interim != null && pair.interim == null; // checks in flight will fail there
        pair.interim = interim;
        if (server && (!withholds || remote != null)) {
            selection.onClientCheck(nowNanos);
        }
        pair.waits = true;
        if (selection.isHeld(pair, nowNanos)) {
            heldUntilNanos = selection.heldUntilNanos();
            return true;
        }
        if (!withholds) {
            answer(pair);
            repeatResponse(pair, nowNanos);
        }
        boolean nominating = !role.isControlling() && codec.reader.has(StunAttribute.USE_CANDIDATE);
        if (nominating) {
            selection.onPeerNominated(pair, nowNanos);
        }
        if (remote != null && (replaced || selection.wantsTriggeredCheck(pair, nowNanos))) {
            selection.checkNow(pair, nowNanos);
        }
        return true;
    }

    /**
     * A check that overtakes the peer's answer waits for it, as Firefox does not repeat one over TCP. An immediate response could make a migrating
     * client choose the node that it is to leave.
     */
    private boolean holdIfEarly(IcePath path, InetSocketAddress source, long nowNanos) {
        if (!codec.isEarlyRequest()) {
            counters.notAuthentic++;
            return false;
        }
        noteRequest(path, source, nowNanos).early = true;
        return true;
    }

    private IcePair noteRequest(IcePath path, InetSocketAddress source, long nowNanos) {
        IcePair pair = pairs.find(path);
        if (pair == null) {
            pair = learn(path, source, nowNanos);
        }
        if (pair == repeatedPair) {
            repeatedPair = null; // the new request may have to wait for its response
        }
        pair.source = source;
        pair.lastRequestNanos = nowNanos;
        pair.network = codec.networkOfRequest();
        pair.waitingHigh = codec.reader.transactionHigh();
        pair.waitingLow = codec.reader.transactionLow();
        return pair;
    }

    private void answer(IcePair pair) {
        pair.early = false;
        pair.waits = false;
        codec.writeSuccess(pair);
        send(pair.path);
    }

    /**
     * On the path that the peer has selected, which may differ from ours: Firefox keeps its path when a lost check makes us take another one. The
     * address must have consented by answering a check of ours, so a forged source gets only one response.
     */
    private void repeatResponse(IcePair pair, long nowNanos) {
        boolean verified = pair.valid && nowNanos - pair.lastSuccessNanos < IceMonitor.CONSENT_NANOS;
        if (repeated != null && verified && !pair.path.isStream()) {
            repeatedPair = pair;
            repeated.start(nowNanos);
        }
    }

    /** The peer does not retransmit its consent checks, so each response over UDP is sent several times. */
    public final void repeatResponses() {
        repeated = new RepeatedResponse();
    }

    /** Answers what was held, and asks there, too: a path that was never answered is given up by the client, which may need it later. */
    private void release(long nowNanos) {
        if (heldUntilNanos == Long.MAX_VALUE || selection.selected() == null && nowNanos < heldUntilNanos) {
            return;
        }
        heldUntilNanos = Long.MAX_VALUE;
        for (int i = 0; i < pairs.size(); i++) {
            IcePair pair = pairs.get(i);
            if (pair.waits) {
                if (!withholds) {
                    answer(pair);
                }
                if (remote != null) {
                    selection.checkNow(pair, nowNanos);
                }
            }
        }
    }

    /** @param all false: requests that wait on paths that work are answered now, the others when they come again */
    final void withholdAnswers(boolean all) {
        withholds = all;
        for (int i = 0; i < pairs.size() && !all; i++) {
            if (pairs.get(i).waits && pairs.get(i).valid) {
                answer(pairs.get(i));
            }
        }
    }

    /** RFC 8445 section 7.3.1.1: whether the request was refused with 487; may switch our own role instead. */
    private boolean settleRoles(IcePath path, long nowNanos) {
        int sameRole = role.attribute();
        if (!codec.reader.has(sameRole)) {
            return false;
        }
        if (role.prevails(codec.reader.number64(sameRole, 0))) {
            codec.writeRoleConflict();
            send(path);
            return true;
        }
        changeRole(nowNanos);
        return false;
    }

    /** The peer was heard at that time by other means than a check. */
    final void hear(long heardNanos) {
        monitor.onMedia(heardNanos);
        updateDeadline();
    }

    /** The peer nominates from now on. */
    final void beControlled(long nowNanos) {
        if (role.isControlling()) {
            changeRole(nowNanos);
        }
    }

    private void changeRole(long nowNanos) {
        role.change();
        selection.onRoleChanged(nowNanos);
    }

    private boolean onResponse(IcePath path, long nowNanos) {
        Optional<IceTransaction> asked = transactions.find(codec.reader.transactionHigh(),
                codec.reader.transactionLow());
        if (asked.isEmpty() || asked.get().pair.path != path) {
            counters.unknownTransactions++;
            return false;
        }
        if (!codec.isAuthenticResponse(asked.get().pair)) {
            counters.notAuthentic++;
            return false;
        }
        if (codec.reader.type() == StunType.BINDING_SUCCESS) {
            onSuccess(asked.get(), nowNanos);
        } else {
            onError(asked.get(), nowNanos);
        }
        return true;
    }

    private void onError(IceTransaction check, long nowNanos) {
        IcePair pair = check.pair;
        boolean sameRole = check.controlling == role.isControlling();
        check.end();
        if (codec.reader.errorCode() != 487) {
            return;
        }
        if (sameRole) {
            changeRole(nowNanos);
        }
        selection.checkNow(pair, nowNanos);
    }

    private void onSuccess(IceTransaction check, long nowNanos) {
        IcePair pair = check.pair;
        long sentNanos = check.sentNanos;
        boolean first = !pair.valid;
        pair.valid = true;
        pair.lastSuccessNanos = nowNanos;
        pair.roundTripNanos = nowNanos - sentNanos;
        if (role.isControlling() && check.nominating) {
            pair.nominated = true;
        }
        check.end();
        selection.onSuccess(pair, first, sentNanos, nowNanos);
    }

    private void send(IcePath path) {
        out.send(path, codec.writer.bytes(), 0, codec.writer.length());
    }

    private IcePair learn(IcePath path, InetSocketAddress source, long nowNanos) {
        if (pairs.isFull()) {
            drop(pairs.leastUsedBut(selection.selected()));
        }
        IcePair pair = new IcePair(path, source, nowNanos);
        pair.learned = true;
        pairs.add(pair);
        out.learned(path);
        return pair;
    }

    private void dropIdlePaths(long nowNanos) {
        for (int i = pairs.size() - 1; i >= 0; i--) {
            IcePair pair = pairs.get(i);
            if (pair.learned && pair != selection.selected() && nowNanos - pair.lastRequestNanos >= IDLE_PATH_NANOS) {
                drop(pair);
            }
        }
    }

    private void drop(IcePair pair) {
        remove(pair);
        out.dropped(pair.path);
    }

    private void remove(IcePair pair) {
        if (pair == repeatedPair) {
            repeatedPair = null;
        }
        transactions.removeAll(pair);
        pairs.remove(pair);
        selection.onRemoved(pair);
    }

    private void updateDeadline() {
        long retry = remote == null ? Long.MAX_VALUE : pairs.nextRetryNanos();
        deadlineNanos = Math.min(Math.min(monitor.nextDeadlineNanos(), selection.nextDeadlineNanos()),
                Math.min(retry, heldUntilNanos));
        if (repeated != null) {
            deadlineNanos = Math.min(deadlineNanos, repeated.dueNanos());
        }
    }
}
