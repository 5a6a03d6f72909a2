package starling.core.conf;

import java.util.Optional;

/** How the text of a value becomes a value, and how that is explained to an operator. */
interface SettingType<T> {
    /** The value, or empty if the text is none of this type. */
    Optional<T> parse(String text);

    /** Type and range in a few words. */
    String expectation();

    /** The first entry that is invalid, if the type is a list. */
    default Optional<String> invalidEntry(String text) {
        return Optional.empty();
    }

    /** Whether a value names a file or a directory. */
    default boolean path() {
        return false;
    }

    /** Whether a value must not be shown. */
    default boolean secret() {
        return false;
    }
}
