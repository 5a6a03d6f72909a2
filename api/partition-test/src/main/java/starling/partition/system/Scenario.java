package starling.partition.system;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** The seeded plan of one run of the system test. It names roles, which the run resolves to nodes. */
@NullMarked
public record Scenario(long seed, Fault fault, Role role, SecondFault second, boolean backendFails,
        List<Channel> channels) {
    /** Each channel begins with a subject and a peer, which can move, and a guest, which cannot. */
    public static final int FIRST_CLIENTS = 3;

    /** Consecutive seeds take these in turn. */
    private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.PAUSE, Fault.RESTART, Fault.UNPLUG,
            Fault.CUT_PAIR, Fault.KILL, Fault.ISOLATE, Fault.PAUSE, Fault.DRAIN, Fault.PURGE, Fault.CUT_UDP,
            Fault.KILL, Fault.PAUSE, Fault.CUT_SITE, Fault.RESTART, Fault.FLAP, Fault.UNPLUG, Fault.CUT_ONE_WAY,
            Fault.KILL, Fault.CUT_CLIENTS);

    /** What happens to the chosen node; docs/testing.md describes each. */
    public enum Fault {
        KILL, RESTART, PURGE, PAUSE, UNPLUG, ISOLATE, CUT_SITE, CUT_PAIR, CUT_ONE_WAY, CUT_UDP, CUT_CLIENTS, FLAP, DRAIN;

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
        NONE, STANDBY_STALLS, STANDBY_DIES, SUCCESSOR_DIES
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
     */
    public record Channel(String id, Story story, Window window, Layout layout, Client.Kind guest, Client.Kind late,
            boolean restricted, boolean asksFailedNode) {}

    public static Scenario random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Fault fault = FAULTS.get(Math.floorMod(seed, FAULTS.size()));
        Role role = pick(random, List.of(Role.LEADER, Role.LEADER, Role.FOLLOWER, Role.SHARD_COORDINATOR,
                Role.TEMPORARY, Role.TEMPORARY, Role.STANDBY, Role.RELAY_PARENT));
        SecondFault second = fault.stops() && random.nextInt(5) < 2
                ? pick(random, List.of(SecondFault.values()))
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
                    pick(random, List.of(Client.Kind.values())), random.nextInt(4) == 0, random.nextInt(4) == 0));
        }
        return new Scenario(seed, fault, role, second, random.nextInt(5) == 0, channels);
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
