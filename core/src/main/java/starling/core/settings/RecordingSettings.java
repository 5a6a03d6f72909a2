package starling.core.settings;

import java.time.Duration;
import java.util.Optional;
import starling.core.member.RecordingTerms;

/**
 * Recordings of channels.
 *
 * @param directory gets a directory for each, relative to where the node was started
 * @param limits of what applications may ask for
 * @param upload empty: the files stay here
 * @param splitVideoWait the longest time by which a part is prolonged for paused video
 */
public record RecordingSettings(String directory, RecordingTerms.Limits limits, Optional<UploadSettings> upload,
        Duration splitVideoWait) {
    /** Without a word in {@code sora.conf}. */
    static final RecordingSettings STANDARD = new RecordingSettings("archive",
            new RecordingTerms.Limits(86_400, 86_400, false));

    /** Without upload. */
    public RecordingSettings(String directory, RecordingTerms.Limits limits) {
        this(directory, limits, Optional.empty(), Duration.ZERO);
    }
}
