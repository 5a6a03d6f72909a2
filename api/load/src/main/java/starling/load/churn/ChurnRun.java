package starling.load.churn;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.load.client.ClientHost;
import starling.load.client.ClientLoop;
import starling.load.client.ClientMessages;
import starling.load.client.ClientOptions;
import starling.load.client.ClientPlan;
import starling.load.client.ClientRole;
import starling.load.client.LoadClient;
import starling.load.run.ServerApi;
import starling.load.stats.MessageStats;
import starling.load.stats.MessageTally;
import starling.load.stay.Person;

/**
 * Rounds of joins, messages, recordings, moves and leaves. All rounds are alike except that the nodes take turns, so that what a node holds
 * at the same point of two rounds can be compared. Belongs to one thread.
 */
public final class ChurnRun implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PEOPLE = 3;
    private static final int VIEWERS = 6;
    private static final int JOIN_SECONDS = 15;
    /** One of so many clients leaves without a word. */
    private static final int ABRUPT = 3;
    /** Simulcast through TURN, with signaling by WebSocket; the calls have data channels and can move. */
    private static final ClientOptions BROADCAST = new ClientOptions(
            new ClientOptions.Sent(200, 10, Codec.VP8, 3, true),
            new ClientOptions.Wanted(List.of(0, 1, 2), Duration.ZERO, URI.create("")), ClientOptions.CALL.speech(),
            ClientOptions.CALL.transport());

    /** One node of the cluster. */
    public record Node(String name, URI signaling, ServerApi api) {}

    private final List<Node> nodes;
    private final int size;
    private final PrintStream problems;
    private final String prefix = "churn" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    private final String longCall = prefix + "-long";
    private final ClientHost callHost = new ClientHost(ClientOptions.MOVABLE_CALL, 1, 1, Thread.NORM_PRIORITY);
    private final ClientHost broadcastHost = new ClientHost(BROADCAST, 1, 1, Thread.NORM_PRIORITY);
    private final ClientLoop callLoop = callHost.loops().get(0);
    private final List<Person> longCallers = new ArrayList<>();
    /** Those of this round. */
    private final List<LoadClient> clients = new ArrayList<>();
    private final List<CompletableFuture<?>> joins = new ArrayList<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final ObjectNode totals = Json.object();
    private int round;

    /** @param size calls, and as many broadcasts, in each round */
    public ChurnRun(List<Node> nodes, int size, PrintStream problems) throws IOException {
        this.nodes = nodes;
        this.size = size;
        this.problems = problems;
        for (int i = 0; i < PEOPLE; i++) {
            longCallers.add(new Person(List.of(node(i).signaling()),
                    () -> callHost.participant(longCall, numbers.getAndIncrement()), callLoop,
                    (id, attempt, why) -> problems.println(longCall + ": " + why)));
        }
        longCallers.forEach(Person::connect);
    }

    /** Plays one round, and prints the totals when only media and messages will flow for the next four seconds. */
    public void round(PrintStream out) throws InterruptedException {
        long begin = System.nanoTime();
        String name = prefix + "-" + ++round;
        List<MessageTally> tallies = new ArrayList<>();
        join(callHost, longCall, ClientRole.SENDRECV, 0, null);
        for (int i = 0; i < size; i++) {
            tallies.add(joinCall(name + "-call-" + i));
            for (int j = 0; j <= VIEWERS; j++) {
                join(broadcastHost, name + "-broadcast-" + i, j == 0 ? ClientRole.SENDONLY : ClientRole.RECVONLY, i + j,
                        null);
            }
        }
        joins.forEach(CompletableFuture::join);
        count("joins", clients.size(), connected());
        tallies.forEach(tally -> tally.open(PEOPLE - 1));
        for (int i = 0; i < size; i++) {
            record(name + "-call-" + i, "webm");
            record(name + "-broadcast-" + i, "mp4");
        }

        sleepUntil(begin, 4);
        move(longCall, PEOPLE + 1, node(1));
        for (int i = 0; i < size; i++) {
            move(name + "-call-" + i, PEOPLE, node(i + 2));
        }

        sleepUntil(begin, 11);
        out.println(totals);
        sleepUntil(System.nanoTime(), 4);
        tallies.forEach(MessageTally::close);
        // The broadcasts' recordings end with their sessions.
        for (int i = 0; i < size; i++) {
            call("Sora_20231220.StopRecording", Json.object().put("channel_id", name + "-call-" + i));
        }

        sleepUntil(System.nanoTime(), 1);
        MessageStats messages = new MessageStats();
        tallies.forEach(tally -> tally.addTo(messages));
        count("messages", messages.expected, messages.delivered);
        leave();
        sleepUntil(begin, 20);
    }

    private MessageTally joinCall(String channel) {
        MessageTally tally = new MessageTally();
        for (int i = 0; i < PEOPLE; i++) {
            join(callHost, channel, ClientRole.SENDRECV, i,
                    i == 0 ? ClientMessages.writer(tally, 5, 200) : ClientMessages.reader(tally));
        }
        return tally;
    }

    private void join(ClientHost host, String channel, ClientRole role, int node, @Nullable ClientMessages messages) {
        LoadClient client = host.client(
                new ClientPlan(channel, role, numbers.getAndIncrement() & 0xFFFF, 0, role.receives(), null, messages));
        clients.add(client);
        joins.add(client.join(List.of(node(node).signaling())).orTimeout(JOIN_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> {
                    client.fail("no media within " + JOIN_SECONDS + " s");
                    return client;
                }));
    }

    private void record(String channel, String format) {
        JsonNode answer = call("Sora_20231220.StartRecording",
                Json.object().put("channel_id", channel).put("format", format));
        count("recordings", 1, answer.has("recording_id") ? 1 : 0);
    }

    private void move(String channel, int people, Node to) {
        JsonNode answer = call("Starling_20261225.MoveChannel",
                Json.object().put("channel_id", channel).put("node_name", to.name()));
        count("moves", people - answer.path("already_there").asInt(), answer.path("moved").asInt());
        if (answer.path("stayed").asInt() > 0) {
            problems.println(channel + ": not all moved: " + answer);
        }
    }

    private void leave() {
        count("connections kept", clients.size(), connected());
        count("long call with media", PEOPLE, callLoop.ask(() -> longCallers.stream()
                .filter(person -> person.seesAndHears(PEOPLE - 1, System.nanoTime())).count()).join());
        for (int i = 0; i < clients.size(); i++) {
            LoadClient client = clients.get(i);
            if (client.failure() != null) {
                problems.println(client.plan().channel() + ": " + client.failure());
            }
            if ((round + i) % ABRUPT == 0) {
                client.vanish();
            } else {
                client.leave();
            }
        }
        clients.clear();
        joins.clear();
    }

    private long connected() {
        return clients.stream().filter(client -> client.failure() == null).count();
    }

    /** The answer; an empty one if the call fails. */
    private JsonNode call(String target, ObjectNode body) {
        try {
            HttpResponse<String> answer = node(0).api().call(target, body).join();
            if (answer.statusCode() == 200) {
                return JSON.readTree(answer.body());
            }
            problems.println(target + " " + body + ": " + answer.statusCode() + " " + answer.body());
        } catch (CompletionException | JsonProcessingException e) {
            problems.println(target + " " + body + ": " + e.getMessage());
        }
        return Json.object();
    }

    private void count(String what, long planned, long done) {
        ObjectNode total = totals.withObjectProperty(what);
        total.put("planned", total.path("planned").asLong() + planned).put("done", total.path("done").asLong() + done);
    }

    private Node node(int number) {
        return nodes.get((round + number) % nodes.size());
    }

    private static void sleepUntil(long beginNanos, int second) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(beginNanos + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
    }

    @Override
    public void close() throws IOException {
        longCallers.forEach(Person::leave);
        callHost.close();
        broadcastHost.close();
    }
}
