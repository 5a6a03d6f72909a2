package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.settings.IpLiteral;
import starling.core.text.Written;

/**
 * What {@code hls} was told.
 *
 * @param connection empty: the one who sends
 * @param output empty: a name is made
 * @param address of this machine, for the node; empty: it is found out
 * @param size of pictures that are encoded anew, as {@code 1280x720}
 */
record HlsOptions(String channel, Optional<String> connection, Optional<Path> output, InetSocketAddress listen,
        Optional<InetAddress> address, boolean liveOnly, String size) {
    static final String USAGE = """
            usage: starling hls CHANNEL [CONNECTION] [--output DIR] [--listen ADDRESS:PORT] [--live-only] [--size WIDTHxHEIGHT]
                                [--address ADDRESS] [--config FILE] [--api URL]

            Serves a sender's audio and video as HLS, and prints the URL. Players can seek back to the start. The command
            ends when the sender leaves, or on Ctrl-C; players still get the last segments, and the files are kept.
            CONNECTION is needed if the channel has several senders. Needs FFmpeg 4.4 or newer.

              --output DIR           a new or empty directory, or that of a killed run, which is continued
                                     (default: hls-CONNECTION-TIME in this directory)
              --listen ADDRESS:PORT  the HTTP address, without authentication (default: a free port of 127.0.0.1)
              --live-only            keep only the latest segments, for long-running streams
              --size WIDTHxHEIGHT    resolution of re-encoded video; H.264 is not re-encoded (default: 1280x720)
              --address ADDRESS      this machine's address for RTP (default: the one on the route to the node)

            Exit codes: 0 done, 1 refused or failed, 2 wrong arguments, 130 after Ctrl-C. See docs/streams.md.
            """;

    static HlsOptions parse(List<String> arguments) throws CommandException {
        Deque<String> words = new ArrayDeque<>(arguments);
        List<String> names = new ArrayList<>();
        Optional<Path> output = Optional.empty();
        InetSocketAddress listen = listen("127.0.0.1:0");
        Optional<InetAddress> address = Optional.empty();
        boolean liveOnly = false;
        String size = "1280x720";
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--live-only" -> liveOnly = true;
                case "--size" -> size = value(word, words);
                case "--output" -> output = Optional.of(Path.of(value(word, words)));
                case "--listen" -> listen = listen(value(word, words));
                case "--address" -> address = Optional.of(address(value(word, words)));
                default -> {
                    expect(!word.startsWith("-"), word + ": unknown argument (expected: --output DIR, --listen"
                            + " ADDRESS:PORT, --live-only, --size WIDTHxHEIGHT, --address ADDRESS)");
                    names.add(word);
                }
            }
        }
        expect(names.size() == 1 || names.size() == 2 && ConnectionId.isValid(names.get(1)),
                "hls: " + (names.isEmpty() ? "nothing named" : String.join(" ", names))
                        + " (expected: CHANNEL, and perhaps a connection_id)");
        expectSize(size);
        return new HlsOptions(names.get(0), names.stream().skip(1).findFirst(), output, listen, address, liveOnly,
                size);
    }

    static void expectSize(String size) throws CommandException {
        expect(size.matches("[1-9][0-9]{0,2}[02468]x[1-9][0-9]{0,2}[02468]"),
                "--size " + size + ": not a size (expected: two even numbers, as 1280x720)");
    }

    static String value(String option, Deque<String> words) throws CommandException {
        expect(!words.isEmpty() && !words.element().isEmpty(), option + ": no value (expected: one behind it)");
        return words.remove();
    }

    static InetAddress address(String text) throws CommandException {
        Optional<InetAddress> address = IpLiteral.parse(text);
        expect(address.isPresent(), "--address " + text + ": not an address (expected: as 192.0.2.7)");
        return address.orElseThrow();
    }

    private static InetSocketAddress listen(String text) throws CommandException {
        int colon = text.lastIndexOf(':');
        Optional<InetAddress> address = IpLiteral
                .parse(text.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]]", ""));
        long port = Written.whole(text.substring(colon + 1)).orElse(-1);
        expect(address.isPresent() && port >= 0 && port <= 65_535,
                "--listen " + text + ": not an address with a port (expected: as 0.0.0.0:8080 or [::1]:8080)");
        return new InetSocketAddress(address.orElseThrow(), (int) port);
    }
}
