package starling.api.upload;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import starling.core.settings.UploadSettings;

/** What the node asks of the storage, one attempt each. Names are those below the prefix: {@code RECORDING_ID/FILE}. */
final class Bucket {
    /** User metadata of each object: its {@link Checksums#whole}. */
    private static final String CHECKSUM = "starling-checksum";
    /** Of a thousand objects each. */
    private static final int MAX_PAGES = 100;

    private final S3Client s3;
    private final String bucket;
    private final String prefix;
    /** Null leaves the header out. */
    private final @Nullable String encryption;
    private final @Nullable String kmsKeyId;

    Bucket(S3Client s3, UploadSettings settings) {
        this.s3 = s3;
        this.bucket = settings.bucket();
        this.prefix = settings.prefix();
        this.encryption = settings.encryption().map(UploadSettings.Encryption::algorithm).orElse(null);
        this.kmsKeyId = settings.encryption().flatMap(UploadSettings.Encryption::kmsKeyId).orElse(null);
    }

    String url(String name) {
        return "s3://" + bucket + "/" + prefix + name;
    }

    /** Whether any object's name begins so. */
    boolean lists(String name) throws StorageException {
        return call(() -> !s3.listObjectsV2(list -> list.bucket(bucket).prefix(prefix + name).maxKeys(1)).contents()
                .isEmpty());
    }

    /** The sizes of the objects in a folder, by their names in it. */
    NavigableMap<String, Long> sizes(String folder) throws StorageException {
        return call(() -> {
            NavigableMap<String, Long> sizes = new TreeMap<>();
            s3.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + folder)).stream().limit(MAX_PAGES)
                    .flatMap(page -> page.contents().stream())
                    .forEach(object -> sizes.put(object.key().substring((prefix + folder).length()), object.size()));
            return sizes;
        });
    }

    byte[] read(String name, long position, int length) throws StorageException {
        return call(() -> s3.getObjectAsBytes(get -> get.bucket(bucket).key(prefix + name)
                .range("bytes=" + position + "-" + (position + length - 1))).asByteArrayUnsafe());
    }

    /** Empty: there is no such object. */
    Optional<StoredObject> find(String name) throws StorageException {
        try {
            return Optional.of(call(() -> stored(s3.headObject(head -> head.bucket(bucket).key(prefix + name)))));
        } catch (StorageException e) {
            // An answer to HEAD gives no reason, that to a list does; and AWS refuses what is missing to keys that may list only a prefix.
            if (e.status == 404 || (!e.isOutage() && !lists(name))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static StoredObject stored(HeadObjectResponse head) {
        return new StoredObject(Objects.requireNonNullElse(head.contentLength(), -1L),
                Objects.toString(head.eTag(), "").replace("\"", ""),
                head.metadata().entrySet().stream().filter(each -> each.getKey().equalsIgnoreCase(CHECKSUM))
                        .map(Map.Entry::getValue).findFirst().orElse(""),
                head.serverSideEncryptionAsString() != null);
    }

    void put(String name, Checksums file) throws StorageException {
        send(file.sizeOfPart(1), () -> s3.putObject(put -> put.bucket(bucket).key(prefix + name).contentType(type(name))
                .serverSideEncryption(encryption).ssekmsKeyId(kmsKeyId)
                .contentMD5(file.ofPart(1)).metadata(Map.of(CHECKSUM, file.whole())), body(file, 1)));
    }

    /** Returns the id of an upload in parts. */
    String begin(String name, Checksums file) throws StorageException {
        return call(() -> Objects.requireNonNull(s3.createMultipartUpload(begin -> begin.bucket(bucket)
                .key(prefix + name).contentType(type(name)).serverSideEncryption(encryption).ssekmsKeyId(kmsKeyId)
                .metadata(Map.of(CHECKSUM, file.whole()))).uploadId(), "an answer without UploadId"));
    }

    /** The ETags of the parts that have arrived, by number. */
    Map<Integer, String> parts(String name, String upload, Checksums file) throws StorageException {
        return call(() -> {
            Map<Integer, String> arrived = new HashMap<>();
            s3.listPartsPaginator(list -> list.bucket(bucket).key(prefix + name).uploadId(upload)).stream()
                    .limit(file.parts()).flatMap(page -> page.parts().stream())
                    .filter(part -> part.partNumber() >= 1 && part.partNumber() <= file.parts()
                            && part.size() == file.sizeOfPart(part.partNumber()))
                    .forEach(part -> arrived.put(part.partNumber(), part.eTag()));
            return arrived;
        });
    }

    /** Returns its ETag. */
    String putPart(String name, String upload, Checksums file, int number) throws StorageException {
        return send(file.sizeOfPart(number),
                () -> Objects.requireNonNull(s3.uploadPart(put -> put.bucket(bucket).key(prefix + name)
                        .uploadId(upload).partNumber(number).contentMD5(file.ofPart(number)), body(file, number))
                        .eTag(),
                        "an answer without ETag"));
    }

    void complete(String name, String upload, List<String> tags) throws StorageException {
        List<CompletedPart> parts = IntStream.range(0, tags.size())
                .mapToObj(i -> CompletedPart.builder().partNumber(i + 1).eTag(tags.get(i)).build()).toList();
        call(() -> s3.completeMultipartUpload(end -> end.bucket(bucket).key(prefix + name).uploadId(upload)
                .multipartUpload(all -> all.parts(parts))));
    }

    /** Has the parts of an upload deleted, if there are any. */
    void abort(String name, String upload) throws StorageException {
        try {
            call(() -> s3.abortMultipartUpload(end -> end.bucket(bucket).key(prefix + name).uploadId(upload)));
        } catch (StorageException e) {
            if (!isUnknownUpload(e)) {
                throw e;
            }
        }
    }

    /** Completed, removed by a rule of the bucket, or begun in another storage. */
    static boolean isUnknownUpload(StorageException e) {
        return e.code.equals("NoSuchUpload") || e.code.equals("NoSuchKey") || e.code.equals("InvalidArgument");
    }

    private static RequestBody body(Checksums file, int part) {
        return RequestBody.fromContentProvider(() -> file.read(part), file.sizeOfPart(part),
                "application/octet-stream");
    }

    private static String type(String name) {
        String extension = name.substring(name.lastIndexOf('.') + 1);
        return (extension.equals("json") ? "application/" : "video/") + extension;
    }

    /** A proxy with a body limit may close the connection before its 413 can be read. */
    private static <T> T send(long bodyBytes, Supplier<T> request) throws StorageException {
        try {
            return call(request);
        } catch (StorageException e) {
            throw e.status == 0 || e.status == 502 || e.status == 504 ? e.whileSending(bodyBytes) : e;
        }
    }

    private static <T> T call(Supplier<T> request) throws StorageException {
        try {
            return request.get();
        } catch (AwsServiceException e) {
            Optional<AwsErrorDetails> details = Optional.ofNullable(e.awsErrorDetails());
            throw new StorageException(e.statusCode(), details.map(AwsErrorDetails::errorCode).orElse(""),
                    details.map(AwsErrorDetails::errorMessage).orElse("without a reason"));
        } catch (UploadCredentials.UnavailableException e) {
            throw new StorageException(0, "", String.valueOf(e.getMessage()), e.remedy);
        } catch (RuntimeException e) { // the SDK has no exception of its own for each answer that makes no sense
            throw new StorageException(0, "", Objects.toString(e.getMessage(), e.toString()));
        }
    }
}
