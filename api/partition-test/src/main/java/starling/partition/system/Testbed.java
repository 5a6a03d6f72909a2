package starling.partition.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A cluster with its clients, on which a {@link SystemRun} plays: real processes, or a simulation. Nodes are numbered from 1. The testbed writes
 * packets, notifications and removals into the history.
 */
@NullMarked
public interface Testbed {
    ObjectMapper JSON = new ObjectMapper();
    /** Nodes with higher numbers are temporary. */
    int REGULAR_NODES = 3;
    long SESSION_IDLE_MILLIS = 2_000;
    /** Without affinity and overload protection, a client stays on the node that the schedule has chosen. */
    Map<String, String> SETTINGS = Map.of("event_webhook_outbox", "true", "agents", "true", "cluster_affinity", "false",
            "overload_protection", "false", "session_idle_lifetime", SESSION_IDLE_MILLIS / 1_000 + " s");
    Duration API_TIMEOUT = Duration.ofSeconds(20);
    Duration JOIN_TIMEOUT = Duration.ofSeconds(40);

    /** An HTTP response; the status is 0 if none came. */
    record Answer(int status, String body) {}

    /** Undoes a fault. */
    interface Repair {
        void run() throws IOException, InterruptedException;
    }

    /** Which packets a cut drops. */
    enum Cut {
        ALL, UDP, INBOUND
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the node that has this name or address. */
    static int numberOf(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('.') + 1));
    }

    History history();

    int size();

    default IntStream nodes() {
        return IntStream.rangeClosed(1, size());
    }

    String name(int node);

    /** Empty if the nodes have no regions. */
    String region(int node);

    /** How far the node's time of day is ahead. */
    default Duration clockOffset(int node) {
        return Duration.ZERO;
    }

    void sleep(long millis) throws InterruptedException;

    <T> T await(CompletableFuture<T> future) throws InterruptedException;

    CompletableFuture<?> delay(long millis);

    /** Repeats a task until the testbed is closed. */
    void every(long millis, Runnable task);

    /** Calls the API, and follows its redirects. Never fails. */
    CompletableFuture<Answer> call(int node, String target, String body);

    boolean isHealthy(int node);

    boolean isReady(int node);

    /** The gauges above zero whose names, without {@code starling_}, match a pattern; or the error. */
    Map<String, Integer> gauges(int node, String names);

    /** The ids of the connections that a node lists as its own. */
    CompletableFuture<Set<String>> connections(int node);

    /** Completes with whether the client has joined. */
    CompletableFuture<Boolean> join(Client client, int node);

    void leave(Predicate<Client> which);

    /** Adds the files of this run's recordings to the history, with the packets in them. */
    void readRecordings() throws IOException;

    Repair kill(int node) throws IOException, InterruptedException;

    Repair pause(int node) throws IOException, InterruptedException;

    Repair cut(int node, Set<Integer> peers, Cut cut) throws IOException, InterruptedException;

    /** Drops the UDP between a node and the clients. The API, the backend and WebSockets still work. */
    Repair cutClients(int node) throws IOException, InterruptedException;

    /** Makes the node's actors wait for the CPU. Media and membership have priority, and do not. */
    default Repair overload(int node) {
        throw new UnsupportedOperationException("only the simulation can slow actors down");
    }

    /** Loses some of the actor messages from and to a node, as connections that break do. */
    default Repair loseMessages(int node) {
        throw new UnsupportedOperationException("only the simulation can lose single messages");
    }
}
