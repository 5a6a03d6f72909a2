package starling.media.feature;

/**
 * A record that reads or changes the state of a whole channel. The coordinator answers one request at a time, once it has recovered the state from all
 * nodes, and only if the channel exists.
 *
 * @param <R> the answer
 */
public interface CoordinatorRequest<R> {

    R answer(Coordinator coordinator);
}
