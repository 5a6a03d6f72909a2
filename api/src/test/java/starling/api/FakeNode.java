package starling.api;

import akka.actor.typed.ActorSystem;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import starling.cluster.ChannelOperations;
import starling.cluster.ClusterNode;
import starling.cluster.ClusterOperations;
import starling.cluster.NodeControl;
import starling.cluster.StarlingNode;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeStatus;
import starling.media.engine.MediaAddresses;
import starling.media.port.JoinQueue;
import starling.media.port.RpcPort;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;
import starling.media.tls.TlsBytes;

/** Closes each connection that says something. */
public final class FakeNode implements StarlingNode, ClusterOperations {
    private final ActorSystem<?> system;
    public final FakeControl control = new FakeControl();
    public final FakeChannels channels = new FakeChannels();
    public volatile NodeStatus.State state = NodeStatus.State.READY;
    public volatile NodeMode mode = NodeMode.NORMAL;
    public volatile Optional<String> fault = Optional.empty();
    public volatile Optional<String> advice = Optional.empty();
    public final CompletableFuture<String> failed = new CompletableFuture<>();
    public volatile List<ClusterNode> nodes = List.of();
    public volatile LedgerStatus ledger = LedgerStatus.NONE;
    public volatile boolean open;
    public volatile JoinQueue joins = new JoinQueue(() -> 0);
    /** Completes with the node's end. */
    public volatile CompletionStage<Void> ended = CompletableFuture.completedStage(null);
    /** Where each client was said to be. */
    public final BlockingQueue<InetAddress> clients = new LinkedBlockingQueue<>();

    public FakeNode(ActorSystem<?> system) {
        this.system = system;
        joins.startWith(() -> joins.startNext(0));
    }

    @Override
    public ActorSystem<?> system() {
        return system;
    }

    @Override
    public void answerCalls(RpcPort by) {}

    @Override
    public JoinQueue joins() {
        return joins;
    }

    @Override
    public SignalingInput accept(SignalingSocket socket) {
        CompletionStage<Void> turn = socket.ticket().orElseThrow().turn().thenAccept(admitted -> {
            if (admitted) {
                clients.add(socket.client());
            } else {
                socket.send("{\"type\":\"refused\",\"status\":503,\"reason\":\"NODE-OVERLOADED\"}");
            }
        });
        return new SignalingInput() {
            @Override
            public boolean text(String frame) {
                turn.thenRun(() -> socket.close(4490, "INVALID-CONNECT"));
                return true;
            }

            @Override
            public void protocolError() {}

            @Override
            public void closed() {}
        };
    }

    @Override
    public ClusterOperations cluster() {
        return this;
    }

    @Override
    public ChannelOperations channels() {
        return channels;
    }

    @Override
    public NodeStatus status() {
        return new NodeStatus("node-01@127.0.0.1", state, mode, 1, 5000, 1, fault, advice);
    }

    @Override
    public CompletionStage<String> failed() {
        return failed;
    }

    @Override
    public NodeControl control() {
        return control;
    }

    @Override
    public void acceptTurn(SocketChannel socket, TlsBytes bytes, InetSocketAddress client) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MediaAddresses mediaAddresses() {
        return new MediaAddresses(List.of("UDP 127.0.0.1:20000", "UDP 127.0.0.1:20001"),
                List.of("192.0.2.5:20000", "192.0.2.5:20001"),
                List.of("turn:192.0.2.5:20000?transport=udp", "turn:192.0.2.5:20001?transport=udp"));
    }

    @Override
    public CompletionStage<Void> stop() {
        return ended;
    }

    @Override
    public CompletionStage<Void> terminate() {
        system.terminate();
        return ended.thenCompose(done -> system.getWhenTerminated()).thenApply(done -> null);
    }

    @Override
    public CompletionStage<Void> initCluster(List<String> nodeNames) {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> registerNode(String contactNodeName) {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<List<String>> purgeNode(String nodeName, boolean force) {
        return CompletableFuture.completedStage(List.of());
    }

    @Override
    public boolean open() {
        return open;
    }

    @Override
    public LedgerStatus ledger() {
        return ledger;
    }

    @Override
    public void changeMode(NodeMode newMode) {
        mode = newMode;
    }

    @Override
    public NodeMode mode() {
        return mode;
    }

    @Override
    public List<ClusterNode> listNodes() {
        return nodes;
    }
}
