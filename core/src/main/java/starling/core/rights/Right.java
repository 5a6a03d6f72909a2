package starling.core.rights;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What an application, or a moderator, can give and take in a call. */
public enum Right {
    SEND_AUDIO, SEND_VIDEO, SEND_MESSAGES,
    /** To do to others by data channel what the application can do by the API. */
    MODERATE;

    /** As it stands in JSON. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static List<String> texts() {
        return Stream.of(values()).map(Right::text).toList();
    }
}
