package starling.server;

import org.jspecify.annotations.NullMarked;

/** An API call has failed. */
@NullMarked
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final boolean mayHaveRun;

    public ApiException(String message, String code, boolean mayHaveRun) {
        super(message);
        this.code = code;
        this.mayHaveRun = mayHaveRun;
    }

    /** Returns the node's {@code error_type}, or Timeout, Unreachable, NotReady, BadRedirect, BadResponse or Interrupted. */
    public String code() {
        return code;
    }

    /** Returns whether the command may have taken effect. It is always false for an operation that only reads. */
    public boolean mayHaveRun() {
        return mayHaveRun;
    }
}
