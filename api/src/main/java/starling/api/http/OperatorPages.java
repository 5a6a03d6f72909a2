package starling.api.http;

import akka.http.javadsl.model.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.settings.NodeSettings;

/** The pages on {@code api_port}. Their files are no secret: what they show they ask for. Any thread may call. */
final class OperatorPages {
    private final Map<String, PageFiles> pages = Stream.of("cluster", "recordings", "why")
            .collect(Collectors.toUnmodifiableMap(name -> name, PageFiles::forOperators));
    private final PageFiles front;

    /** The front page leads to those on {@code signaling_port}, too: where clients find that, or of its own host only the port. */
    OperatorPages(NodeSettings settings) {
        String signaling = settings.cluster().signalingUrl().replaceFirst("^ws", "http").replaceFirst("/signaling/?$",
                "");
        String server = signaling.isEmpty() ? ":" + settings.network().signalingPort() : signaling;
        front = PageFiles.forOperators("front").with("{devtools}", settings.devtools() ? server + "/devtools/" : "")
                .with("{call}", settings.callPage() ? server + "/call/" : "");
    }

    /** Empty if there is nothing at this path. */
    Optional<HttpResponse> answer(String path) {
        String[] parts = path.split("/", 3);
        PageFiles page = parts.length < 2 ? null : pages.get(parts[1]);
        if (page == null) {
            return front.answer(path.replaceFirst("^/", ""));
        }
        return parts.length < 3 ? Optional.of(PageFiles.goTo(parts[1] + "/")) : page.answer(parts[2]);
    }
}
