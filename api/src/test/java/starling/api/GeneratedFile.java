package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares a file with what the code generates. {@code STARLING_WRITE=1} in the environment rewrites the file. */
public final class GeneratedFile {
    private static final String MARKER = "<!-- Generated from here on: see CONTRIBUTING.md. -->\n";

    private GeneratedFile() {}

    public static void assertCurrent(Path file, String expected) throws IOException {
        if ("1".equals(System.getenv("STARLING_WRITE"))) {
            Files.writeString(file, expected);
        }
        assertEquals(expected, Files.readString(file), file + " is outdated; STARLING_WRITE=1 rewrites it");
    }

    /** The part of a page that is not generated, including the marker that ends it. */
    public static String introduction(Path page) throws IOException {
        String text = Files.readString(page);
        assertTrue(text.contains(MARKER), page + " lacks " + MARKER);
        return text.substring(0, text.indexOf(MARKER)) + MARKER;
    }
}
