package starling.core.terms;

import org.jspecify.annotations.NullMarked;
import starling.core.json.JsonText;

/**
 * How a client declares end-to-end encryption ({@code docs/encryption.md}). Sora's SDKs have no option for that, so it is a member of
 * {@code signaling_notify_metadata}.
 */
@NullMarked
enum EncryptionMark {
    NONE,
    /** The application's own format. Browsers pass a whole RED payload to its transform, which does not expect that. */
    CUSTOM,
    /** The format of {@code e2ee.js}, which encrypts each block of a RED payload by itself. */
    SFRAME;

    static final String KEY = "starling_e2ee";

    static EncryptionMark of(JsonText notifyMetadata) {
        if (!notifyMetadata.toString().contains(KEY)) { // spares most joins the parsing
            return NONE;
        }
        return switch (JsonText.of(notifyMetadata.members().path(KEY)).toString()) {
            case "true" -> CUSTOM;
            case "\"sframe\"" -> SFRAME;
            default -> NONE;
        };
    }
}
