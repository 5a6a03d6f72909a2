package starling.cluster.move;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.media.move.MovePort;

/** This node's part when an operator moves a channel: hands over its members here, and closes nobody. Thread safe. */
final class MoveOrders {
    /** An HTTP request waits meanwhile. */
    static final Duration LIMIT = Duration.ofSeconds(30);
    static final int MAX_AT_ONCE = 16;

    private static final Logger LOG = LoggerFactory.getLogger(MoveOrders.class);

    private final Supplier<MovePort> port;
    private final Destinations destinations;
    private final LongSupplier nanoClock;
    private final Later later;
    private final Semaphore running = new Semaphore(MAX_AT_ONCE);

    MoveOrders(Supplier<MovePort> port, Destinations destinations, LongSupplier nanoClock, Later later) {
        this.port = port;
        this.destinations = destinations;
        this.nanoClock = nanoClock;
        this.later = later;
    }

    /** Completes normally, after {@link #LIMIT} at the latest. */
    CompletionStage<MoveTally> hand(Party party, String node) {
        if (!running.tryAcquire()) {
            return CompletableFuture.completedStage(MoveTally.NONE.with(
                    "its node moves " + MAX_AT_ONCE + " channels already; try again in a moment",
                    party.connections().size()));
        }
        Order order = new Order(party, node);
        later.run(Duration.ZERO, order::step);
        return order.done.whenComplete((tally, never) -> {
            running.release();
            LOG.atInfo().addKeyValue("event", "move.ended").addKeyValue("channel_id", party.channel().value())
                    .log("MOVE | channel={} to={} moved={} stayed={}", party.channel(), node, tally.moved(),
                            tally.unmoved());
        });
    }

    /** Each step is begun by the one before. */
    private final class Order implements MoveRound.Results {
        private final CompletableFuture<MoveTally> done = new CompletableFuture<>();
        private final long sinceNanos = nanoClock.getAsLong();
        private final MoveRound round;
        private MoveTally tally = MoveTally.NONE;

        Order(Party party, String node) {
            round = new MoveRound(port.get(), destinations, Optional.of(node), List.of(party), this, sinceNanos);
        }

        void step() {
            long now = nanoClock.getAsLong();
            if (round.step(now) && now - sinceNanos < LIMIT.toNanos()) {
                later.run(MoveRound.TICK, this::step);
                return;
            }
            String late = " after " + LIMIT.toSeconds() + " s";
            done.complete(tally.with("its turn had not come" + late + "; move the channel again", round.waiting())
                    .with("still on its way" + late + "; it may yet arrive", round.underWay()));
        }

        @Override
        public void moved(ConnectionId connection) {
            tally = tally.withMoved();
        }

        @Override
        public void gone(ConnectionId connection) {
            stays(connection, "it has ended meanwhile, or another order has moved it; move the channel again");
        }

        @Override
        public void stays(ConnectionId connection, String why) {
            tally = tally.with(why, 1);
        }

        @Override
        public void unplaced(ConnectionId connection, String why) {
            stays(connection, why);
        }
    }
}
