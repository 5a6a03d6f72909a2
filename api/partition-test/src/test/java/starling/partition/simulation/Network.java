package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;
import static starling.partition.simulation.EventQueue.SECOND;

import java.util.ArrayList;
import java.util.List;
import starling.partition.system.Testbed;

/** The delays, cuts and losses between the machines. Number 0 stands for the clients. */
final class Network {
    static final int CLIENTS = 0;

    /** One direction between two machines. */
    private static final class Path {
        private int tcpCuts;
        private int udpCuts;
        private long delayNanos;
        private long lastArrivalNanos;
        /** What TCP will send again. */
        private final List<Runnable> backlog = new ArrayList<>();
    }

    private final EventQueue queue;
    private final Path[][] paths;
    private final double[] loss;
    private final long spikeNanos;

    /** @param regions whether every third machine is at the same site, and the sites are far apart */
    Network(EventQueue queue, int nodes, boolean regions) {
        this.queue = queue;
        this.paths = new Path[nodes + 1][nodes + 1];
        this.loss = new double[nodes + 1];
        this.spikeNanos = queue.random.nextBoolean() ? 10 * MILLI : 300 * MILLI;
        for (int from = 0; from <= nodes; from++) {
            for (int to = 0; to <= nodes; to++) {
                paths[from][to] = new Path();
                paths[from][to].delayNanos = regions && from % 3 != to % 3
                        ? queue.between(40 * MILLI, 100 * MILLI)
                        : queue.between(MILLI / 10, 2 * MILLI);
            }
        }
    }

    /** TCP needs both directions. */
    boolean hasTcp(int one, int other) {
        return paths[one][other].tcpCuts == 0 && paths[other][one].tcpCuts == 0;
    }

    /** So do ICE and the relay. */
    boolean hasUdp(int one, int other) {
        return paths[one][other].udpCuts == 0 && paths[other][one].udpCuts == 0;
    }

    Runnable cut(int node, int peer, Testbed.Cut cut) {
        long since = queue.now;
        change(node, peer, cut, 1);
        return () -> {
            change(node, peer, cut, -1);
            recover(node, peer, queue.now - since);
            recover(peer, node, queue.now - since);
        };
    }

    private void change(int node, int peer, Testbed.Cut cut, int by) {
        for (Path path : cut == Testbed.Cut.INBOUND
                ? List.of(paths[peer][node])
                : List.of(paths[peer][node], paths[node][peer])) {
            path.udpCuts += by;
            path.tcpCuts += cut == Testbed.Cut.UDP ? 0 : by;
        }
    }

    /** TCP sends the backlog after its retransmission timeout, unless the connection has broken. */
    private void recover(int from, int to, long cutNanos) {
        Path path = paths[from][to];
        if (hasTcp(from, to) && !path.backlog.isEmpty()) {
            path.lastArrivalNanos = Math.max(path.lastArrivalNanos,
                    queue.now + queue.between(0, 1 + Math.min(cutNanos, 3 * SECOND)));
            if (queue.random.nextInt(4) != 0) {
                path.backlog.forEach(arrival -> send(from, to, arrival));
            }
            path.backlog.clear();
        }
    }

    void loseMessages(int node, double share) {
        loss[node] = share;
    }

    /** For actor messages, which keep their order, and wait during a cut. */
    void send(int from, int to, Runnable arrival) {
        Path path = paths[from][to];
        double lost = loss[from] + loss[to];
        if (!hasTcp(from, to)) {
            path.backlog.add(arrival);
        } else if (lost == 0 || queue.random.nextDouble() >= lost) {
            path.lastArrivalNanos = Math.max(path.lastArrivalNanos, queue.now + delay(path));
            queue.world.post(path.lastArrivalNanos - queue.now, arrival);
        }
    }

    /** For the nodes' own links and Akka's gossip, where a cut loses the message. */
    void sendOnce(int from, int to, Host receiver, Runnable arrival) {
        if (hasTcp(from, to)) {
            receiver.post(delay(paths[from][to]), arrival);
        }
    }

    private long delay(Path path) {
        return path.delayNanos + queue.random.nextLong(queue.random.nextInt(100) == 0 ? spikeNanos : MILLI);
    }
}
