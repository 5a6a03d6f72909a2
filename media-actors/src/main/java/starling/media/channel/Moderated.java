package starling.media.channel;

import static java.util.Objects.requireNonNull;

import starling.core.rights.Moderation;

/**
 * A session's {@link Moderation} at one time. Crosses nodes.
 *
 * @param revision the larger, the newer; 0: nothing was ever decided
 */
public record Moderated(long revision, String text) {
    public static final Moderated NONE = new Moderated(0, Moderation.NONE.text());

    public Moderated {
        requireNonNull(text, "text");
    }

    public static Moderated of(FeatureState state) {
        return new Moderated(state.revision(), state.text());
    }
}
