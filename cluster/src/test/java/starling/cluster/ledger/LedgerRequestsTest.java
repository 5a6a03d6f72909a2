package starling.cluster.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import starling.cluster.node.NodeName;

class LedgerRequestsTest {
    private static final NodeName LEADER = new NodeName("node-02@127.0.0.2");
    private static final String SELF = MemberId.founder(new NodeName("node-01@127.0.0.1")).toString();

    @Test
    void shouldLetTheServerEndOnlyWhenNoRequestIsInIt() throws InterruptedException {
        List<String> order = new CopyOnWriteArrayList<>();
        try (LedgerRequests requests = new LedgerRequests(new Allegiance(0), () -> 0)) {
            Thread stopping = new Thread(() -> {
                requests.refuse();
                order.add("may end");
            });
            requests.answer(server(() -> {
                stopping.start();
                while (stopping.isAlive() && stopping.getState() != Thread.State.TIMED_WAITING) {
                    Thread.onSpinWait();
                }
                order.add("answered");
            }), new LedgerRequests.Description("cluster", SELF));

            heartbeat(requests).join();
            stopping.join();

            assertEquals(List.of("answered", "may end"), order);
            assertThrows(CompletionException.class, heartbeat(requests)::join);
        }
    }

    private static RaftServer server(Runnable whileAppending) {
        return (RaftServer) Proxy.newProxyInstance(RaftServer.class.getClassLoader(),
                new Class<?>[]{RaftServer.class}, (server, method, arguments) -> {
                    whileAppending.run();
                    return AppendEntriesReplyProto.getDefaultInstance();
                });
    }

    private static CompletableFuture<byte[]> heartbeat(LedgerRequests requests) {
        byte[] message = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder().setReplyId(ByteString.copyFromUtf8(SELF))
                        .setRequestorId(ByteString.copyFromUtf8(MemberId.founder(LEADER).toString())))
                .build().toByteArray();
        return requests.handle(LEADER,
                ByteBuffer.allocate(1 + message.length).put(LedgerRequests.APPEND_ENTRIES).put(message).array())
                .toCompletableFuture();
    }
}
