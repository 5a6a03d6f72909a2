package starling.api.upload;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What one event tells of: a {@code .json}, and the media file that it stands for if there is one.
 *
 * @param stay the connection, and how often it had moved; empty for the report
 * @param index of a part; else 0
 * @param media empty also where it should be there and is not
 * @param stamp sizes and times of the files
 */
record Item(Kind kind, String stay, int index, Path json, Optional<Path> media, long sizeBytes, String stamp) {

    /** In the order in which they are uploaded. */
    enum Kind {
        PART("split-archive.uploaded"), END("split-archive-end.uploaded"), WHOLE("archive.uploaded"), REPORT(
                "recording-report.uploaded"), COMPOSED("composition.uploaded");

        final String event;

        Kind(String event) {
            this.event = event;
        }

        boolean hasMedia() {
            return this == PART || this == WHOLE || this == COMPOSED;
        }
    }

    String name() {
        return json.getFileName().toString();
    }

    boolean lacksMedia() {
        return kind.hasMedia() && media.isEmpty();
    }

    /** In the order in which they are uploaded, and deleted. */
    List<Path> files() {
        return media.map(path -> List.of(path, json)).orElse(List.of(json));
    }
}
