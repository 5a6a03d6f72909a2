package starling.core.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * The text in a file or a message as editors, shells and programs of any system save it: UTF-8 or UTF-16, with a byte-order mark
 * or without. The mark is no part of the text.
 */
public final class SavedText {
    private static final char MARK = '\uFEFF';

    /** There is no text in these bytes; the message says where it ends, in our own words. */
    public static final class NoTextException extends CharacterCodingException {
        private static final long serialVersionUID = 1L;

        private final String message;

        NoTextException(String message) {
            this.message = message;
        }

        @Override
        public String getMessage() {
            return message;
        }
    }

    private SavedText() {}

    /** @throws NoTextException if it is neither; nobody can tell the old code pages from each other */
    public static String of(byte[] bytes) throws NoTextException {
        Charset charset = charset(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CoderResult end = charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true);
        text.flip();
        if (end.isError()) {
            throw new NoTextException("line " + (text.chars().filter(c -> c == '\n').count() + 1) + ": not " + charset);
        }
        // Who joins files may join their marks, too.
        while (text.hasRemaining() && text.get(text.position()) == MARK) {
            text.get();
        }
        return text.toString();
    }

    /** No text begins with a NUL, or has one behind its first letter, which in these files and messages is of ASCII. */
    public static Charset charset(byte[] b) {
        if (b.length >= 2 && (b[0] == (byte) 0xFE && b[1] == (byte) 0xFF || b[0] == 0 && b[1] > 0)) {
            return StandardCharsets.UTF_16BE;
        }
        if (b.length >= 2 && (b[0] == (byte) 0xFF && b[1] == (byte) 0xFE || b[0] > 0 && b[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }
}
