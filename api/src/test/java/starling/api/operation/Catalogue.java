package starling.api.operation;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.api.FakeChannels;
import starling.api.FakeControl;
import starling.api.Schemas;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.cluster.ClusterNode;
import starling.cluster.ClusterOperations;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.node.NodeMode;

/** All operations of a node that is alone, on a channel with one member. */
final class Catalogue {
    final FakeChannels channels = new FakeChannels();
    final FakeControl control = new FakeControl();
    final List<Operation> operations = TargetDispatcher.catalogue(new Alone(), channels, control,
            new WebhookCounters(), () -> UploadCounts.NONE);
    final TargetDispatcher dispatcher = new TargetDispatcher(operations);

    ApiAnswer answer(String target, Optional<byte[]> body) {
        return validated(dispatcher, target, body);
    }

    /** Calls an operation and checks its response against the schema. */
    static ApiAnswer validated(TargetDispatcher dispatcher, String target, Optional<byte[]> body) {
        ApiAnswer answer = dispatcher.call(target, body).toCompletableFuture().join();
        Schemas.assertResponse(target, answer.status(), answer.body().toString());
        return answer;
    }

    /** The same with where it comes from. */
    void call(String target, String body, String caller) {
        dispatcher.call(target, Optional.of(body.getBytes(StandardCharsets.UTF_8)), caller).toCompletableFuture()
                .join();
    }

    private static final class Alone implements ClusterOperations {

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
            return false;
        }

        @Override
        public LedgerStatus ledger() {
            return LedgerStatus.NONE;
        }

        @Override
        public void changeMode(NodeMode mode) {}

        @Override
        public NodeMode mode() {
            return NodeMode.NORMAL;
        }

        @Override
        public List<ClusterNode> listNodes() {
            return List.of();
        }
    }
}
