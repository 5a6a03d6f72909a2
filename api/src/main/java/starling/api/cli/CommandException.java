package starling.api.cli;

/** A command that ends here: one line for the operator and the exit code. Carries no stack trace. */
final class CommandException extends Exception {
    static final int FAILED = 1;
    static final int USAGE = 2;

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String error;
    private boolean permanent;

    CommandException(int exitCode, String message) {
        this(exitCode, "", message);
    }

    private CommandException(int exitCode, String error, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
        this.error = error;
    }

    /** What the node would not do. */
    static CommandException refused(String error, String reason) {
        return new CommandException(FAILED, error, reason.isEmpty() ? error : error + ": " + reason);
    }

    static CommandException usage(String message) {
        return new CommandException(USAGE, message);
    }

    /** Of a command's own words. */
    static void expect(boolean condition, String otherwise) throws CommandException {
        if (!condition) {
            throw new CommandException(USAGE, otherwise);
        }
    }

    /** Marks a failure that only the operator can end, so that another attempt is useless. */
    CommandException permanent() {
        permanent = true;
        return this;
    }

    boolean isPermanent() {
        return permanent;
    }

    int exitCode() {
        return exitCode;
    }

    /** The {@code error_type} of a refusal; else empty. */
    String error() {
        return error;
    }
}
