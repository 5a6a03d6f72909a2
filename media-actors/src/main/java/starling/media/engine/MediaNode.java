package starling.media.engine;

import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import starling.core.agent.AgentLink;
import starling.core.datachannel.ChannelOffer;
import starling.core.health.FlowHistory;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RemoteTransport;
import starling.core.media.RtpLoss;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.media.tls.TlsBytes;

/**
 * The media half of a node as the control plane sees it: opens and closes sessions on the event loops and hands them
 * immutable descriptions of what to receive and to whom to forward. Every method may be called from any thread and never
 * blocks; a command to one connection overtakes no earlier one. {@code false} means the loop's command queue was full
 * (counted): try again after {@link #RETRY}, or close the connection.
 */
public interface MediaNode extends AutoCloseable {
    /** When to try again after a queue was full: loops empty theirs thousands of times a second. */
    Duration RETRY = Duration.ofMillis(20);

    /**
     * Opens a session on the loop that serves the channel while that has room, else on the least busy one.
     *
     * @param events where this connection's media events go; called on the loop's thread, must not block
     * @throws IllegalStateException if that loop's command queue is full: nothing was opened
     */
    LocalTransport open(ConnectionId connection, ChannelId channel, MediaEvents events);

    /**
     * The client's transport parameters; ICE checks and DTLS begin with the first. A repeat must be equal.
     *
     * @param channels to be opened if the client takes data channels
     * @param messaging what it says to the others of its channel on the last of them, which comes to them, not to {@link MediaEvents};
     *        empty: it says and gets nothing
     */
    boolean connect(ConnectionId connection, RemoteTransport remote, List<ChannelOffer> channels,
            Optional<MessagingTerms> messaging);

    /** In place of {@link #connect}: the client is an agent, whose audio and messages go over this link. */
    default boolean attach(ConnectionId connection, AgentLink link, Optional<MessagingTerms> messaging) {
        throw new UnsupportedOperationException("this media node serves no agents");
    }

    /** Without messages to others. */
    default boolean connect(ConnectionId connection, RemoteTransport remote, List<ChannelOffer> channels) {
        return connect(connection, remote, channels, Optional.empty());
    }

    /**
     * The client begins ICE anew with these credentials; until it does, everything goes on as before.
     *
     * @param own what it will call the node, from {@link IceCredentials#random} like those of {@link #open}
     */
    default boolean restart(ConnectionId connection, IceCredentials own, IceCredentials client) {
        return true;
    }

    /** An offer restarts ICE with these credentials: checks with them count before the answer leads to {@link #restart}. */
    default boolean offerRestart(ConnectionId connection, IceCredentials own) {
        return true;
    }

    /** The session refuses checks that do not come through TURN. */
    default boolean requireTurn(ConnectionId connection) {
        return true;
    }

    /** Without data channels. */
    default boolean connect(ConnectionId connection, RemoteTransport remote) {
        return connect(connection, remote, List.of());
    }

    /**
     * Sends a message by a data channel, given by its place in the list. {@link MediaEvents#dataChannelsClosed} follows if the client
     * does not take it.
     *
     * @param message may be shared with other receivers and must not change
     */
    boolean send(ConnectionId connection, int channel, boolean text, byte[] message);

    /** Replaces the tracks of a connection as a whole. A source that does not exist yet is bound when it appears. */
    boolean negotiate(ConnectionId connection, NegotiatedMedia media);

    /**
     * The client gets nothing of these sources from now on, whether its tracks name them or will; of all others what they
     * send, video from a key frame on, which is asked for. Replaces what was blocked before.
     */
    boolean block(ConnectionId connection, Set<TrackKey> sources);

    /** Which simulcast encodings the client gets from now on; before it is told {@link WantedEncodings#BEST}. */
    boolean want(ConnectionId connection, WantedEncodings encodings);

    /**
     * Who is heard in a channel from now on, whoever enters it later included; replaces the order before. Empty: everybody again.
     */
    default boolean spotlight(ChannelId channel, Optional<SpeechOrder> order) {
        return true;
    }

    /**
     * Withdraws the channel's order if it is still one with these events: whoever comes next may have given another already. False: try
     * again later.
     */
    default boolean endSpotlight(ChannelId channel, SpeechEvents events) {
        return spotlight(channel, Optional.empty());
    }

    /**
     * This encoding of the client's video will be wanted soon: it counts as watched for two seconds, so that the client sends it, and a key
     * frame of it is asked for.
     */
    default boolean prepare(ConnectionId connection, int encoding) {
        return true;
    }

    /**
     * What the client may send as video from now on; its own section says the most. It obeys within seconds.
     *
     * @param kbps headers included; 0 = no limit but that of its section
     */
    boolean limitVideo(ConnectionId connection, int kbps);

    /** Of what the client sends only this goes on to anybody; all, until that is said. */
    boolean restrict(ConnectionId connection, Sending sending);

    /** What the client is spared of a track while nobody takes that; for a pause see {@link MediaEvents#untaken}. */
    default boolean spareUntaken(ConnectionId connection, Sparing sparing) {
        return true;
    }

    /** Replaces the tracks whose media is reported by {@link MediaEvents#senderActive}. The client does not get them. */
    default boolean probe(ConnectionId connection, List<TrackKey> sources) {
        return true;
    }

