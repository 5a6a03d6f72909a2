package starling.api.http;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.settings.NodeSettings;
import starling.core.settings.UrlHost;

/**
 * The host names by which this node can be meant: those that its configuration and its machine say. No name server is asked, since whoever
 * has a domain can let any name in it lead here.
 */
final class OwnNames {
    private static final Path MACHINE = Path.of("/proc/sys/kernel/hostname");

    private OwnNames() {}

    static Set<String> of(NodeSettings settings) {
        Stream<String> urls = Stream.concat(settings.network().apiCorsOrigins().stream(),
                Stream.of(settings.cluster().apiUrl(), settings.cluster().signalingUrl()));
        return Stream
                .of(urls.flatMap(url -> UrlHost.of(URI.create(url)).stream()).map(UrlHost::name),
                        settings.media().turnFqdn().stream(),
                        Stream.of(settings.nodeHost()), machine().stream())
                .flatMap(names -> names).map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Its name, which it knows without a name server, and the one by which neighbours find it without one (RFC 6762 section 3). */
    private static List<String> machine() {
        try {
            String name = Files.readString(MACHINE).strip();
            return List.of(name, name + ".local");
        } catch (IOException e) {
            return List.of(); // another system: the configuration can name it
        }
    }
}
