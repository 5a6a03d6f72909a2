package starling.api.child;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An RTSP, RTMP or SRT URL. Everything except scheme, host and port may be a password or a stream key, and is never printed. */
@NullMarked
public final class StreamUrl {
    /** Not {@code java.net.URI}, which refuses passwords and SRT stream ids that FFmpeg takes. */
    private static final Pattern FORM = Pattern
            .compile("(rt[sm]ps?|srt)://((?:[^/?#]*@)?)((?:[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?)((?:[/?].*)?)");

    public static final List<String> SOURCES = List.of("rtsp", "rtsps", "rtmp", "rtmps", "srt");
    public static final List<String> DESTINATIONS = List.of("rtmp", "rtmps", "srt");

    private final String text;
    private final String shown;
    private final String path;
    private final List<String> secrets;

    private StreamUrl(Matcher parts) {
        text = parts.group();
        path = parts.group(4).replaceAll("^/|\\?.*", "");
        // In rtsp://ada:123/x@host, what looks like host and port may be a user and the start of a password.
        boolean ambiguous = parts.group(4).contains("@");
        shown = parts.group(1) + "://" + (ambiguous ? "***" : parts.group(3));
        String asPrinted = parts.group(3).replaceFirst(":0+", ":"); // FFmpeg prints a port without leading zeros
        String hidden = parts.group(2) + (ambiguous ? parts.group(3) + "/" + asPrinted : "") + parts.group(4);
        secrets = Stream.of(hidden.split("[?&]\\w+=|[/:@?&]"))
                .filter(part -> !part.isEmpty()).sorted(Comparator.comparingInt(String::length).reversed()).toList();
    }

    /** Also true of a mistyped URL, which must not be printed as the name of a file or channel. */
    public static boolean isMeant(String text) {
        return text.contains(":/");
    }

    /** @param refusal makes the exception for a message */
    public static <E extends Exception> StreamUrl parse(String text, List<String> schemes, Function<String, E> refusal)
            throws E {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || !schemes.contains(parts.group(1))) {
            throw refusal.apply("not a stream URL (expected: SCHEME://HOST with one of " + String.join(", ", schemes)
                    + "; in a password, write / ? # as %2F %3F %23)");
        }
        return new StreamUrl(parts);
    }

    public String withSecrets() {
        return text;
    }

    /** The path without its first slash, if it has a stream key, and otherwise empty. In RTMP the key follows the application. */
    public String keyPath() {
        return is("rtsp") || (is("rtmp") && path.matches(".+/.+")) ? path : "";
    }

    /** With or without TLS. */
    public boolean is(String protocol) {
        return text.startsWith(protocol);
    }

    /** FFmpeg prints whole URLs, and servers quote parts of them in their errors. */
    public String redact(String line) {
        String redacted = line.replace(text, shown);
        for (String secret : secrets) {
            // Whole words only: the path /1 must leave "401" and "127.0.0.1" readable.
            redacted = redacted.replaceAll("(?<!\\p{Alnum}|\\d\\.)" + Pattern.quote(secret) + "(?!\\p{Alnum})", "***");
        }
        return redacted;
    }

    @Override
    public String toString() {
        return shown;
    }
}
