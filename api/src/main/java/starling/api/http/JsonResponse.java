package starling.api.http;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.JsonNode;
import starling.api.operation.ApiAnswer;
import starling.core.json.Json;

/** Answers in JSON. Any thread may call. */
final class JsonResponse {
    private JsonResponse() {}

    static HttpResponse of(ApiAnswer answer) {
        if (answer.location().isPresent()) {
            return HttpResponse.create().withStatus(answer.status())
                    .addHeader(RawHeader.create("location", answer.location().get()));
        }
        return of(answer.status(), answer.body());
    }

    static HttpResponse of(int status, JsonNode body) {
        return HttpResponse.create().withStatus(status)
                .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, Json.bytes(body)));
    }

    /** To who does not show the token (RFC 6750 3). */
    static HttpResponse unauthorized() {
        return of(ApiAnswer.unauthorized()).addHeader(RawHeader.create("www-authenticate", "Bearer"));
    }
}
