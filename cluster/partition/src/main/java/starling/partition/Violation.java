package starling.partition;

/** A promise that was broken, in words. */
public record Violation(Promise promise, String what) {

    /** What a cluster promises whatever happens to it. */
    public enum Promise {
        /** Without the majority nobody is served. */
        NO_MAJORITY_NO_SERVICE,
        /** Two sides that cannot talk to each other never both serve newcomers. */
        ONE_SIDE_ONLY,
        /** A channel that lives on one node has one owner. */
        ONE_OWNER,
        /** No registration is lost, none comes back. */
        REGISTRATIONS_KEPT,
        /** When everything is repaired, everybody serves. */
        EVERYBODY_SERVES,
        /** A call is never in two places. */
        ONE_PLACE,
        /** A call ends only if a node failed that had it or was taking it. */
        CALLS_GO_ON,
        /** Whose nodes are left alone receives; when everything is repaired, everybody does. */
        NEVER_NOWHERE
    }
}
