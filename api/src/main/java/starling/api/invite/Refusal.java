package starling.api.invite;

/** Why a token lets nobody in. The reason is for the client, and has our own words only. Carries no stack trace. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final boolean foreign;

    private Refusal(String reason, boolean foreign) {
        super(reason, null, false, false);
        this.reason = reason;
        this.foreign = foreign;
    }

    /** @param reason a word in capitals, then what to do */
    static Refusal of(String reason) {
        return new Refusal("INVITATION-" + reason, false);
    }

    /** The same for a token that none of our keys has signed, or that is meant for others. It may be the application's own. */
    static Refusal foreign(String reason) {
        return new Refusal("INVITATION-" + reason, true);
    }

    String reason() {
        return reason;
    }

    boolean isForeign() {
        return foreign;
    }
}
