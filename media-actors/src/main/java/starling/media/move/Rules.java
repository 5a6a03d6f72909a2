package starling.media.move;

import org.jspecify.annotations.NullMarked;

/** The revisions of the channel states that decide who may hear whom. */
@NullMarked
public record Rules(long filters, long moderation) {
    public static final Rules NONE = new Rules(0, 0);

    /** The newer one of each. */
    public Rules max(Rules other) {
        return new Rules(Math.max(filters, other.filters), Math.max(moderation, other.moderation));
    }
}
