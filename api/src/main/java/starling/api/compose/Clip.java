package starling.api.compose;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * One media file of a recording.
 *
 * @param name shown on its tile; may be empty
 * @param beginSeconds the place of the file's time 0 in the recording
 */
@NullMarked
record Clip(Path file, String client, String connection, String name, boolean screen, double beginSeconds,
        MediaFacts facts) {

    double firstSeconds() {
        return beginSeconds + facts.firstSeconds();
    }

    double endSeconds() {
        return beginSeconds + facts.endSeconds();
    }
}
