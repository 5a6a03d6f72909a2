package starling.api.jobs;

import org.jspecify.annotations.NullMarked;

/** A request about jobs is refused. The message is for the API's caller. */
@NullMarked
public final class JobException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The names are wire format. */
    public enum Reason {
        INVALID, NOT_FOUND, UNAVAILABLE
    }

    private final Reason reason;

    JobException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    static JobException invalid(String message) {
        return new JobException(Reason.INVALID, message);
    }

    static JobException unavailable(String message) {
        return new JobException(Reason.UNAVAILABLE, message);
    }

    public Reason reason() {
        return reason;
    }
}
