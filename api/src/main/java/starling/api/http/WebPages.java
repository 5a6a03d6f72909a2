package starling.api.http;

import akka.http.javadsl.model.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps foreign web pages away from the API. By DNS rebinding a page's own host name leads to this node, and a browser then lets
 * it ask and read as if it had come from here. What it cannot have is the name of somebody else: an address, {@code localhost},
 * a name that this node has ({@link OwnNames}). Any thread may call.
 */
final class WebPages {
    private static final Pattern ORIGIN = Pattern.compile("https?://([^/]+)");
    /** Host and port; no name that can be registered looks like an address. */
    private static final Pattern AUTHORITY = Pattern.compile("(\\[[0-9a-f:.]+]|[^\\[\\]:]+)(?::[0-9]{1,5})?");
    private static final Pattern ADDRESS = Pattern.compile("\\[.*]|[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    private final List<String> allowed;
    private final Set<String> ownNames;
    private final Forwarded forwarded;

    /**
     * @param allowed the origins whose pages may call, besides this node's
     * @param ownNames in lower case
     */
    WebPages(List<String> allowed, Set<String> ownNames, Forwarded forwarded) {
        this.allowed = List.copyOf(allowed);
        this.ownNames = Set.copyOf(ownNames);
        this.forwarded = forwarded;
    }

    /** Whether a request comes from no page, from one of this node, or from one of the allowed origins. */
    boolean mayAsk(HttpRequest request) {
        if (isAllowedOrNone(request)) {
            return true;
        }
        List<String> origins = values(request, "origin");
        if (origins.size() > 1) {
            return false;
        }
        Matcher origin = ORIGIN.matcher(origins.get(0));
        return origin.matches() && isOwn(origin.group(1)) && isAsked(request, origin.group(1));
    }

    /** Whether a request comes from no page, or from one of the allowed origins. */
    boolean isAllowedOrNone(HttpRequest request) {
        List<String> origins = values(request, "origin");
        return origins.isEmpty()
                || (origins.size() == 1 && allowed.stream().anyMatch(origins.get(0)::equalsIgnoreCase));
    }

    /**
     * Whether a page's host is the one that its request is for. A proxy may have put another one into {@code Host}, or left out the port; a page from
     * elsewhere can write neither header without asking first (Fetch standard, CORS protocol).
     */
    private boolean isAsked(HttpRequest request, String authority) {
        List<String> named = Stream.concat(values(request, "host").stream(), forwarded.host(request).stream()).toList();
        return named.contains(authority) || named.contains(authority.replaceFirst(":[0-9]+$", ""));
    }

    /** Whether a request names this node as no foreign page can; one that reads where it came from says no origin. */
    boolean namesThisNode(HttpRequest request) {
        List<String> hosts = values(request, "host");
        return hosts.size() == 1 && isOwn(hosts.get(0));
    }

    private boolean isOwn(String authority) {
        Matcher parts = AUTHORITY.matcher(authority.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return false;
        }
        String host = parts.group(1);
        return host.equals("localhost") || ADDRESS.matcher(host).matches() || ownNames.contains(host);
    }

    private static List<String> values(HttpRequest request, String name) {
        return RequestHeaders.values(request, name).stream().map(value -> value.toLowerCase(Locale.ROOT)).toList();
    }
}
