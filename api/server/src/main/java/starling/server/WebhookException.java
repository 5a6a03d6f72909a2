package starling.server;

import org.jspecify.annotations.NullMarked;

/** A request is not a valid webhook. Respond with status 400. */
@NullMarked
public final class WebhookException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;

    WebhookException(String code, String detail) {
        super(code + ": " + detail);
        this.code = code;
    }

    /** Returns MissingHeader, BodyNotRaw, BadSignature, BadTimestamp or BadBody. */
    public String code() {
        return code;
    }
}
