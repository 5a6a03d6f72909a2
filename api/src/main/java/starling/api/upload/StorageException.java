package starling.api.upload;

import java.io.IOException;

/** The storage has not done what was asked. The message is for the operator: what happened, and what to look at. */
final class StorageException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_FOREIGN_TEXT = 200;
    private static final String BODY_LIMIT = "proxies that pass request bodies of 8 MiB and more, in nginx by"
            + " client_max_body_size 0";
    private static final String RELOAD = "; key files are read again, sora.conf only at the start";

    /** 0: there was no answer that could be read. */
    final int status;
    /** S3's word for the error; empty: there is none. */
    final String code;
    private final String said;
    private final String remedy;

    /** @param said by the other end, which may be anything */
    StorageException(int status, String code, String said) {
        this(status, code, said, remedy(status, code, said));
    }

    StorageException(int status, String code, String said, String remedy) {
        super((status == 0 ? "" : "HTTP " + status + " ") + shown(code.isEmpty() ? said : code + ": " + said)
                + " (expected: " + remedy + ")");
        this.status = status;
        this.code = code;
        this.said = said;
        this.remedy = remedy;
    }

    /** The same failure, for a request with a body. */
    StorageException whileSending(long bodyBytes) {
        return new StorageException(status, code, said,
                remedy + "; if only large requests fail (this one had " + bodyBytes + " bytes), " + BODY_LIMIT);
    }

    /** An answer of success that cannot be believed. */
    static StorageException wrong(String what) {
        return new StorageException(200, "", what, "an S3-compatible storage that returns what was stored, and no"
                + " proxy that caches HEAD requests or changes objects");
    }

    /** Whether any other file would have failed as well. */
    boolean isOutage() {
        return status == 0 || status == 429 || status >= 500;
    }

    private static String shown(String text) {
        return text.substring(0, Math.min(text.length(), MAX_FOREIGN_TEXT)).replaceAll("\\p{C}", " ");
    }

    private static String remedy(int status, String code, String said) {
        if (status == 507 || code.contains("Quota") || code.contains("Full")) {
            return "room in the bucket";
        }
        if (status / 100 == 3 || code.contains("Region") || code.equals("AuthorizationHeaderMalformed")) {
            return "the archive_upload_endpoint and archive_upload_region of the bucket; no redirect is followed";
        }
        if (code.startsWith("KMS") || said.contains("kms:")) {
            return "an enabled KMS key, and credentials with kms:GenerateDataKey and kms:Decrypt for it";
        }
        return switch (code) {
            case "NoSuchBucket" -> "an archive_upload_bucket that exists; the node makes none";
            case "InvalidAccessKeyId" -> "an archive_upload_access_key_id that the storage knows, and for a temporary"
                    + " one archive_upload_session_token_file" + RELOAD;
            case "SignatureDoesNotMatch" -> "the archive_upload_secret_access_key of that key, and no proxy that"
                    + " changes the host or the path" + RELOAD;
            case "ExpiredToken", "InvalidToken", "InvalidTokenId", "TokenRefreshRequired" -> "a current session token"
                    + " that belongs to the access key" + RELOAD;
            case "RequestTimeTooSkewed" -> "a clock on this machine that is right";
            case "EntityTooLarge" -> "a higher limit for the size of objects in the storage";
            case "BadDigest", "XAmzContentSHA256Mismatch" -> "no proxy that changes the body";
            default -> remedy(status);
        };
    }

    private static String remedy(int status) {
        return switch (status) {
            case 401, 403 -> "a key that may list the bucket, and write and read its objects; with SSE-KMS also"
                    + " kms:GenerateDataKey and kms:Decrypt; archive_upload_encryption if the bucket's policy demands it";
            case 404 -> "an archive_upload_endpoint with the path of the S3 API, and without bucket and prefix";
            case 405, 501 -> "a storage and proxies that allow GET, HEAD, PUT, POST, DELETE and multipart uploads";
            case 413 -> BODY_LIMIT + ", and a storage that accepts objects of this size";
            case 429 -> "a higher request limit in the storage or its proxy";
            default -> "an S3-compatible storage that works at archive_upload_endpoint; with a CA of your own"
                    + " archive_upload_cacert_file";
        };
    }
}
