package starling.api.archive;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/** What files are called that belong to a recording. Names from elsewhere are held against these before they become a path. */
public final class ArchiveNames {
    /** A connection, and how often it had moved to another node if it had. */
    public static final String STAY = "[0-9A-Z]{26}(?:-move[0-9]{1,9})?";
    /** One for each of those, or for each part of what it sent. */
    private static final String ARCHIVE = "(?:archive-" + STAY + "|split-archive-" + STAY + "_[0-9]{4,9})";
    public static final String COMPOSED = "composed.mp4";
    public static final String COMPOSED_AUDIO = "composed-audio.mp4";
    /** Only a job writes these, and only with one is its result uploaded. */
    public static final List<String> COMPOSED_METADATA = List.of(metadataOf(COMPOSED), metadataOf(COMPOSED_AUDIO));
    private static final Pattern INPUT = Pattern
            .compile(ARCHIVE + "\\.(?:webm|mp4|json)|(?:split-archive-end-|report-)" + STAY + "\\.json");
    private static final Pattern RECORDING = Pattern.compile("[0-9A-Z]{26}");
    private static final Pattern REPORT = Pattern.compile("report-([0-9A-Z]{26})\\.json");
    private static final Pattern METADATA = Pattern.compile(ARCHIVE + "\\.json");
    /** Also what {@code scripts/compose-recording} makes of them. */
    private static final Pattern MEDIA = Pattern.compile("(?:" + ARCHIVE + "|composed(?:-audio)?)\\.(?:webm|mp4)");

    private ArchiveNames() {}

    /** The directory is called as the recording. */
    public static boolean isRecording(String name) {
        return RECORDING.matcher(name).matches();
    }

    /** Whether the recorder writes such a file. */
    public static boolean isInput(String name) {
        return INPUT.matcher(name).matches();
    }

    /** The {@link #STAY} of an entry of a report. */
    public static String stay(JsonNode entry) {
        int moves = entry.path("moves").asInt();
        return entry.path("connection_id").asText() + (moves == 0 ? "" : "-move" + moves);
    }

    static boolean isMetadata(String name) {
        return METADATA.matcher(name).matches();
    }

    static boolean isMedia(String name) {
        return MEDIA.matcher(name).matches();
    }

    /** Beside each media file of a connection. */
    public static String metadataOf(String media) {
        return media.substring(0, media.lastIndexOf('.')) + ".json";
    }

    public static String report(String recording) {
        return "report-" + recording + ".json";
    }

    static boolean isReport(String name) {
        return REPORT.matcher(name).matches();
    }

    static String recordingOf(String report) {
        return REPORT.matcher(report).replaceAll("$1");
    }
}
