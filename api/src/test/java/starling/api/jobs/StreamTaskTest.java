package starling.api.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.conf.SettingsReader;
import starling.core.json.Json;
import starling.core.settings.NodeSettings;

/** A shell stands in for the commands: nothing is contacted. */
class StreamTaskTest {
    @TempDir
    Path dir;
    private StreamTask task;

    @BeforeEach
    void configure() throws Exception {
        Path inputs = Files.createDirectory(dir.resolve("inputs"));
        Files.createFile(inputs.resolve("film.mp4"));
        Files.createSymbolicLink(inputs.resolve("link.mp4"), Files.createFile(dir.resolve("private.mp4")));
        NodeSettings settings = SettingsReader
                .read("job_stream_urls = rtmps://Live.example.com, rtmp://127.0.0.1:1935\n"
                        + "job_input_dir = " + inputs, "")
                .settings();
        task = new StreamTask(settings.jobs(), settings.network());
    }

    private void run(String script, boolean recovered) throws Exception {
        task.runCommand(new ProcessBuilder("sh", "-c", script).directory(dir.toFile()), new JobRun(recovered),
                Duration.ZERO);
    }

    @Test
    void shouldRepeatOnlyARecoveredJobAndOnlyUntilMediaFlows() throws Exception {
        String thirdTry = "echo >> tries; [ $(wc -l < tries) -ge 3 ]";
        assertThrows(IOException.class, () -> run(thirdTry, false));
        run(thirdTry, true);

        assertThrows(IOException.class, () -> run("echo >> tries; echo Sending to x; exit 1", true));
        NodeSettings impatient = SettingsReader.read("job_input_wait = 0 s", "").settings();
        task = new StreamTask(impatient.jobs(), impatient.network());
        assertThrows(IOException.class, () -> run("echo >> tries; exit 1", true));

        assertEquals(5, Files.readAllLines(dir.resolve("tries")).size());
    }

    @Test
    void shouldGiveTheReasonWithoutTheNamesOfSenders() {
        assertEquals("exit code 1: 3 send in room", assertThrows(IOException.class,
                () -> run("printf 'starling: 3 send in room\\n  A  Anna\\n  B  Ben\\n  C  Cem\\n'; exit 1", false))
                .getMessage());
    }

    private static Job job(String type, String fields) {
        return Job.create("J", Json.object().put("type", type).put("channel_id", "room")
                .setAll(Json.readObject("{" + fields.replace('\'', '"') + "}").orElseThrow()), Instant.EPOCH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            restream | 'stream_url':'rtmps://live.example.com/a/KEY'                   | restream room rtmps://live.example.com/a/KEY --tls-verify
            restream | 'stream_url':'rtmp://127.0.0.1:1935/a/KEY','bit_rate':900       | restream room rtmp://127.0.0.1:1935/a/KEY --bit-rate 900
            ingest   | 'stream_url':'rtmp://127.0.0.1:1935/a/KEY','listen':true        | ingest rtmp://127.0.0.1:1935/a/KEY room --listen --check-key
            ingest   | 'file':'film.mp4','loop':true,'copy':false,'access_token':'KEY' | ingest DIR/inputs/film.mp4 room --loop
            """)
    void shouldRunTheCommandAndShowNoSecret(String type, String fields, String command) throws Exception {
        Job job = job(type, fields);

        assertEquals(command.replace("DIR", dir.toRealPath().toString()), String.join(" ", task.arguments(job)));
        assertFalse(job.shown().toString().contains("KEY"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            restream | 'stream_url':'rtmp://live.example.com/a/KEY'                | is not allowed
            restream | 'stream_url':'rtmps://live.example.com:444/a/KEY'           | is not allowed
            restream | 'stream_url':'rtmps://live.example.com.invalid/a/KEY'       | is not allowed
            restream | 'stream_url':'rtmps://live.example.com@other.invalid/a/KEY' | is not allowed
            restream | 'stream_url':'rtmps://live.example.com/KEY@other.invalid'   | is not allowed
            restream | 'stream_url':'rtmps://live.example.com/a/KEY socks=x'       | has spaces
            restream | 'stream_url':'file:///KEY'                                  | not a stream URL
            restream | 'copy':true                                                 | not a stream URL
            ingest   | 'file':'../private.mp4'                                     | file: not found
            ingest   | 'file':'link.mp4'                                           | file: not found
            ingest   | 'file':'a\\u0000'                                           | file: not found
            ingest   | 'file':''                                                   | file: not found
            ingest   | 'loop':true                                                 | needs a source
            ingest   | 'file':'film.mp4','channel_id':'--url'                      | looks like an option
            ingest   | 'file':'film.mp4','resolution':'1x1,drawtext'               | resolution: malformed
            hls      | 'connection_id':'--listen'                                  | connection_id: malformed
            hls      | 'listen':true                                               | not a parameter of hls
            hls      | 'live_only':true                                            | job_hls_dir
            """)
    void shouldRefuseWhatTheSettingsDoNotAllow(String type, String fields, String reason) {
        String message = assertThrows(JobException.class, () -> task.accept(job(type, fields))).getMessage();

        assertTrue(message.contains(reason) && !message.contains("KEY"), message);
    }
}
