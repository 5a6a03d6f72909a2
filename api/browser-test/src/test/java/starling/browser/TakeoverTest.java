package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** How long nobody is served in the channels of a node that has died, or was stopped. Prints the times: {@code -Dtakeover.rounds=10}. */
@Tag("trial")
@Tag("cluster")
@Isolated("it judges how soon nodes act")
class TakeoverTest {
    private static final int NODES = 3;
    private static final int ROUNDS = Integer.getInteger("takeover.rounds", 1);
    /** Where the death of a process is not seen, time limits alone take longer. */
    private static final Duration LONGEST = Duration.ofSeconds(4);
    private static final long ANSWER_SECONDS = 30;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** A newcomer. The first answer counts: an offer, a redirection, or nothing if it is refused. */
    private static final class Newcomer implements WebSocket.Listener, AutoCloseable {
        private final CompletableFuture<String> answer = new CompletableFuture<>();
        private final StringBuilder text = new StringBuilder();
        private final WebSocket socket;

        Newcomer(NodeProcess node, String channel) throws InterruptedException, ExecutionException {
            socket = HTTP.newWebSocketBuilder().buildAsync(URI.create(node.address().signalingUrl()), this).get();
            socket.sendText("{\"type\":\"connect\",\"role\":\"recvonly\",\"channel_id\":\"" + channel
                    + "\",\"sdp\":\"\",\"audio\":true,\"video\":true}", true);
        }

        /** The signaling URL of the node that serves it; empty if none does. */
        String served(NodeProcess asked) throws Exception {
            String given = answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
            return given.startsWith("{\"type\":\"offer\"")
                    ? asked.address().signalingUrl()
                    : given.replaceAll(".*\"location\":\"([^\"]*)\".*|.*", "$1");
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                answer.complete(text.toString());
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            answer.complete("");
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            answer.complete("");
        }

        @Override
        public void close() {
            socket.abort();
        }
    }

    private interface End {
        void of(NodeProcess node) throws Exception;
    }

    /** One of them leads the list of nodes, one has the oldest membership: each is the victim once in a round. */
    @Test
    void shouldServeTheChannelsOfANodeWithinSecondsOfItsEnd() throws Exception {
        try (Cluster cluster = Cluster.start("takeover", "127.0.48.", "")) {
            List<Duration> killed = gaps(cluster, "killed", NodeProcess::kill);
            List<Duration> stopped = gaps(cluster, "stopped", NodeProcess::stop);

            assertTrue(killed.get(killed.size() / 2).compareTo(LONGEST) < 0, killed::toString);
            assertTrue(stopped.get(stopped.size() / 2).compareTo(LONGEST) < 0, stopped::toString);
        }
    }

    /** Sorted. */
    private static List<Duration> gaps(Cluster cluster, String name, End end) throws Exception {
        List<Duration> gaps = new ArrayList<>();
        for (int round = 0; round < ROUNDS * NODES; round++) {
            int victim = round % NODES + 1;
            gaps.add(gap(cluster, victim, name + "-" + round, end));
            cluster.node(victim).awaitStopped();
            cluster.restart(victim);
            for (int number = 1; number <= NODES; number++) {
                cluster.node(number).awaitConnected(NODES);
            }
        }
        System.out.println(name + ", served again after " + gaps);
        Collections.sort(gaps);
        return gaps;
    }

    private static Duration gap(Cluster cluster, int victim, String name, End end) throws Exception {
        NodeProcess dying = cluster.node(victim);
        NodeProcess asked = cluster.node(victim % NODES + 1);
        String channel = name;
        while (!served(dying, channel).equals(dying.address().signalingUrl())) { // another one has fewer connections
            channel += "-";
        }
        try (Newcomer first = new Newcomer(dying, channel)) {
            assertEquals(dying.address().signalingUrl(), first.served(dying));
            assertEquals(dying.address().signalingUrl(), served(asked, channel));

            end.of(dying);
            long ended = System.nanoTime();
            String served = dying.address().signalingUrl();
            while (served.equals(dying.address().signalingUrl())) { // known to the one asked, but not gone yet
                served = served(asked, channel);
            }
            assertTrue(served.startsWith("ws://"), "refused: " + served);
            return Duration.ofNanos(System.nanoTime() - ended);
        }
    }

    private static String served(NodeProcess asked, String channel) throws Exception {
        try (Newcomer newcomer = new Newcomer(asked, channel)) {
            return newcomer.served(asked);
        }
    }
}
