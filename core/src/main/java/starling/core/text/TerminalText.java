package starling.core.text;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Makes text that a client has chosen, such as a name or a channel id, safe to print: terminals obey control characters. */
@NullMarked
public final class TerminalText {
    /** C0 and C1 controls, line separators, and the marks that reorder text. The joiners of emoji and of some scripts stay. */
    public static final String CONTROL = "[\\x00-\\x1f\\x7f-\\x9f\\u2028-\\u202e\\u2066-\\u2069]";
    private static final Pattern ANY = Pattern.compile(CONTROL);

    private TerminalText() {}

    /** Replaces each control character by a question mark. */
    public static String line(String text) {
        return ANY.matcher(text).replaceAll("?");
    }

    /** Returns equal JSON. Its writer has escaped the C0 controls in strings, so those that remain are its own line ends. */
    public static String json(String json) {
        return ANY.matcher(json).replaceAll(found -> found.group().charAt(0) < ' '
                ? found.group()
                : String.format(Locale.ROOT, "\\\\u%04X", (int) found.group().charAt(0)));
    }
}
