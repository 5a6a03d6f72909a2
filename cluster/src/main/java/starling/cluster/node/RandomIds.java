package starling.cluster.node;

import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** Makes ids from the node's source of randomness, which a simulation seeds. */
@NullMarked
public final class RandomIds {
    private RandomIds() {}

    /** Returns a UUID of version 4 (RFC 9562 section 5.4). */
    public static String uuid(RandomGenerator random) {
        return new UUID((random.nextLong() & ~0xF000L) | 0x4000L, (random.nextLong() >>> 2) | Long.MIN_VALUE)
                .toString();
    }
}
