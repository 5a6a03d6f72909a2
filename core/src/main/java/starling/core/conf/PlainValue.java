package starling.core.conf;

/**
 * What somebody meant who wrote a value as other programs want it: in quotation marks, with a comment behind it, or with spaces
 * around it that nobody sees. {@code scripts/starling} has the same rules.
 */
public final class PlainValue {
    private PlainValue() {}

    public static String of(String value) {
        String text = strip(value);
        if (text.startsWith("\"") || text.startsWith("'")) {
            int end = text.indexOf(text.charAt(0), 1);
            String behind = strip(text.substring(end + 1));
            if (end > 0 && (behind.isEmpty() || behind.startsWith("#"))) {
                return text.substring(1, end);
            }
        }
        for (int i = text.indexOf('#'); i > 0; i = text.indexOf('#', i + 1)) {
            if (isSpace(text.charAt(i - 1))) {
                return strip(text.substring(0, i));
            }
        }
        return text;
    }

    /** Without any space around. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (start < end && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Also those that web pages and Japanese keyboards put between words, and marks without width. */
    private static boolean isSpace(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }
}
