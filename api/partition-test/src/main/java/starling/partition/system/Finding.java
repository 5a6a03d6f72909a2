package starling.partition.system;

import org.jspecify.annotations.NullMarked;

/** A broken invariant. The text names the channel, if it concerns one. */
@NullMarked
public record Finding(Invariant invariant, String what) {
    @Override
    public String toString() {
        return invariant + ": " + what;
    }
}
