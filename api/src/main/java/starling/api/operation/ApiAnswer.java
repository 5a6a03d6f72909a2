package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import starling.api.request.DispatchError;
import starling.cluster.node.ClusterError;

/**
 * One answer of the HTTP API.
 *
 * @param body JSON; a missing node: the body is empty
 * @param location where to go instead
 */
public record ApiAnswer(int status, JsonNode body, Optional<String> location) {

    static final int OK = 200;

    private ApiAnswer(int status, JsonNode body) {
        this(status, body, Optional.empty());
    }

    /** Method, headers and body are to be sent again, there. */
    static ApiAnswer redirect(String location) {
        return new ApiAnswer(307, MissingNode.getInstance(), Optional.of(location));
    }

    static ApiAnswer ok(JsonNode body) {
        return new ApiAnswer(OK, body);
    }

    static ApiAnswer error(DispatchError error) {
        return new ApiAnswer(error.status(), object().put(error.key(), error.text()));
    }

    static ApiAnswer error(DispatchError error, JsonNode reason) {
        return new ApiAnswer(error.status(), object().put(error.key(), error.text()).set("error_reason", reason));
    }

    /** An error that the operation itself reports. */
    static ApiAnswer refused(String errorType, String message) {
        return new ApiAnswer(400,
                object().put("error_type", errorType).set("error_reason", message(message)));
    }

    /** The node whose call it is could not be asked. */
    public static ApiAnswer unreachable(String message) {
        return refused(ClusterError.NODE_UNREACHABLE.text(), message);
    }

    /** The answer to a caller who does not show the token. */
    public static ApiAnswer unauthorized() {
        return error(DispatchError.UNAUTHORIZED);
    }

    /** The answer to a page of another origin. */
    public static ApiAnswer foreignOrigin() {
        return error(DispatchError.FOREIGN_ORIGIN, message("a page of this origin may not call the API"
                + " (expected: the origin in api_cors_origin, or a page of this node, opened by its address, as localhost,"
                + " by the machine's name or by the host in cluster_api_url; a proxy passes on Host; a backend sends no"
                + " Origin)"));
    }

    /** The answer to who reads under a name that may be any page's. */
    public static ApiAnswer foreignHost() {
        return error(DispatchError.FOREIGN_HOST, message("without api_token this is told only to who asks for it by the"
                + " node's address, as localhost, by the machine's name or by the host in cluster_api_url (set api_token"
                + " and show it, or set cluster_api_url)"));
    }

    /** The answer to a body that was not read to its end. */
    public static ApiAnswer bodyTooLarge() {
        return error(DispatchError.PAYLOAD_TOO_LARGE);
    }

    /** The answer to a body that did not come in time. */
    public static ApiAnswer bodyTooSlow() {
        return error(DispatchError.REQUEST_TIMEOUT);
    }

    private static ObjectNode message(String text) {
        return object().put("message", text);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
