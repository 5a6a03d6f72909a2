package starling.api.upload;

import java.io.IOException;

/** The storage has not done what was asked. The message is for the operator: what happened, and what to look at. */
final class StorageException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_FOREIGN_TEXT = 200;

    /** 0: there was no answer that could be read. */
    final int status;
    /** S3's word for the error; empty: there is none. */
    final String code;

    /** @param said by the other end, which may be anything */
    StorageException(int status, String code, String said) {
        super((status == 0 ? "" : "HTTP " + status + " ") + shown(code.isEmpty() ? said : code + ": " + said)
                + " (expected: " + remedy(status, code) + ")");
        this.status = status;
        this.code = code;
    }

    /** An answer of success that cannot be believed. */
    static StorageException wrong(String what) {
        return new StorageException(200, "", what);
    }

    /** Whether any other file would have failed as well. */
    boolean isOutage() {
        return status == 0 || status == 429 || status >= 500;
    }

    private static String shown(String text) {
        return text.substring(0, Math.min(text.length(), MAX_FOREIGN_TEXT)).replaceAll("\\p{C}", " ");
    }

    private static String remedy(int status, String code) {
        if (status == 507 || code.contains("Quota") || code.contains("Full")) {
            return "room in the bucket";
        }
        if (status == 301 || status == 307 || code.contains("Region") || code.equals("AuthorizationHeaderMalformed")) {
            return "the archive_upload_endpoint and archive_upload_region of the bucket";
        }
        return switch (code) {
            case "NoSuchBucket" -> "an archive_upload_bucket that exists; the node makes none";
            case "InvalidAccessKeyId" -> "an archive_upload_access_key_id that the storage knows";
            case "SignatureDoesNotMatch" -> "the archive_upload_secret_access_key of that key, and no proxy that"
                    + " changes the host";
            case "RequestTimeTooSkewed" -> "a clock on this machine that is right";
            default -> status == 401 || status == 403
                    ? "a key that may list the bucket, and write and read its objects"
                    : "an S3-compatible storage that works at archive_upload_endpoint; with a CA of your own"
                            + " archive_upload_cacert_file";
        };
    }
}
