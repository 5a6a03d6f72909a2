package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import starling.core.member.RecordingFormat;
import starling.core.mp4.Mp4Repair;
import starling.core.recording.FinishedFile;
import starling.core.webm.WebmRepair;

/**
 * A media file whose process died.
 *
 * @param place of its recording
 */
record LeftFile(String name, ObjectNode begun, RecordingPlace place) implements EndedFile {

    /** By the file that there is: an order that has passed an older node has lost its format. */
    @Override
    public RecordingFormat format() {
        boolean mp4 = Files.exists(place.workMedia(name, RecordingFormat.MP4))
                || Files.exists(place.media(name, RecordingFormat.MP4));
        return mp4 ? RecordingFormat.MP4 : RecordingFormat.WEBM;
    }

    /** The process may have come so far as to move it. */
    @Override
    public Optional<FinishedFile> finish(Path target) throws IOException {
        RecordingFormat format = format();
        Path written = place.workMedia(name, format);
        Path there = Files.exists(written) ? written : target;
        if (!Files.exists(there)) {
            return Optional.empty();
        }
        WorkFile file = place.disk().open(there, StandardOpenOption.WRITE);
        return file.finish(() -> switch (format) {
            case WEBM -> WebmRepair.repair(file);
            case MP4 -> Mp4Repair.repair(file);
        }, target);
    }
}
