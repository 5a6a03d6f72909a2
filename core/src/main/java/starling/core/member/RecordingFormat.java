package starling.core.member;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import starling.core.json.Fields;
import starling.core.media.Codec;

/** The container of a recording's media files. */
public enum RecordingFormat {
    WEBM, MP4;

    /** Of all. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(RecordingFormat::text).toList();
    }

    /** Empty if the member is missing, or is blamed. */
    static Optional<RecordingFormat> read(Fields fields, String key) {
        return fields.word(key, texts()).map(word -> valueOf(word.toUpperCase(Locale.ROOT)));
    }

    /** In the API, and behind the dot of the files' names. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean holds(Codec codec) {
        return this == MP4 || codec != Codec.H265;
    }

    /** For who records a sender of a codec that it does not hold. */
    public String warning(Codec codec) {
        return codec + " has no place in " + text() + ": the picture is not recorded (expected: format "
                + MP4.text() + ", or another codec)";
    }
}
