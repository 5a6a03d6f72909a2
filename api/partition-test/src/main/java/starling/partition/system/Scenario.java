package starling.partition.system;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** The seeded plan of one run of the system test. It names roles, which the run resolves to nodes. */
@NullMarked
public record Scenario(long seed, Fault fault, Role role, SecondFault second, boolean backendFails, Repair repair,
        List<Channel> channels) {
    /** Each channel begins with a subject, a peer, and a guest that cannot move. */
    public static final int FIRST_CLIENTS = 3;

    /** Channels hardly affect each other, so many small schedules find more than a few large ones. */
    private static final int SIMULATED_CHANNELS = 2;
    /** Consecutive seeds take these in turn. */
    private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.PAUSE, Fault.RESTART, Fault.UNPLUG,
            Fault.CUT_PAIR, Fault.KILL, Fault.ISOLATE, Fault.PAUSE, Fault.DRAIN, Fault.PURGE, Fault.CUT_UDP,
            Fault.KILL, Fault.PAUSE, Fault.CUT_SITE, Fault.RESTART, Fault.FLAP, Fault.UNPLUG, Fault.CUT_ONE_WAY,
            Fault.KILL, Fault.CUT_CLIENTS);

    /** Most bugs are in the return of a node that has kept running, and in commands that meet a removal. */
    private static final List<Fault> SIMULATED_FAULTS = weighted(
            List.of(Fault.values()), List.of(Fault.KILL, Fault.PAUSE, Fault.UNPLUG, Fault.ISOLATE, Fault.CUT_PAIR),
            List.of(Fault.KILL, Fault.PAUSE, Fault.UNPLUG, Fault.ISOLATE, Fault.CUT_SITE));
    private static final List<Window> SIMULATED_WINDOWS = weighted(List.of(Window.values()),
            List.of(Window.BEFORE_REMOVAL, Window.BEFORE_REMOVAL, Window.TAKEOVER_PENDING));

    /** What happens to the chosen node; docs/testing.md describes each. */
    public enum Fault {
        KILL, RESTART, PURGE, PAUSE, UNPLUG, ISOLATE, CUT_SITE, CUT_PAIR, CUT_ONE_WAY, CUT_UDP, CUT_CLIENTS, FLAP, DRAIN, OVERLOAD, LOSE_MESSAGES;

        public boolean kills() {
            return this == KILL || this == RESTART || this == PURGE;
        }

        /** Whether both the cluster and the clients lose the node, so that standbys must take over. */
        public boolean stops() {
            return kills() || this == PAUSE || this == UNPLUG;
        }
    }

    /** The node that fails. The first four also own the subjects. A role that no node has falls back to a follower. */
    public enum Role {
        LEADER, FOLLOWER, SHARD_COORDINATOR, TEMPORARY, STANDBY, RELAY_PARENT
    }

    /** A further fault during the recovery from one that {@link Fault#stops}. */
    public enum SecondFault {
        NONE, STANDBY_STALLS, STANDBY_DIES, SUCCESSOR_DIES, STANDBY_OVERLOADED
    }

    /** When the fault is repaired: some time after one of the three windows that it opens. */
    public record Repair(Window after, int delayMillis) {
        static Repair usual(Fault fault) {
            // A killed node takes so long to start that forbidden media shows meanwhile.
            return new Repair(fault == Fault.RESTART ? Window.BEFORE_REMOVAL : Window.AFTER_TAKEOVER,
                    fault.kills() ? 0 : History.WATCH_MILLIS);
        }
    }

    /** Where a channel's first clients are, relative to the subject's node. */
    public enum Layout {
        ONE_NODE, SUBJECT_FIRST, PEER_FIRST, GUEST_WITH_SUBJECT
    }

    /**
     * One channel of the run.
     *
     * @param first the kind of the subject, the peer and most viewers. Unless they can move, the channel has no standbys
     * @param restricted whether the subject may use only two regions, if there are regions
     * @param asksFailedNode whether commands go to the failed node, if it runs
     * @param viewers clients that only receive, spread over the nodes
     * @param delayMillis from the opening of its window to its steps
     */
    public record Channel(String id, Story story, Window window, Layout layout, Client.Kind first, Client.Kind guest,
            Client.Kind late,
            boolean restricted, boolean asksFailedNode, int viewers, int delayMillis) {
        public Channel with(Story other, int otherViewers, int otherDelayMillis) {
            return new Channel(id, other, window, layout, first, guest, late, restricted, asksFailedNode, otherViewers,
                    otherDelayMillis);
        }
    }

    public static Scenario random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Fault fault = FAULTS.get(Math.floorMod(seed, FAULTS.size()));
        Role role = pick(random, List.of(Role.LEADER, Role.LEADER, Role.FOLLOWER, Role.SHARD_COORDINATOR,
                Role.TEMPORARY, Role.TEMPORARY, Role.STANDBY, Role.RELAY_PARENT));
        SecondFault second = fault.stops() && random.nextInt(5) < 2
                ? pick(random,
                        List.of(SecondFault.NONE, SecondFault.STANDBY_STALLS, SecondFault.STANDBY_DIES,
                                SecondFault.SUCCESSOR_DIES))
                : SecondFault.NONE;
        List<Story> others = new ArrayList<>(Story.OTHERS);
        List<Window> windows = new ArrayList<>(List.of(Window.values()));
        windows.add(0, pick(random, List.of(Window.BEFORE_REMOVAL, Window.BEFORE_REMOVAL, Window.TAKEOVER_PENDING)));
        List<Channel> channels = new ArrayList<>();
        for (Window window : windows) {
            Story story = channels.isEmpty() || random.nextInt(6) == 0
                    ? pick(random, Story.ENDING)
                    : others.remove(random.nextInt(others.size()));
            channels.add(new Channel("seed" + seed + "-" + channels.size(), story, window,
                    pick(random, List.of(Layout.values())), Client.Kind.MOVABLE,
                    pick(random, List.of(Client.Kind.WEBSOCKET, Client.Kind.WHIP, Client.Kind.AGENT)),
                    pick(random, List.of(Client.Kind.values())), random.nextInt(4) == 0, random.nextInt(4) == 0, 0, 0));
        }
        return new Scenario(seed, fault, role, second, random.nextInt(5) == 0, Repair.usual(fault), channels);
    }

    /** Adds what only the simulation has: broadcasts, overload, lost messages, and repairs at any moment. */
    public static Scenario simulated(long seed) {
        Scenario plain = random(seed);
        SplittableRandom random = new SplittableRandom(~seed);
        Fault fault = pick(random, SIMULATED_FAULTS);
        SecondFault second = fault.stops() && random.nextInt(3) == 0
                ? pick(random, List.of(SecondFault.values()))
                : SecondFault.NONE;
        Repair repair = fault.kills() || fault == Fault.DRAIN || fault == Fault.FLAP || second != SecondFault.NONE
                ? Repair.usual(fault)
                : pick(random, List.of(Repair.usual(fault), new Repair(Window.BEFORE_REMOVAL, random.nextInt(8_000)),
                        new Repair(Window.TAKEOVER_PENDING, random.nextInt(3_000)),
                        new Repair(Window.AFTER_TAKEOVER, random.nextInt(12_000))));
        boolean standbys = random.nextInt(6) != 0;
        return new Scenario(seed, fault, plain.role, second, plain.backendFails, repair,
                plain.channels.stream().limit(SIMULATED_CHANNELS)
                        .map(channel -> simulated(channel, standbys && random.nextInt(8) != 0, random)).toList());
    }

    private static Channel simulated(Channel plain, boolean movable, SplittableRandom random) {
        Story story = random.nextInt(5) < 2
                ? pick(random, pick(random, Story.ENDING).variants())
                : pick(random, Story.OTHERS);
        // Chosen without the generator, so that the other schedules of a seed stay as they are.
        int waiting = Math.floorMod(plain.id.hashCode(), 10 * Story.WAITING.size());
        story = waiting < Story.WAITING.size() && !story.isLimited() ? Story.WAITING.get(waiting) : story;
        Window window = pick(random, SIMULATED_WINDOWS);
        return new Channel(plain.id, story, window,
                pick(random, weighted(List.of(Layout.values()), List.of(Layout.ONE_NODE))),
                movable ? Client.Kind.MOVABLE : Client.Kind.WEBSOCKET, plain.guest, movable ? plain.late : plain.guest,
                plain.restricted, random.nextInt(3) == 0,
                !story.isLimited() && random.nextInt(12) == 0 ? 3 + random.nextInt(4) : 0,
                window == Window.BEFORE_FAULT ? 0 : random.nextInt(pick(random, List.of(1, 30, 300, 3_000))));
    }

    /** Without a client that can move, the nodes keep the default of {@code cluster_standby}, which is off. */
    public boolean needsStandbys() {
        return channels.stream().anyMatch(channel -> channel.first == Client.Kind.MOVABLE);
    }

    @SafeVarargs
    private static <T> List<T> weighted(List<T>... lists) {
        List<T> all = new ArrayList<>();
        for (List<T> list : lists) {
            all.addAll(list);
        }
        return all;
    }

    private static <T> T pick(SplittableRandom random, List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + fault + " of " + role + (second == SecondFault.NONE ? "" : ", then " + second)
                + (backendFails ? ", the backend fails" : "")
                + (repair.equals(Repair.usual(fault))
                        ? ""
                        : ", repaired " + repair.delayMillis + " ms after " + repair.after);
    }
}
