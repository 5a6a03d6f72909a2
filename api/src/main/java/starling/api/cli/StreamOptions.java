package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.text.Written;

/**
 * The arguments of {@code ingest} or {@code restream}.
 *
 * @param names the arguments that are no options; errors never quote them, since any may be a misplaced stream key
 * @param given the options with their values; a flag has an empty one
 */
@NullMarked
record StreamOptions(List<String> names, Map<String, String> given, String size, int videoKbps) {
    private static final List<String> COMMON = List.of("--size WIDTHxHEIGHT", "--bit-rate KBPS", "--copy",
            "--tls-verify", "--ca-file FILE");
    private static final int MIN_KBPS = 50;
    private static final int MAX_KBPS = 20_000;

    /** @param own the command's other options, each followed by the name of its value if it takes one */
    static StreamOptions parse(List<String> arguments, String... own) throws CommandException {
        List<String> known = Stream.concat(Stream.of(own), COMMON.stream()).toList();
        Deque<String> words = new ArrayDeque<>(arguments);
        List<String> names = new ArrayList<>();
        Map<String, String> given = new HashMap<>();
        while (!words.isEmpty()) {
            String word = words.remove();
            if (!word.startsWith("-")) {
                names.add(word);
            } else if (known.contains(word)) {
                given.put(word, "");
            } else {
                expect(known.stream().anyMatch(option -> option.startsWith(word + " ")), word.replaceFirst("=.*", "=")
                        + ": unknown argument (expected: " + String.join(", ", known) + ")");
                given.put(word, HlsOptions.value(word, words));
            }
        }
        expect(!given.containsKey("--copy") || !(given.containsKey("--size") || given.containsKey("--bit-rate")),
                "--copy leaves the video as it is (expected: neither --size nor --bit-rate with it)");
        String size = given.getOrDefault("--size", "1280x720");
        HlsOptions.expectSize(size);
        String rate = given.getOrDefault("--bit-rate", "2500");
        long kbps = Written.whole(rate).orElse(0);
        expect(kbps >= MIN_KBPS && kbps <= MAX_KBPS,
                "--bit-rate " + rate + ": not a bit rate (expected: kbit/s from " + MIN_KBPS + " to " + MAX_KBPS + ")");
        return new StreamOptions(names, given, size, (int) kbps);
    }

    boolean has(String flag) {
        return given.containsKey(flag);
    }
}
