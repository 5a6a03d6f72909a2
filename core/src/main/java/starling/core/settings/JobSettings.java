package starling.core.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The jobs that a node runs.
 *
 * @param compositions how many at once
 * @param streams how many {@code hls}, {@code restream} and {@code ingest} jobs at once
 * @param dedicated whether the node starts without accepting connections
 * @param inputWait how long a composition waits for files, and a recovered stream for media
 * @param streamUrls the allowed {@code SCHEME://HOST[:PORT]}, in lower case
 */
@NullMarked
public record JobSettings(int compositions, int streams, boolean dedicated, int nice, Duration inputWait,
        List<String> streamUrls, Optional<String> inputDirectory, Optional<String> hlsDirectory) {
    static final JobSettings OFF = new JobSettings(0, 0, false, 0, Duration.ZERO, List.of(), Optional.empty(),
            Optional.empty());
}
