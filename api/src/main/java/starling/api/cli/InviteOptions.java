package starling.api.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.core.json.Json;
import starling.core.rights.WaitTerms;
import starling.core.terms.AuthAnswer;

/**
 * The arguments of {@code invite}.
 *
 * @param channel empty: a key is to be made
 * @param values by option
 */
record InviteOptions(Optional<String> channel, Map<String, String> values) {
    static final String MEETING = "--meeting";

    private static final List<String> OF_KEYS = List.of("--key", "--private-key", "--keys", "--config");
    private static final List<String> OF_TOKENS = List.of("--client-id", "--name", "--role", "--rights", "--valid",
            "--from", "--lifetime", "--regions", "--url");
    private static final Pattern TIME = Pattern.compile("([1-9][0-9]{0,7}) ?(s|m|min|h|d|)");

    static InviteOptions parse(List<String> arguments) throws CommandException {
        Deque<String> words = new ArrayDeque<>(arguments);
        Map<String, String> values = new HashMap<>();
        Optional<String> channel = Optional.empty();
        boolean newKey = false;
        while (!words.isEmpty()) {
            String word = words.remove();
            String[] option = word.split("=", 2);
            if (word.equals("--new-key")) {
                newKey = true;
            } else if (word.equals(MEETING)) {
                values.put(MEETING, "");
            } else if (OF_KEYS.contains(option[0]) || OF_TOKENS.contains(option[0])) {
                CommandException.expect(option.length == 2 || !words.isEmpty(),
                        word + ": no value (see invite --help)");
                CommandException.expect(values.put(option[0], option.length == 2 ? option[1] : words.remove()) == null,
                        option[0] + ": given twice (expected: once)");
            } else {
                CommandException.expect(!word.startsWith("-"), word + ": unknown argument (see invite --help)");
                CommandException.expect(channel.isEmpty(), word + ": a second channel (expected: one at a time)");
                channel = Optional.of(word);
            }
        }
        CommandException.expect(newKey != channel.isPresent(), "invite: expected either a channel or --new-key");
        CommandException.expect(!newKey || OF_KEYS.containsAll(values.keySet()),
                "--new-key: makes no token (expected beside it: " + String.join(", ", OF_KEYS) + ")");
        return new InviteOptions(channel, values);
    }

    Optional<String> text(String option) {
        return Optional.ofNullable(values.get(option));
    }

    Optional<Path> path(String option) {
        return text(option).map(Path::of);
    }

    /** Whether they make sense is for those to say who read tokens. */
    ObjectNode claims(Instant now) throws CommandException {
        ObjectNode claims = Json.object().put("channel_id", channel.orElseThrow());
        text("--client-id").ifPresent(id -> claims.put("sub", id));
        text("--name").ifPresent(name -> claims.put("name", name));
        text("--role").ifPresent(roles -> List.of(roles.split(",", -1)).forEach(claims.putArray("role")::add));
        for (String right : text("--rights").map(all -> List.of(all.split(",", -1))).orElse(List.of())) {
            CommandException.expect(right.matches("\\w+(=true|=false)?"),
                    "--rights " + right + ": not a right (expected: as in moderate,send_video=false)");
            claims.withObjectProperty("rights").put(right.split("=", 2)[0], !right.endsWith("=false"));
        }
        if (text("--lifetime").isPresent()) {
            claims.put("connection_lifetime", seconds("--lifetime"));
        }
        text("--regions")
                .ifPresent(all -> List.of(all.split(",", -1)).forEach(claims.putArray(AuthAnswer.REGIONS)::add));
        long from = now.getEpochSecond();
        if (text("--from").isPresent()) {
            from = from(text("--from").get());
            claims.put("nbf", from);
        }
        return claims.put("exp", from + seconds("--valid"));
    }

    /** The host's token has the identity. The guests share the other one, so it must not name anybody. */
    ObjectNode meetingClaims(Instant now, boolean host) throws CommandException {
        ObjectNode claims = claims(now);
        ObjectNode rights = claims.withObjectProperty("rights").put(WaitTerms.CLAIM, true);
        CommandException.expect(!rights.has("moderate") && !rights.has("hidden"),
                "--rights: with --meeting they are the guests' (expected: send_audio, send_video or send_messages)");
        if (host) {
            claims.remove("role");
            rights.removeAll().put("moderate", true).put(WaitTerms.CLAIM, true);
        } else {
            claims.remove(List.of("sub", "name"));
        }
        return claims;
    }

    private long seconds(String option) throws CommandException {
        String text = text(option).orElse("1h");
        Matcher time = TIME.matcher(text);
        CommandException.expect(time.matches(),
                option + " " + text + ": not a time (expected: as in 90s, 15m, 2h, 7d)");
        return Long.parseLong(time.group(1)) * switch (time.group(2)) {
            case "m", "min" -> 60;
            case "h" -> 3600;
            case "d" -> 86_400;
            default -> 1;
        };
    }

    private static long from(String text) throws CommandException {
        try {
            return OffsetDateTime.parse(text).toEpochSecond();
        } catch (DateTimeParseException e) {
            throw new CommandException(CommandException.USAGE,
                    "--from " + text + ": not a moment (expected: as in 2027-01-31T09:00Z or 2027-01-31T09:00+09:00)");
        }
    }
}
