package starling.media.engine.route;

/** Where a source comes from: a client of this loop, another loop, or another node. */
public interface Upstream {
    void requestKeyFrame(long nowNanos);

    /** Nobody waits for one any longer, though none came. */
    default void onKeyFrameGivenUp(long nowNanos) {}

    /** What the receivers ask of the sender, see {@link ReceiverFeedback}. */
    default void onFeedback(int combined, long nowNanos) {}

    /** Somebody receives the source, which nobody did before. */
    default void onWatched(long nowNanos) {}

    /** Whether it is a client, which makes the pictures. */
    default boolean isClient() {
        return false;
    }

    /**
     * Nobody on this loop receives the source any more.
     *
     * @return true: it was fetched for them alone and comes no longer; false: it comes all the same
     */
    default boolean abandon() {
        return false;
    }
}
