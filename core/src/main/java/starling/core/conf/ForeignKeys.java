package starling.core.conf;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import starling.core.conf.UnknownKey.Meaning;

/**
 * Keys of the original that mean nothing here, and whether that matters. Whoever builds what one of them is for makes it a
 * {@link SettingKeys key} and takes its row out.
 */
final class ForeignKeys {
    private static final String ANY = ".*";

    /** Of keys of this name those with such a value are harmless, the others missed. */
    private record Row(Pattern name, Pattern harmless, String fact) {}

    private static final List<Row> ROWS = List.of(
            row("license_file", ANY, "there is no licence; max_connections is the limit"),
            row("demo", "false", "devtools = true serves a page for trying out calls"),
            row("turn", "true", "the TURN server is always on"),
            row("(default_)?multistream", "true", "everybody in a channel may send"),
            row("data_channel_messaging_only", ANY,
                    "clients with data channels may always come without audio and video"),
            row("h26[45]_b_frame", ANY, "video is forwarded as it comes, with such frames or without"),
            row("e2ee", ANY, "end-to-end encryption has its own setting, e2ee_allowed"),
            row("archive_tmp_dir", ANY, "recordings are written below archive_dir from the beginning"),
            row("legacy_recording", "false", "there is only the newer recording, docs/recording.md"),
            row("legacy_webhook_audio_video_json_structure", "false",
                    "webhooks have audio_codec_type, video_bit_rate and the like beside audio and video, not in them"),
            row("legacy_log_(format|extension)", "false", "logs are JSON Lines in .jsonl files"),
            row("legacy_(auth_webhook_log|event_webhook_connection_destroyed_reason|signaling_error)", "false",
                    "there is only the newer form"),
            row("stats_collector_url", "", "nothing is sent there; stats_webhook_url and GET /metrics tell the same"),
            row("default_stats_exporter|stats_exporter_.*", ANY, "only stats_collector_url would need it"),
            row("undoc_.*", ANY, "a switch for the inside of the original"));

    private ForeignKeys() {}

    private static Row row(String name, String harmless, String fact) {
        return new Row(Pattern.compile(name), Pattern.compile(harmless), fact);
    }

    /** What there is to say of a key that is none. */
    static UnknownKey explain(String name, String value, int line) {
        String shown = ShownText.of(name);
        for (Row row : ROWS) {
            if (row.name.matcher(name).matches()) {
                return new UnknownKey(shown, line,
                        row.harmless.matcher(value).matches() ? Meaning.HARMLESS : Meaning.MISSED, row.fact);
            }
        }
        Optional<String> meant = SimilarKey.to(name);
        return meant.isPresent()
                ? new UnknownKey(shown, line, Meaning.MISTYPED, "did you mean " + meant.get() + "?")
                : new UnknownKey(shown, line, Meaning.UNHEARD_OF, "docs/configuration.md has all keys");
    }

    static boolean has(String name) {
        return ROWS.stream().anyMatch(row -> row.name.matcher(name).matches());
    }
}
