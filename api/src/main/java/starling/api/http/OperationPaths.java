package starling.api.http;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import java.util.Optional;
import starling.api.request.ApiTarget;

/**
 * {@code POST /operations/TARGET} is {@code POST /} with that {@code x-sora-target}: generated clients tell operations apart by
 * their paths, and set no header by themselves.
 */
final class OperationPaths {
    static final String PREFIX = "/operations/";
    private static final String HEADER = "x-sora-target";
    private static final String LOCATION = "location";

    private OperationPaths() {}

    /** Empty if the path is none of these. */
    static Optional<String> target(HttpRequest request) {
        return Optional.of(request.getUri().path()).filter(path -> path.startsWith(PREFIX))
                .flatMap(path -> ApiTarget.parse(path.substring(PREFIX.length()))).map(ApiTarget::toString);
    }

    /** The same call at {@code /}. A header that names another operation stays, so that the call is refused as one with two. */
    static HttpRequest atRoot(HttpRequest request, String target) {
        HttpRequest moved = request.withUri(request.getUri().path("/"));
        return RequestHeaders.values(request, HEADER).contains(target)
                ? moved
                : moved.addHeader(RawHeader.create(HEADER, target));
    }

    /** Who is sent to another node has no header that would tell it the operation. */
    static HttpResponse withPath(HttpResponse response, String target) {
        return response.getHeader(LOCATION).map(HttpHeader::value)
                .map(node -> node.replaceFirst("/$", "") + PREFIX + target)
                .map(there -> response.removeHeader(LOCATION).addHeader(RawHeader.create(LOCATION, there)))
                .orElse(response);
    }
}
