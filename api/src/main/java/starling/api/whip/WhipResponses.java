package starling.api.whip;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import starling.core.member.CloseReason;
import starling.media.port.ResourceAnswer;

/** What clients that speak WHIP are answered ({@code docs/whip.md}). */
final class WhipResponses {
    /** Every page may publish: who may is decided by the token. Eyevinn's client waits for two seconds unless it reads that PATCH is allowed. */
    private static final List<HttpHeader> FOR_PAGES = List.of(RawHeader.create("access-control-allow-origin", "*"),
            RawHeader.create("access-control-expose-headers", "Location, Link, ETag, Access-Control-Allow-Methods"));
    /** The last one is what Eyevinn's client has in place of If-Match. */
    private static final String HEADERS = "Authorization, Content-Type, If-Match, ETag";
    private static final ContentType SDP = ContentTypes.parse("application/sdp");
    private static final String METHODS = "POST, PATCH, DELETE, OPTIONS";
    private static final String RETRY_SECONDS = "5";
    /** RFC 8840 section 9. */
    static final String ICE_TYPE = "application/trickle-ice-sdpfrag";
    static final HttpResponse OVERLOADED = of(503).withEntity(CloseReason.NODE_OVERLOADED.text());

    private WhipResponses() {}

    static HttpResponse of(int status) {
        HttpResponse response = HttpResponse.create().withStatus(status);
        return switch (status) {
            case 401 -> response.addHeader(RawHeader.create("www-authenticate", "Bearer"));
            case 503 -> response.addHeader(RawHeader.create("retry-after", RETRY_SECONDS));
            default -> response;
        };
    }

    /** @param withToken whether the client has shown one */
    static HttpResponse refused(int status, String reason, boolean withToken) {
        return status == 403 && !withToken ? of(401) : of(status).withEntity(reason);
    }

    /** What becomes of a request to a connection. */
    static HttpResponse of(ResourceAnswer answer) {
        HttpResponse response = of(answer.status());
        if (!answer.etag().isEmpty()) {
            response = response.addHeader(RawHeader.create("etag", answer.etag()));
        }
        return answer.body().isEmpty()
                ? response
                : response.withEntity(HttpEntities.create(ContentTypes.parse(ICE_TYPE),
                        answer.body().getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Where there is nothing else to say.
     *
     * @param plays whether that is where players begin: they may look what they would get
     */
    static HttpResponse ofMethod(HttpMethod method, boolean plays) {
        if (plays && method.equals(HttpMethods.HEAD)) {
            return of(200).withEntity(HttpEntities.create(SDP, new byte[0]));
        }
        return switch (method.value()) {
            case "OPTIONS" -> options();
            case "GET", "HEAD" -> of(204);
            default -> of(405).addHeader(RawHeader.create("allow", METHODS));
        };
    }

    private static HttpResponse options() {
        return of(200).addHeader(RawHeader.create("accept-post", "application/sdp"))
                .addHeader(RawHeader.create("accept-patch", ICE_TYPE))
                .addHeader(RawHeader.create("access-control-allow-methods", METHODS))
                .addHeader(RawHeader.create("access-control-allow-headers", HEADERS))
                .addHeader(RawHeader.create("access-control-max-age", "1000"));
    }

    static HttpResponse forPages(HttpResponse response) {
        return response.addHeaders(FOR_PAGES);
    }

    /**
     * The location is relative to that of the request: what a proxy has put before it, only the client knows.
     *
     * @param resource the last part of where the connection is found
     */
    static HttpResponse created(JsonNode answer, Purpose purpose, String channel, String resource, String etag) {
        List<HttpHeader> headers = new ArrayList<>();
        headers.add(RawHeader.create("etag", etag));
        headers.add(RawHeader.create("location", path("../" + purpose.resourcePath(), channel, resource)));
        for (JsonNode server : answer.path("config").path("iceServers")) {
            // OBS knows only entries that begin like this, and browsers' pages split them at every comma: one line for each.
            server.path("urls").forEach(url -> headers.add(RawHeader.create("link",
                    "<" + url.textValue() + ">; rel=\"ice-server\"; username=\"" + server.path("username").textValue()
                            + "\"; credential=\"" + server.path("credential").textValue() + "\"")));
        }
        byte[] sdp = answer.path("sdp").textValue().getBytes(StandardCharsets.UTF_8);
        return of(201).addHeaders(headers).withEntity(HttpEntities.create(SDP, sdp));
    }

    /** @param location where the other node's signaling is reached by WebSocket */
    static HttpResponse redirect(String location, Purpose purpose, String channel) {
        String base = location.replaceFirst("^ws", "http").replaceFirst("/signaling/?$", "");
        return of(307)
                .addHeader(RawHeader.create("location", base + path("/" + purpose.path(), channel) + "?redirect=true"));
    }

    private static String path(String first, String... segments) {
        Uri uri = Uri.create(first);
        for (String segment : segments) {
            uri = uri.addPathSegment(segment);
        }
        return uri.toString();
    }
}
