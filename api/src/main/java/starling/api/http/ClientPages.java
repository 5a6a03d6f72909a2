package starling.api.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import starling.cluster.ClusterNode;

/**
 * The pages on {@code signaling_port} that are switched on, each with {@value #NODES}, where it learns which nodes it can go to when its own
 * ends. Applications of any origin always get {@link #MODULES} and {@value #NODES} at the root. Any thread may call.
 */
final class ClientPages {
    private static final String NODES = "nodes.json";
    private static final Set<String> MODULES = Set.of("/reconnect.js", "/e2ee.js", "/e2ee-worker.js", "/e2ee-codecs.js",
            "/sframe.js", "/starling-client.js");
    /** The call page again. Older nodes answer 404 there; their own page would ignore the key and join in the clear. */
    private static final String ENCRYPTED_CALL = "/call/encrypted/";
    private static final RawHeader ANY_ORIGIN = RawHeader.create("Access-Control-Allow-Origin", "*");

    private final PageFiles shared = PageFiles.shared();
    /** By their directories; the first is where the port's own address leads. */
    private final Map<String, PageFiles> pages = new LinkedHashMap<>();
    private final Supplier<List<ClusterNode>> nodes;

    /** @param nodes of the cluster, as known now */
    ClientPages(boolean devtools, boolean call, Supplier<List<ClusterNode>> nodes) {
        this.nodes = nodes;
        if (devtools) {
            pages.put("devtools", PageFiles.devtools());
        }
        if (call) {
            pages.put("call", PageFiles.call());
        }
    }

    /** Empty if there is nothing at this address. */
    Optional<HttpResponse> answer(Uri address) {
        if (MODULES.contains(address.path())) {
            return shared.answer(address.path().substring(1)).map(response -> response.addHeader(ANY_ORIGIN));
        }
        if (address.path().equals("/" + NODES)) {
            return Optional.of(nodes());
        }
        String[] parts = address.path().split("/", 3);
        String name = address.path().equals("/")
                ? pages.keySet().stream().findFirst().orElse("")
                : parts.length < 2 ? "" : parts[1];
        PageFiles page = pages.get(name);
        if (page == null) {
            return Optional.empty();
        }
        if (parts.length < 3) {
            return Optional.of(
                    PageFiles.goTo(name + "/" + address.rawQueryString().map(query -> "?" + query).orElse("")));
        }
        if (address.path().startsWith(ENCRYPTED_CALL)) {
            return page.answer(address.path().substring(ENCRYPTED_CALL.length()));
        }
        return parts[2].equals(NODES) ? Optional.of(nodes()) : page.answer(parts[2]);
    }

    /**
     * The signaling URLs of the nodes that can be reached. Pages that came from another node ask, too; it is nothing that a page could not
     * learn from the redirects of {@code /signaling}.
     */
    private HttpResponse nodes() {
        ArrayNode urls = JsonNodeFactory.instance.arrayNode();
        nodes.get().stream().flatMap(node -> node.details().stream())
                .map(details -> details.urls().clusterSignalingUrl()).filter(url -> !url.isEmpty()).forEach(urls::add);
        return JsonResponse.of(200, urls).addHeader(RawHeader.create("Cache-Control", "no-store"))
                .addHeader(ANY_ORIGIN);
    }
}
