package starling.partition.system;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** The seeded plan of one run of the system test. It names roles, which the run resolves to nodes. */
@NullMarked
public record Scenario(long seed, Fault fault, Role role, SecondFault second, boolean backendFails,
        List<Channel> channels) {
    /** Each channel begins with a subject and a peer, which can move, and a guest, which cannot. */
    public static final int FIRST_CLIENTS = 3;

    /** Channels hardly affect each other, so many small schedules find more than a few large ones. */
    private static final int SIMULATED_CHANNELS = 2;
    /** Consecutive seeds take these in turn. */
    private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.PAUSE, Fault.RESTART, Fault.UNPLUG,
            Fault.CUT_PAIR, Fault.KILL, Fault.ISOLATE, Fault.PAUSE, Fault.DRAIN, Fault.PURGE, Fault.CUT_UDP,
            Fault.KILL, Fault.PAUSE, Fault.CUT_SITE, Fault.RESTART, Fault.FLAP, Fault.UNPLUG, Fault.CUT_ONE_WAY,
            Fault.KILL, Fault.CUT_CLIENTS);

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

    /** Where a channel's first clients are, relative to the subject's node. */
    public enum Layout {
        ONE_NODE, SUBJECT_FIRST, PEER_FIRST, GUEST_WITH_SUBJECT
    }

    /**
     * One channel of the run.
     *
     * @param restricted whether the subject may use only two regions, if there are regions
     * @param asksFailedNode whether commands go to the failed node, if it runs
     * @param viewers clients that only receive, spread over the nodes
     * @param delayMillis from the opening of its window to its steps
     */
    public record Channel(String id, Story story, Window window, Layout layout, Client.Kind guest, Client.Kind late,
            boolean restricted, boolean asksFailedNode, int viewers, int delayMillis) {
        public Channel with(Story other, int otherViewers, int otherDelayMillis) {
            return new Channel(id, other, window, layout, guest, late, restricted, asksFailedNode, otherViewers,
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
                    pick(random, List.of(Layout.values())),
                    pick(random, List.of(Client.Kind.WEBSOCKET, Client.Kind.WHIP, Client.Kind.AGENT)),
                    pick(random, List.of(Client.Kind.values())), random.nextInt(4) == 0, random.nextInt(4) == 0, 0, 0));
        }
        return new Scenario(seed, fault, role, second, random.nextInt(5) == 0, channels);
    }

    /** Some channels of the same seed's scenario, with what only the simulation has: broadcasts, overload and lost messages. */
    public static Scenario simulated(long seed) {
        Scenario plain = random(seed);
        SplittableRandom random = new SplittableRandom(~seed);
        Fault fault = random.nextInt(8) == 0 ? pick(random, List.of(Fault.OVERLOAD, Fault.LOSE_MESSAGES)) : plain.fault;
        SecondFault second = !fault.stops()
                ? SecondFault.NONE
                : random.nextInt(8) == 0 ? SecondFault.STANDBY_OVERLOADED : plain.second;
        List<Channel> chosen = new ArrayList<>(plain.channels);
        Collections.shuffle(chosen, new Random(random.nextLong()));
        List<Channel> channels = chosen.stream().limit(SIMULATED_CHANNELS).map(channel -> channel.with(channel.story,
                !channel.story.isLimited() && random.nextInt(12) == 0 ? 3 + random.nextInt(4) : 0,
                channel.window == Window.BEFORE_FAULT ? 0 : random.nextInt(pick(random, List.of(1, 30, 300, 3_000)))))
                .toList();
        return new Scenario(seed, fault, plain.role, second, plain.backendFails, channels);
    }

    private static <T> T pick(SplittableRandom random, List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + fault + " of " + role + (second == SecondFault.NONE ? "" : ", then " + second)
                + (backendFails ? ", the backend fails" : "");
    }
}
