package starling.core.signaling;

import java.util.HexFormat;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.SharedEncoding;
import starling.core.client.ClientQuirks;

/**
 * Rewrites valid JSON that a native SDK cannot parse. Metadata and push data come from other clients and from the application, and a
 * parse error ends the receiver's connection in the C++ and Rust SDKs.
 *
 * <p>Receivers of one message share its rewritten text, so that it is still compressed and framed once for all of them.
 */
@NullMarked
final class SdkJson {
    /** The default limit of Boost.JSON, the parser of the C++ SDK. */
    private static final int CPP_MAX_DEPTH = 32;
    /** An escaped backslash is matched too, so that the text after it is not taken for an escape. */
    private static final Pattern SURROGATE = Pattern
            .compile("(?i)\\\\(?:u(d[89ab]..)\\\\u(d[c-f]..)|u(d[89a-f]..)|\\\\)");
    private static final UnaryOperator<String> UNESCAPED = shared(SdkJson::unescapeSurrogates);
    private static final UnaryOperator<String> FOR_CPP = shared(json -> limitDepth(unescapeSurrogates(json)));

    private SdkJson() {}

    private static UnaryOperator<String> shared(UnaryOperator<String> rewrite) {
        SharedEncoding<String> rewritten = new SharedEncoding<>();
        return json -> rewritten.of(json, rewrite);
    }

    /** The rewrite that a client needs. */
    static UnaryOperator<String> of(ClientQuirks quirks) {
        if (quirks.limitsJsonDepth()) {
            return FOR_CPP;
        }
        return quirks.rejectsEscapedSurrogates() ? UNESCAPED : UnaryOperator.identity();
    }

    /** An unpaired half becomes U+FFFD. A pair becomes its character, because Rust's nojson before 0.3.14 rejects escaped pairs. */
    private static String unescapeSurrogates(String json) {
        return SURROGATE.matcher(json).replaceAll(escape -> {
            if (escape.group(1) != null) {
                return Character.toString(Character.toCodePoint((char) HexFormat.fromHexDigits(escape.group(1)),
                        (char) HexFormat.fromHexDigits(escape.group(2))));
            }
            return escape.group(3) != null ? "\uFFFD" : "$0";
        });
    }

    /** Objects and arrays below the deepest allowed level become {@code null}. */
    private static String limitDepth(String json) {
        StringBuilder limited = new StringBuilder();
        int copied = 0;
        int depth = 0;
        boolean inString = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c == '\\') {
                i++;
            } else if (inString || c == '"') {
                inString ^= c == '"';
            } else if ((c == '{' || c == '[') && depth++ == CPP_MAX_DEPTH) {
                limited.append(json, copied, i).append("null");
            } else if ((c == '}' || c == ']') && --depth == CPP_MAX_DEPTH) {
                copied = i + 1;
            }
        }
        return copied == 0 ? json : limited.append(json, copied, json.length()).toString();
    }
}
