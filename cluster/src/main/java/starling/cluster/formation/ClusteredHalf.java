package starling.cluster.formation;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** What the keeper of a node's membership does with the clustered half. Called on the keeper's thread; never blocks. */
public interface ClusteredHalf {
    HalfState state();

    /** Whether all of these are full members whose reports have arrived here. */
    boolean complete(Collection<String> nodes);

    /** Starts it, outside of any cluster; only if there is none. */
    void launch(long formation);

    /** For the operator: why the latest launch failed. Empty once one has succeeded. */
    default Optional<String> launchFailure() {
        return Optional.empty();
    }

    /** Makes it the first member of its formation. */
    void found();

    /** Lets it join the cluster of these nodes, in place of earlier ones if it is not in yet. */
    void join(List<String> nodes);

    /**
     * Removes members for good. Those it does not know are left out.
     *
     * @param dead those of them whose processes have ended for certain: nobody has to miss them first
     */
    void down(Collection<Long> incarnations, Collection<Long> dead);

    /** Ends it as soon as possible. */
    void leave();

    /** Ends it in agreement with the other members, who take over its channels' bookkeeping meanwhile; takes some seconds at most. */
    void withdraw();
}
