package starling.core.conf;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A list type that can name its invalid entry. Messages cut a long value short, so the operator might not see it otherwise.
 *
 * @param whole accepts each valid entry as a list of one
 */
@NullMarked
record ListType<T>(SettingType<T> whole, Function<String, List<String>> split) implements SettingType<T> {
    /** With commas between the entries. */
    ListType(SettingType<T> whole) {
        this(whole, text -> Stream.of(text.split(",")).map(PlainValue::strip).toList());
    }

    @Override
    public Optional<T> parse(String text) {
        return whole.parse(text);
    }

    @Override
    public String expectation() {
        return whole.expectation();
    }

    @Override
    public Optional<String> invalidEntry(String text) {
        List<String> entries = split.apply(PlainValue.of(text));
        return entries.stream().filter(entry -> entries.size() > 1 && !entry.isEmpty() && parse(entry).isEmpty())
                .findFirst();
    }
}
