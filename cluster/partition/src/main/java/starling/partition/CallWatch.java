package starling.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Moves the calls of one run, and writes down what their clients and the nodes say of them. Thread safe. */
final class CallWatch {
    /** A move takes a minute at most, and somebody may have to notice an end and connect again after it. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(90);
    private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int MEET_SECONDS = 3;

    private final CallsUnderTest calls;
    private final int nodes;
    private final LongSupplier clock;
    private final Consumer<String> progress;
    private final ConcurrentLinkedDeque<CallLog.Listing> listings = new ConcurrentLinkedDeque<>();
    private final ConcurrentLinkedDeque<CallLog.Seen> looks = new ConcurrentLinkedDeque<>();
    /** By the time at which each was asked for. */
    private final Map<Long, CallLog.Asked> moves = new ConcurrentHashMap<>();
    private final Map<Integer, Set<String>> latest = new ConcurrentHashMap<>();
    private final Set<Integer> answering = ConcurrentHashMap.newKeySet();
    private final Set<Long> moving = ConcurrentHashMap.newKeySet();
    /** Of each channel's latest move: true when a client is told of it, false when it is over without that. */
    private final Map<String, CompletableFuture<Boolean>> begun = new ConcurrentHashMap<>();

    /** @param clock the experiment's */
    CallWatch(CallsUnderTest calls, int nodes, LongSupplier clock, Consumer<String> progress) {
        this.calls = calls;
        this.nodes = nodes;
        this.clock = clock;
        this.progress = progress;
    }

    /** Looks at the clients, and asks each node that has answered the question before. */
    void look() {
        CallsUnderTest.Look look = calls.look();
        looks.add(new CallLog.Seen(clock.getAsLong(), look));
        look.ended().forEach(ended -> tell(ended.toString()));
        for (int node = 1; node <= nodes; node++) {
            if (answering.add(node)) {
                ask(node);
            }
        }
    }

    private void ask(int node) {
        long from = clock.getAsLong();
        calls.established(node).whenComplete((connections, failure) -> {
            latest.put(node, failure == null ? connections : Set.of());
            if (failure == null) {
                listings.add(new CallLog.Listing(from, clock.getAsLong(), node, connections));
            }
            answering.remove(node);
        });
    }

    /** Does not wait for it: what follows in the schedule is to meet it on its way. */
    void move(Action.Move move) {
        long from = clock.getAsLong();
        moves.put(from, new CallLog.Asked(from, from + MOVE_NANOS, move));
        moving.add(from);
        CompletableFuture<Boolean> told = new CompletableFuture<>();
        begun.put(move.channel(), told);
        calls.restarted(move.channel()).thenRun(() -> told.complete(true));
        calls.move(move).thenAccept(answer -> {
            told.complete(false);
            moves.put(from, new CallLog.Asked(from, clock.getAsLong() + (answer.settled() ? 0 : MOVE_NANOS), move));
            moving.remove(from);
            tell("  " + move + ": " + answer.text());
        });
    }

    void meet(Action.Meet meet) throws InterruptedException {
        if (begun.getOrDefault(meet.channel(), CompletableFuture.completedFuture(false))
                .completeOnTimeout(false, MEET_SECONDS, TimeUnit.SECONDS).join()) {
            TimeUnit.MILLISECONDS.sleep(meet.millis());
        }
    }

    /** Waits, while somebody else has it {@link #look}, until everybody sees and hears the other, and is on one node. */
    Optional<Violation> awaitEverybody() throws InterruptedException {
        long limit = clock.getAsLong() + SETTLE_NANOS;
        List<String> wrong;
        do {
            TimeUnit.MILLISECONDS.sleep(200);
            wrong = wrong();
        } while (!wrong.isEmpty() && clock.getAsLong() < limit);
        return wrong.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation(Violation.Promise.NEVER_NOWHERE,
                        "after " + TimeUnit.NANOSECONDS.toSeconds(SETTLE_NANOS) + " s without a failure: " + wrong));
    }

    private List<String> wrong() {
        List<CallsUnderTest.Client> clients = looks.isEmpty() ? List.of() : looks.getLast().look().clients();
        Map<String, List<Integer>> places = new TreeMap<>();
        latest.forEach((node, connections) -> connections
                .forEach(connection -> places.computeIfAbsent(connection, id -> new ArrayList<>()).add(node)));
        List<String> wrong = new ArrayList<>();
        if (clients.size() < CallsUnderTest.PEOPLE) {
            wrong.add(clients.size() + " of " + CallsUnderTest.PEOPLE + " people are there");
        }
        if (!moving.isEmpty()) {
            wrong.add(moving.size() + " moves are not answered");
        }
        for (CallsUnderTest.Client client : clients) {
            List<Integer> at = places.getOrDefault(client.connection(), List.of());
            places.remove(client.connection());
            if (!client.receives() || at.size() != 1) {
                wrong.add(client + " is on nodes " + at);
            }
        }
        places.forEach((connection, at) -> wrong.add(connection + " is on nodes " + at + ", and has no client"));
        return wrong;
    }

    CallLog log() {
        return new CallLog(List.copyOf(listings), List.copyOf(looks), List.copyOf(moves.values()));
    }

    private void tell(String what) {
        progress.accept(String.format(Locale.ROOT, "%6.1f s  %s", clock.getAsLong() / 1e9, what));
    }
}
