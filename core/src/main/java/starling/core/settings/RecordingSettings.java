package starling.core.settings;

import java.util.Optional;
import starling.core.member.RecordingTerms;

/**
 * Recordings of channels.
 *
 * @param directory gets a directory for each, relative to where the node was started
 * @param limits of what applications may ask for
 * @param upload empty: the files stay here
 */
public record RecordingSettings(String directory, RecordingTerms.Limits limits, Optional<UploadSettings> upload) {
    /** Without a word in {@code sora.conf}. */
    static final RecordingSettings STANDARD = new RecordingSettings("archive",
            new RecordingTerms.Limits(86_400, 86_400, false));

    /** Without upload. */
    public RecordingSettings(String directory, RecordingTerms.Limits limits) {
        this(directory, limits, Optional.empty());
    }
}
