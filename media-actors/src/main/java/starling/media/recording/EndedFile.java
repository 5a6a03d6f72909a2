package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import starling.core.member.RecordingFormat;
import starling.core.recording.FinishedFile;

/** A media file that nothing more is written into, but which is not whole yet. */
interface EndedFile {
    /** Without suffix. */
    String name();

    RecordingFormat format();

    /** Its metadata, as they were known when it began. */
    ObjectNode begun();

    /**
     * Makes it whole and moves it there.
     *
     * @return empty: nothing was in it, and it is gone
     */
    Optional<FinishedFile> finish(Path target) throws IOException;
}
