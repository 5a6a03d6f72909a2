package starling.core.conf;

/** What the nodes of a cluster must have in common of a key. They compare it, and what the key says about it is made from this. */
enum Agreement {
    /** Nothing. */
    NONE(""),
    /** The value. */
    SAME_VALUE(" Must be the same on all nodes."),
    /** Whether there is a value. */
    ALL_OR_NONE(" Set it on all nodes or on none.");

    private final String phrase;

    Agreement(String phrase) {
        this.phrase = phrase;
    }

    /** At the end of the key's meaning. */
    String phrase() {
        return phrase;
    }
}
