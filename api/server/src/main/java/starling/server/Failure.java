package starling.server;

import org.jspecify.annotations.NullMarked;

/** Why one attempt of an API call has failed. */
@NullMarked
final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    enum Outcome {
        /** No node has run the request. */
        UNSENT,
        /** A node may have run it. */
        UNKNOWN,
        /** A node's final answer. */
        REFUSED
    }

    final String code;
    final Outcome outcome;

    Failure(String code, Outcome outcome, String detail) {
        super(code + ": " + detail);
        this.code = code;
        this.outcome = outcome;
    }
}
