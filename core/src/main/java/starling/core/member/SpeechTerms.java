package starling.core.member;

import java.util.Optional;

/**
 * What a connection brings for audio streaming; crosses nodes when it moves.
 *
 * @param language as the gateway knows it; empty: the node's default
 * @param blocked whether the application keeps it out
 */
public record SpeechTerms(String language, boolean blocked) {
    /** Nobody has said anything. */
    public static final SpeechTerms NONE = new SpeechTerms("", false);
    /** In {@code connect}, and in the question and the answer of the auth webhook. */
    public static final String LANGUAGE = "audio_streaming_language_code";
    /** A longer code is none, and stays none when it is cut: the gateway says so, and the call goes on. */
    public static final int MAX_LANGUAGE_CHARS = 64;

    public SpeechTerms {
        language = language.substring(0, Math.min(language.length(), MAX_LANGUAGE_CHARS));
    }

    /** In which it is streamed on a node with this default; empty: it is not. */
    public Optional<String> streamedIn(String standard) {
        return Optional.of(language.isEmpty() ? standard : language).filter(code -> !blocked && !code.isEmpty());
    }
}
