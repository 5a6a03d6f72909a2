package starling.api.websocket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.Done;
import akka.stream.stage.AsyncCallback;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import scala.concurrent.Future;
import starling.core.limit.SharedBudget;
import starling.media.port.JoinQueue;

class WebSocketPeerTest {
    private final SharedBudget budget = new SharedBudget(1 << 20);
    private final List<WebSocketPeer.Command> told = new ArrayList<>();

    /** The connection may live on for days by data channel, and holds its handle: the stages must not hang on it. */
    @Test
    void shouldNotHoldTheStageWhenTheWebSocketIsGone() {
        Visitor visitor = new Visitor(InetAddress.getLoopbackAddress(), Optional.empty(), 1_000,
                evicted -> budget.open("client", evicted),
                new JoinQueue(() -> 0).add(InetAddress.getLoopbackAddress()));
        WebSocketPeer peer = new WebSocketPeer(visitor, new AsyncCallback<>() {
            @Override
            public void invoke(WebSocketPeer called) {
                called.obey(told::add);
            }

            @Override
            public Future<Done> invokeWithFeedback(WebSocketPeer called) {
                throw new AssertionError(called);
            }
        }, 1_000);
        peer.send("a");
        assertEquals(1, told.size());

        peer.forget();

        peer.send("b");
        peer.close(1000, "");
        assertEquals(1, told.size());
    }
}
