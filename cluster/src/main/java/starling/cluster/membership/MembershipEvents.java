package starling.cluster.membership;

/** Hears what becomes of memberships; called on the thread of {@link MembershipActor}, must not block. */
public interface MembershipEvents {

    /** This node has become a member. */
    void joined();

    /** A membership has ended; not called for those that seem to end because this node's own does. */
    void gone(NodeRef node);

    /** Another node has started or stopped blocking new connections. */
    void drainChanged();
}
