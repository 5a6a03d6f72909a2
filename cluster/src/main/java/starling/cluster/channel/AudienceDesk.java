package starling.cluster.channel;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import starling.cluster.membership.NodeRef;
import starling.media.channel.Audience;

/**
 * When the branches of a channel hear how large the audience on other nodes is: at once, then twice a second, many of them once, however many
 * come and go. Part of {@link ChannelActor}.
 */
final class AudienceDesk {
    private static final long DISTANCE_NANOS = Duration.ofMillis(500).toNanos();
    /** More branches than this hear half as often. */
    private static final int MANY = 50;

    private final BranchStreams streams;
    private final MovingAudience moving;
    private final LongSupplier nanoClock;
    private long nextNanos;
    private boolean changed;
    private Optional<BranchStreams.Passed> latest = Optional.empty();

    AudienceDesk(BranchStreams streams, MovingAudience moving, LongSupplier nanoClock) {
        this.moving = moving;
        this.streams = streams;
        this.nanoClock = nanoClock;
        this.nextNanos = nanoClock.getAsLong();
    }

    /** A branch has told this of its own. */
    void heard(NodeRef node, Audience audience) {
        changed |= !audience.isEmpty();
        latest = audience.latest().map(passage -> new BranchStreams.Passed(node, passage)).or(() -> latest);
    }

    /** Branches are gone, or known at last or anew. */
    void changed() {
        changed = true;
    }

    /** When to call {@link #tell}, in nanoseconds from now; {@link Long#MAX_VALUE}: not at all. */
    long waitNanos() {
        return changed ? Math.max(0, nextNanos - nanoClock.getAsLong()) : Long.MAX_VALUE;
    }

    void tell() {
        nextNanos = nanoClock.getAsLong() + DISTANCE_NANOS * (streams.size() > MANY ? 2 : 1);
        moving.expire(nanoClock.getAsLong());
        streams.audience(latest);
        changed = !moving.isEmpty();
        latest = Optional.empty();
    }
}
