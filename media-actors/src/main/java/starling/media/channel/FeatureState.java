package starling.media.channel;

import static java.util.Objects.requireNonNull;

/**
 * One revision of a feature's replicated state. Crosses nodes.
 *
 * @param revision grows with each change; 0 if the state was never set
 */
public record FeatureState(String name, long revision, String text) {

    public FeatureState {
        requireNonNull(name, "name");
        requireNonNull(text, "text");
    }
}
