package starling.media.engine.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.media.engine.loop.LoopCounters;
import starling.media.engine.loop.LoopTools;

/** Loops of one node without threads, sockets and clients: their sources, fed by hand, and what goes between them. */
final class ConnectedLoops {
    /** That of a heap of 1 GiB. */
    final RingBudget budget = new RingBudget(1 << 28);
    private final Random random = new Random(1);
    private final Map<ConnectionId, LoopExchange> homes = new HashMap<>();
    private final List<LoopTools> tools = new ArrayList<>();
    private final List<SourceTable> tables = new ArrayList<>();
    private final List<LoopExchange> exchanges = new ArrayList<>();

    ConnectedLoops(int loops) {
        this(loops, 0);
    }

    /** @param weakestKbps down to which the weakest of several receivers counts */
    ConnectedLoops(int loops, int weakestKbps) {
        SharedBudget sentPackets = new SharedBudget(1 << 30);
        for (int i = 0; i < loops; i++) {
            LoopTools lent = new LoopTools(i, Thread.currentThread(), new LoopCounters(), () -> {}, 1);
            tools.add(lent);
            tables.add(new SourceTable(lent, sentPackets, new ReceiverFeedback(weakestKbps, 8)));
            exchanges.add(new LoopExchange(lent, tables.get(i), homes::get, budget));
            tables.get(i).fetchFrom(exchanges.get(i));
        }
    }

    LoopTools tools(int loop) {
        return tools.get(loop);
    }

    SourceTable sources(int loop) {
        return tables.get(loop);
    }

    LoopRings rings(int loop) {
        return exchanges.get(loop).rings();
    }

    /** Somebody on that loop sends from now on. */
    Source publish(int loop, MediaKind kind) {
        return publish(loop, kind, now -> {});
    }

    /** @param sender hears what is wanted of it */
    Source publish(int loop, MediaKind kind, Upstream sender) {
        ConnectionId id = ConnectionId.random(random, 1);
        homes.put(id, exchanges.get(loop));
        return tables.get(loop).publish(SourceKey.of(new TrackKey(id, kind)), sender, "sender");
    }

    void send(int loop, Source source, long sequence) {
        PacketBuffer packet = tools.get(loop).packets().take();
        packet.length = 1_000;
        packet.sequence = sequence;
        source.accept(packet, tools.get(loop).nowNanos());
    }

    /** Until nothing is left to do. */
    void turn() {
        int work = -1;
        while (work != 0) {
            work = 0;
            for (int loop = 0; loop < tables.size(); loop++) {
                work += turn(loop);
            }
        }
    }

    /** One duty cycle; returns how much there was to do. */
    int turn(int loop) {
        int work = tools.get(loop).commands().run() + exchanges.get(loop).receive(64);
        tables.get(loop).flush();
        return work;
    }
}
