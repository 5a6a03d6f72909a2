package starling.cluster;

import akka.actor.typed.ActorSystem;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletionStage;
import starling.cluster.node.NodeStartException;
import starling.cluster.node.NodeStatus;
import starling.core.settings.NodeSettings;
import starling.media.engine.MediaAddresses;
import starling.media.engine.MediaNode;
import starling.media.port.JoinQueue;
import starling.media.port.RpcPort;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;
import starling.media.tls.TlsBytes;

/**
 * A running node as its outer edge (HTTP, WebSocket) sees it. All methods may be called from any thread.
 *
 * <p>
 * Order of an ending: stop accepting sockets, {@link #stop()}, close the HTTP server, {@link #terminate()}.
 */
public interface StarlingNode {

    /**
     * Starts a node. Without a cluster it is ready when this returns; with one it waits for InitCluster or
     * RegisterClusterNode, and refuses connections until then.
     *
     * @param media the node's media half; closed by {@link #stop()}, also if the start fails
     * @param listeners told what happens from now on
     * @throws NodeStartException if a setting makes the start impossible
     */
    static StarlingNode start(NodeSettings settings, MediaNode media, NodeListeners listeners) {
        return RunningNode.start(settings, media, listeners, () -> ProcessPlatform.of(settings));
    }

    /** The same on another platform than this machine. */
    static StarlingNode start(NodeSettings settings, MediaNode media, NodeListeners listeners, NodePlatform platform) {
        return RunningNode.start(settings, media, listeners, () -> platform);
    }

    /** Starts a node that tells nobody. */
    static StarlingNode start(NodeSettings settings, MediaNode media) {
        return start(settings, media, NodeListeners.NONE);
    }

    /** The local actor system, for the HTTP server; it lives from the start of the node until {@link #terminate()}. */
    ActorSystem<?> system();

    /** Takes over one new WebSocket; what it brings goes into the answer. */
    SignalingInput accept(SignalingSocket socket);

    /** Takes over a TURN client of the TLS port that is shared with signaling, after its handshake. */
    void acceptTurn(SocketChannel socket, TlsBytes bytes, InetSocketAddress client);

    /** The clients that wait for their set-up; a port asks it whom to refuse. */
    JoinQueue joins();

    ClusterOperations cluster();

    /** Who does from now on what clients call the server for. */
    void answerCalls(RpcPort by);

    /** What applications may do with channels, wherever they are. */
    ChannelOperations channels();

    NodeStatus status();

    NodeControl control();

    /** Where clients reach its media. */
    MediaAddresses mediaAddresses();

    /** Completes, with the reason, once only a new process can serve clients again. */
    CompletionStage<String> failed();

    /**
     * Refuses newcomers, closes all connections with SERVER-SHUTDOWN, leaves the cluster, closes the media node.
     * Completes when that is done, in a few seconds; calling again answers the same stage.
     */
    CompletionStage<Void> stop();

    /** Ends {@link #system()}; the node is stopped first if it is not. */
    CompletionStage<Void> terminate();
}
