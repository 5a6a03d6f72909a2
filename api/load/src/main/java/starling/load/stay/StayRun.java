package starling.load.stay;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import starling.load.client.ClientHost;
import starling.load.client.ClientLoop;
import starling.load.client.ClientOptions;
import starling.load.client.ClientPlan;
import starling.load.client.ClientRole;
import starling.load.client.LoadClient;
import starling.load.media.SendingTrack;

/** Calls that go on while something is done to the nodes. */
public final class StayRun {
    /** A slow cluster sets the pace. Otherwise joins would pile up, time out and be repeated. */
    private static final int MAX_JOINING = 10;
    /** Up to this frame rate, video needs no exact timing. */
    private static final int LOW_FPS = 5;
    private static final Duration ARRIVAL = Duration.ofSeconds(60);

    private final List<URI> urls;
    private final String channelPrefix;
    private final StayPlan plan;
    private final ClientOptions options;
    private final boolean movable;
    private final PrintStream progress;
    private final List<Call> calls = new ArrayList<>();
    private final List<Person> people = new ArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final CountDownLatch end = new CountDownLatch(1);

    public StayRun(List<URI> urls, String channelPrefix, StayPlan plan, ClientOptions options,
            PrintStream progress) {
        this.urls = urls;
        this.channelPrefix = channelPrefix;
        this.plan = plan;
        this.options = options;
        this.movable = options.transport().dataChannels();
        this.progress = progress;
    }

    /** Ends the calls before their time; the result is that of what was measured. */
    public boolean end() {
        end.countDown();
        return true;
    }

    /**
     * @param length from when everybody is there
     * @param control gets the run's {@link Impact} then
     */
    public StayResult run(Duration length, Consumer<Impact> control) throws IOException, InterruptedException {
        int channels = plan.channels();
        StayResult result = new StayResult(plan.connections(), movable);
        Stream.generate(() -> new Call(plan.broadcast())).limit(channels).forEach(calls::add);
        try (ClientHost host = new ClientHost(options, 1, 1, Thread.NORM_PRIORITY)) {
            ClientLoop loop = host.loops().get(0);
            ClientOptions.Sent sent = options.sent();
            loop.setSendingOnTicks(
                    (!sent.audio() || plan.browser()) && (sent.videoKbps() == 0 || sent.videoFps() <= LOW_FPS));
            Impact impact = new Impact(loop, plan, sent.videoFps());
            for (int i = 0; i < plan.connections() && end.getCount() > 0; i++) {
                String channel = channelPrefix + "-" + i % channels;
                Call call = calls.get(i % channels);
                ClientRole role = plan.role(i);
                Person person = new Person(urls, () -> client(host, channel, role), loop,
                        new Notes(call, result, plan, impact.add(role.receives())));
                loop.post(() -> call.add(person));
                people.add(person);
                person.connect();
                do {
                    end.await(plan.pace().toMillis(), TimeUnit.MILLISECONDS);
                } while (end.getCount() > 0 && people.stream().filter(Person::isJoining).count() >= MAX_JOINING);
            }
            progress(loop, result, ARRIVAL, true);
            loop.post(result::begin);
            loop.setCountingGaps(true);
            control.accept(impact);
            progress.println("measuring");
            progress(loop, result, length, false);
            loop.ask(() -> {
                calls.forEach(call -> call.end(result.moves().pauses(), System.nanoTime()));
                result.over(there(), loop.stats().longestStallNanos);
                return true;
            }).join();
            people.forEach(Person::leave);
            Thread.sleep(500);
        }
        return result;
    }

    private LoadClient client(ClientHost host, String channel, ClientRole role) {
        LoadClient client = host
                .client(new ClientPlan(channel, role, connections.getAndIncrement() & 0xFFFF, 0, false, null, null));
        if (plan.browser()) {
            client.negotiateLikeBrowser();
        }
        return client;
    }

    /** Says once a second how many are there. */
    private void progress(ClientLoop loop, StayResult result, Duration length, boolean arriving)
            throws InterruptedException {
        long until = System.nanoTime() + length.toNanos();
        while (until - System.nanoTime() > 0 && !end.await(1, TimeUnit.SECONDS)) {
            loop.post(() -> calls.forEach(call -> call.settle(result.moves().pauses(), System.nanoTime())));
            int there = loop.ask(this::there).join();
            progress.println(there + " of " + people.size() + " there");
            if (arriving && there == people.size()) {
                return;
            }
        }
    }

    private int there() {
        long now = System.nanoTime();
        return calls.stream().mapToInt(call -> call.there(movable, now)).sum();
    }

    /** Writes down what happens to somebody of this call. */
    private record Notes(Call call, StayResult result, StayPlan plan, Impact.Client impact) implements Person.Witness {
        @Override
        public void secured(LoadClient connection) {
            if (plan.isSilent(connection.plan().number())) {
                connection.media().sending().forEach(SendingTrack::silence);
            }
            connection.media().watchStamps(impact::onPacket);
        }

        @Override
        public void reOffered() {
            impact.reOffers++;
        }

        @Override
        public void takenOver() {
            long now = System.nanoTime();
            call.moving(now);
            impact.onSwitched(now);
        }

        @Override
        public void promoted(long nowNanos) {
            result.moves().followed(true);
        }

        @Override
        public void restarted(long nowNanos) {
            impact.iceRestarts++;
            call.moving(nowNanos);
        }

        @Override
        public void resumedAfter(long nanos) {
            result.moves().resumedAfter(nanos);
        }

        @Override
        public void followed(boolean elsewhere, long nowNanos) {
            call.moving(nowNanos);
            result.moves().followed(elsewhere);
            if (elsewhere) {
                impact.onSwitched(nowNanos);
            }
        }

        @Override
        public void notified(String event) {
            result.moves().notified(event);
            impact.joins += event.equals("connection.created") ? 1 : 0;
            impact.leaves += event.equals("connection.destroyed") ? 1 : 0;
        }

        @Override
        public void heardAfter(long nanos, boolean again) {
            result.heard(nanos, again);
        }

        @Override
        public void ended(String connectionId, boolean attempt, String why) {
            result.ended(attempt, why);
            impact.ended |= !attempt;
        }
    }
}