    /** Drops so many of the client's RTP packets from now on, and of those for it. */
    default boolean lose(ConnectionId connection, RtpLoss loss) {
        return true;
    }

    /** Asks this client for a key frame of one encoding, or of all if that is empty, every second until one comes, five times at most. */
    boolean requestKeyFrame(ConnectionId connection, OptionalInt encoding);

    /**
     * Has somebody take what the client sends, until {@link Tapping#close}, beside those who receive it; which counts as receiving.
     *
     * @param taps makes it for the loop of this index, on whose thread it is called from then on; called at once
     * @return empty: there is no such connection
     */
    default Optional<Tapping> tap(ConnectionId connection, IntFunction<MediaTap> taps) {
        return Optional.empty();
    }

    /**
     * Shows somebody what the client sends and gets, in place of who was shown it before; empty: nobody any more. It ends with the
     * connection, without a word.
     */
    default boolean capture(ConnectionId connection, Optional<DatagramTap> to) {
        return true;
    }

    /**
     * Ends the session; {@link MediaEvents#closed} follows with {@link MediaCloseReason#CLOSED}. Media ends at once. Data channels are
     * closed first, behind what was sent there, which takes three seconds at most.
     */
    boolean close(ConnectionId connection);

    /** The same, but the data channels stay open for this part of the three seconds. */
    default boolean close(ConnectionId connection, Duration channelDelay) {
        return close(connection);
    }

    /**
     * A connection that has moved is on the node with this key, which may be this one, whatever its id says: its tracks are fetched there.
     *
     * @param nodeKey empty: nobody here needs to know any more
     */
    default void locate(ConnectionId connection, OptionalInt nodeKey) {}

    /** Hands sessions to other nodes, and takes theirs; empty if this one exchanges no media with others. */
    default Optional<MediaMoves> moves() {
        return Optional.empty();
    }

    /** Counters of one connection, copied on its loop; completes exceptionally if it does not exist. */
    CompletionStage<MediaStats> stats(ConnectionId connection);

    /**
     * Counters of several connections; those that do not exist are left out. Loops copy a few at a time and serve their media in
     * between.
     */
    default CompletionStage<Map<ConnectionId, MediaStats>> stats(Collection<ConnectionId> connections) {
        Map<ConnectionId, MediaStats> all = new ConcurrentHashMap<>();
        CompletableFuture<?>[] each = connections.stream().distinct()
                .map(id -> stats(id).handle((stats, gone) -> stats == null ? null : all.put(id, stats))
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(each).thenApply(done -> Map.copyOf(all));
    }

    /**
     * What flowed over the lines of these connections lately, each to be made when it is needed, as all together are large; those that do not
     * exist, or have no media yet, are left out.
     */
    default CompletionStage<Map<ConnectionId, Supplier<FlowHistory<TrackKey>>>> flows(
            Collection<ConnectionId> connections) {
        return CompletableFuture.completedStage(Map.of());
    }

    /** Samples these connections; those without media are left out. Speech is detected only in connections that are sampled every few seconds. */
    default CompletionStage<Map<ConnectionId, MediaActivity>> activity(Collection<ConnectionId> connections) {
        return CompletableFuture.completedStage(Map.of());
    }

    /** Whether packets or sender reports of this connection have come from another node within 1.5 s. Any thread; cheap. */
    default boolean isArriving(ConnectionId sender) {
        return false;
    }

    /** What came from other nodes lately, by their names. */
    default FlowHistory<String> relayed() {
        return new FlowHistory<>(List.of(), Map.of());
    }

    /** Totals of this node since its start, without stopping a loop. */
    NodeMediaStats totals();

    /**
     * What is counted under the labels of messages between clients, in no order.
     *
     * @param channel empty: of all
     */
    default List<LabelStats> labels(Optional<ChannelId> channel) {
        return List.of();
    }

    /** How long DTLS handshakes wait for the CPU at present. */
    default long handshakeDelayNanos() {
        return 0;
    }

    /** Takes over a TURN client of the TLS port that is shared with signaling, after its handshake. */
    default void acceptTurn(SocketChannel socket, TlsBytes bytes, InetSocketAddress client) {
        throw new UnsupportedOperationException("this media node has no TURN server");
    }

    /** Where clients reach it. */
    default MediaAddresses addresses() {
        return MediaAddresses.NONE;
    }

    /** What other nodes must know to exchange media with this one; empty if it does not. Holds a secret. */
    default Optional<RelayEndpoint> relayEndpoint() {
        return Optional.empty();
    }

    /**
     * The other nodes, all of them: from now on their connections' tracks can be received here, and theirs are served. False: try
     * again later.
     */
    default boolean relayPeers(Collection<RelayEndpoint> peers) {
        return true;
    }

    /** Any thread; cheap. */
    default MediaLoad load() {
        return MediaLoad.IDLE;
    }

    /** Why media is not served as it should be, in words for an operator; empty if it is. */
    default Optional<String> fault() {
        return Optional.empty();
    }

    /** Completes, with the reason, once media can only be served again by a new process. */
    default CompletionStage<String> failed() {
        return new CompletableFuture<>();
    }

    /** Ends all sessions, loops and threads; waits for them. */
    @Override
    void close();
}
