package starling.core.terms;

import starling.core.rights.Identity;

/** Whether a client may enter. */
public sealed interface AuthVerdict {
    /** It may, on these terms. */
    record Allowed(Overrides overrides, Identity identity) implements AuthVerdict {
        public Allowed(Overrides overrides) {
            this(overrides, Identity.UNINVITED);
        }
    }

    /** It may not; {@code reason} is for the client, at most {@link AuthAnswer#MAX_REASON_BYTES}. */
    record Refused(String reason) implements AuthVerdict {}

    /** Nobody could say. */
    record Failed() implements AuthVerdict {}
}
