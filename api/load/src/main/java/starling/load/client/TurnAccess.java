package starling.load.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A TURN server over UDP and the credentials the offer gives for it. */
record TurnAccess(InetSocketAddress server, String username, String password) {
    private static final Pattern UDP = Pattern.compile("turn:\\[?([^\\]?]+?)\\]?:(\\d+)(\\?transport=udp)?");

    /** @param servers the offer's {@code iceServers} */
    static TurnAccess of(JsonNode servers) {
        for (JsonNode server : servers) {
            for (JsonNode url : server.path("urls")) {
                Matcher m = UDP.matcher(url.asText());
                if (m.matches()) {
                    return new TurnAccess(new InetSocketAddress(m.group(1), Integer.parseInt(m.group(2))),
                            server.path("username").asText(), server.path("credential").asText());
                }
            }
        }
        throw new IllegalArgumentException("offer without a TURN server over UDP");
    }
}
