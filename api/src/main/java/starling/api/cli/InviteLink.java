package starling.api.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import starling.core.json.Json;
import starling.core.settings.IpLiteral;
import starling.core.settings.NodeSettings;

/** The addresses at which the pages join with an invitation. */
final class InviteLink {
    private InviteLink() {}

    /** Where clients reach the node, as far as its settings tell. */
    static String node(NodeSettings settings) {
        if (!settings.cluster().signalingUrl().isEmpty()) {
            return settings.cluster().signalingUrl();
        }
        InetAddress address = settings.network().signalingAddress();
        return "http://" + IpLiteral.text(new InetSocketAddress(
                address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address,
                settings.network().signalingPort()));
    }

    /**
     * Behind {@code #} the token reaches no proxy and no log.
     *
     * @param node the URL of the node, of its signaling or of one of its pages
     */
    static String call(String node, String token) {
        return server(node) + "/call/#token=" + token;
    }

    /** Ends a host's {@link #call} link. The page invites others with this token, and never with the host's. */
    static String forGuests(String token) {
        return "&guest=" + token;
    }

    static String devtools(String node, ObjectNode claims, String token) {
        String role = claims.at("/rights/hidden").asBoolean() ? "recvonly" : claims.at("/role/0").asText("sendrecv");
        return server(node)
                + "/devtools/?connect=1&channel=" + encoded(claims.path("channel_id").asText()) + "&role=" + role
                + "&metadata=" + encoded(Json.write(Json.object().put("access_token", token)));
    }

    private static String server(String node) {
        return node.replaceFirst("^ws", "http").replaceFirst("(/signaling|/devtools|/call)?/?$", "");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
