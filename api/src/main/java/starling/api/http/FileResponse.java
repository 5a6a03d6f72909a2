package starling.api.http;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.ResponseEntity;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.api.archive.StoredFile;

/**
 * A media file, or the part of it that a player asks for when somebody moves its slider (RFC 9110 14). Who wants several parts at once gets
 * the whole, as is allowed.
 */
final class FileResponse {
    private static final int CHUNK_BYTES = 128 * 1024;
    private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{0,18})-([0-9]{0,18})");
    private static final ContentType WEBM = MediaTypes.VIDEO_WEBM.toContentType();
    private static final ContentType MP4 = MediaTypes.VIDEO_MP4.toContentType();

    /** From a byte to before another. */
    private record Part(long from, long to) {}

    interface Reader {
        CompletionStage<byte[]> read(long position, int length);
    }

    private FileResponse() {}

    /** @param reading whose threads may wait for the disk */
    static HttpResponse of(StoredFile file, HttpRequest request, Executor reading) {
        return of(file.path().toString(), file.sizeBytes(), file.modifiedMillis(), request,
                (position, length) -> CompletableFuture.supplyAsync(() -> {
                    try {
                        return file.read(position, length);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                }, reading));
    }

    static HttpResponse of(String name, long size, long version, HttpRequest request, Reader reader) {
        String tag = "\"" + Long.toHexString(version) + "-" + Long.toHexString(size) + "\"";
        HttpResponse response = HttpResponse.create().addHeader(RawHeader.create("accept-ranges", "bytes"))
                .addHeader(RawHeader.create("etag", tag)).addHeader(RawHeader.create("cache-control", "no-store"))
                .addHeader(RawHeader.create("x-content-type-options", "nosniff"));
        boolean changed = header(request, "if-range").filter(known -> !known.equals(tag)).isPresent();
        Matcher range = RANGE.matcher(header(request, "range").orElse(""));
        if (changed || !range.matches() || range.group(1).isEmpty() && range.group(2).isEmpty()) {
            return response.withEntity(entity(name, new Part(0, size), reader));
        }
        Part part = part(range.group(1), range.group(2), size);
        if (part.from >= part.to) {
            return response.withStatus(416)
                    .addHeader(RawHeader.create("content-range", "bytes */" + size));
        }
        return response.withStatus(206)
                .addHeader(RawHeader.create("content-range",
                        "bytes " + part.from + "-" + (part.to - 1) + "/" + size))
                .withEntity(entity(name, part, reader));
    }

    private static Part part(String first, String last, long size) {
        if (first.isEmpty()) {
            return new Part(Math.max(0, size - Long.parseLong(last)), size);
        }
        return new Part(Long.parseLong(first),
                last.isEmpty() ? size : Math.min(size, Long.parseLong(last) + 1));
    }

    private static Optional<String> header(HttpRequest request, String name) {
        return request.getHeader(name).map(header -> header.value());
    }

    private static ResponseEntity entity(String name, Part part, Reader reader) {
        ContentType type = name.endsWith(".webm") ? WEBM : MP4;
        if (part.from == part.to) {
            return HttpEntities.create(type, new byte[0]);
        }
        Source<ByteString, Object> bytes = Source
                .unfoldAsync(part.from, (Long position) -> next(position, part.to, reader))
                .mapMaterializedValue(none -> none);
        return HttpEntities.create(type, part.to - part.from, bytes);
    }

    private static CompletionStage<Optional<Pair<Long, ByteString>>> next(long position, long end, Reader reader) {
        if (position == end) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        int length = (int) Math.min(CHUNK_BYTES, end - position);
        return reader.read(position, length)
                .thenApply(bytes -> Optional.of(Pair.create(position + length, ByteString.fromArrayUnsafe(bytes))));
    }
}
