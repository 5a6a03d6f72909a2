package starling.api.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import starling.core.json.Json;
import starling.core.settings.IpLiteral;
import starling.core.settings.NodeSettings;

/** The address at which the devtools page joins with an invitation. */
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

    /** @param node the URL of the node, of its signaling or of its page */
    static String of(String node, ObjectNode claims, String token) {
        String role = claims.at("/rights/hidden").asBoolean() ? "recvonly" : claims.at("/role/0").asText("sendrecv");
        return node.replaceFirst("^ws", "http").replaceFirst("(/signaling|/devtools)?/?$", "")
                + "/devtools/?connect=1&channel=" + encoded(claims.path("channel_id").asText()) + "&role=" + role
                + "&metadata=" + encoded(Json.write(Json.object().put("access_token", token)));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
