package starling.api.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.Await;
import starling.api.tls.ClientTls;
import starling.api.tls.TestPki;
import starling.core.conf.SettingsReader;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.settings.AudioStreamingSettings;
import starling.partition.FreePorts;

/** Against gateways in Node.js: that of {@code scripts/}, and one that does everything wrong. */
@Tag("slow")
class AudioStreamsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path API = Path.of(System.getProperty("basedir", ".")).toAbsolutePath();
    private static final Path OURS = API.resolve("../scripts/speech-gateway");
    private static final Path BAD = API.resolve("src/test/resources/bad-gateway.mjs");
    private static final SessionId SESSION = new SessionId("0000000000000000000000002G");

    @TempDir
    Path dir;
    private Process gateway;
    private AudioStreams streams;
    private TestSpeaker speaker;

    @AfterEach
    void stop() throws InterruptedException {
        gateway.destroyForcibly().waitFor();
        streams.close();
    }

    /** Returns the line for sora.conf. */
    private String gateway(Path script, String... options) throws Exception {
        gateway = new ProcessBuilder(
                Stream.concat(Stream.of("node", script.toString(), "--port=0"), Stream.of(options)).toList())
                .directory(dir.toFile()).redirectErrorStream(true).start();
        return gateway.inputReader(StandardCharsets.UTF_8).readLine() + "\n";
    }

    private void begin(String language, String conf) throws Exception {
        AudioStreamingSettings settings = SettingsReader.read(conf, "").settings().audioStreaming();
        speaker = new TestSpeaker(language);
        streams = new AudioStreams(settings, new ClientTls(ClientTls.AUDIO_STREAMING, settings.tls()).context(),
                (connection, tap) -> speaker.tap(tap));
        streams.begin(speaker.member, SESSION, speaker);
    }

    private void speakUntil(String what, int packetBytes, BooleanSupplier condition) throws Exception {
        Await.await(what, LIMIT, () -> {
            speaker.say(packetBytes);
            return condition.getAsBoolean();
        });
    }

    private String tls(TestPki pki, boolean own) {
        return "audio_streaming_tls_verify_cacert_file = " + pki.ca() + "\n" + (own
                ? "audio_streaming_tls_fullchain_file = %s\naudio_streaming_tls_privkey_file = %s\n"
                        .formatted(pki.certificate(), pki.key())
                : "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGetResultsWhileItSpeaks(boolean header) throws Exception {
        begin("ja-JP", gateway(OURS) + "audio_streaming_header = " + header);

        speakUntil("a result", 80, () -> !speaker.results.isEmpty());

        assertEquals("{\"type\":\"heard\",\"message\":\"1 s of sound\",\"language_code\":\"ja-JP\"}",
                speaker.results.get(0));
        assertEquals(List.of(), speaker.failures);
    }

    @Test
    void shouldGetTheRecognizersLastWordsAfterTheEndOverMutualTls() throws Exception {
        TestPki pki = new TestPki(dir);
        begin("", gateway(OURS, "--cert=" + pki.certificate(), "--key=" + pki.key(), "--ca=" + pki.ca(),
                "--command=head -c 4; echo; cat >/dev/null; echo \"$SORA_CHANNEL_ID $SORA_SESSION_ID $SORA_LANGUAGE_CODE\"")
                + tls(pki, true) + "default_audio_streaming_language_code = en-US");
        speakUntil("a first result", 80, () -> !speaker.results.isEmpty());

        streams.end(speaker.member.connectionId());

        speakUntil("the last one", 80, () -> speaker.results.size() == 2);
        assertEquals(List.of("{\"type\":\"text\",\"message\":\"OggS\"}",
                "{\"type\":\"text\",\"message\":\"r%C3%A4um%201 " + SESSION + " en-US\"}"), speaker.results);
        assertFalse(speaker.isTapped());
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true, false", "127.0.0.1, false, true", "127.0.0.2, true, true"})
    void shouldFailWithoutItsOwnCertificateWithoutTrustAndUnderAnotherName(String host, boolean trusts, boolean own)
            throws Exception {
        TestPki pki = new TestPki(dir);
        String files = tls(pki, own);
        begin("en-US",
                gateway(OURS, "--host=" + host, "--cert=" + pki.certificate(), "--key=" + pki.key(), "--ca=" + pki.ca())
                        + (trusts ? files : files.substring(files.indexOf('\n'))));

        speakUntil("a failure", 80, () -> !speaker.failures.isEmpty() || !speaker.results.isEmpty());

        assertEquals(List.of(), speaker.results);
    }

    @Test
    void shouldLeaveOutWhoHasNoLanguage() throws Exception {
        begin("", gateway(OURS));

        assertFalse(speaker.isTapped());
    }

    @ParameterizedTest
    @CsvSource({"status, 60, status 500", "rubbish, 60, no JSON object", "endless, 60, more than 16384 bytes",
            "flood, 60, too many results", "ends, 60, has ended the stream", "mute, 1, within audio_streaming_timeout",
            "deaf, 1, within audio_streaming_timeout", "frozen, 1, answered"})
    void shouldTryAgainAndGiveUpAsItIsTold(String fault, int timeout, String reason) throws Exception {
        begin(fault,
                gateway(BAD)
                        + "audio_streaming_header = true\naudio_streaming_max_retries = 1\naudio_streaming_timeout = "
                        + timeout + " s");

        speakUntil("two failures", fault.equals("deaf") ? 1_000 : 3, () -> speaker.failures.size() == 2);

        assertTrue(speaker.failures.get(0).startsWith("again: ") && speaker.failures.get(1).startsWith("given up: ")
                && speaker.failures.get(0).contains(reason), speaker.failures.toString());
        assertEquals(2, streams.counts().failures());
        assertEquals(1, streams.counts().broken());
        assertFalse(speaker.isTapped());
    }

    @Test
    void shouldPassOnAnErrorAndNotComeBack() throws Exception {
        begin("error", gateway(BAD));

        speakUntil("a failure", 80, () -> !speaker.failures.isEmpty());

        assertEquals(List.of("{\"reason\":\"no credentials\",\"type\":\"error\"}"), speaker.results);
        assertEquals(List.of("given up: the gateway has given up: no credentials"), speaker.failures);
    }

    @Test
    void shouldDropOldSoundWhileTheGatewayIsAwayAndGoOnWhenItIsBack() throws Exception {
        String port = "--port=" + FreePorts.freePort();
        begin("en-US", gateway(OURS, port) + "audio_streaming_header = true\naudio_streaming_retry_interval = 500 ms");
        speakUntil("a result", 3, () -> !speaker.results.isEmpty());

        gateway.destroyForcibly().waitFor();
        speakUntil("dropped sound", 3, () -> streams.counts().droppedPackets() > 0 && streams.counts().failures() > 1);
        speaker.results.clear();
        gateway(OURS, port);

        speakUntil("results again", 3, () -> !speaker.results.isEmpty());
        assertEquals(1, speaker.failures.size(), speaker.failures.toString());
    }

    @Test
    void shouldGoOnInTheSameRequestWithAGatewayThatHasStalled() throws Exception {
        begin("en-US", gateway(OURS) + "audio_streaming_header = true\naudio_streaming_timeout = 60 s");
        speakUntil("a result", 80, () -> !speaker.results.isEmpty());

        signal("STOP");
        speakUntil("dropped sound", 1_000, () -> streams.counts().droppedPackets() > 0);
        speaker.results.clear();
        signal("CONT");

        // More than was on its way: the gateway counts seconds by whole packets.
        speakUntil("results again", 80, () -> speaker.results.size() > 4);
        assertEquals(List.of(), speaker.failures);
    }

    private void signal(String name) throws Exception {
        assertEquals(0, new ProcessBuilder("sh", "-c", "kill -" + name + " " + gateway.pid()).start().waitFor());
    }

    @Test
    void shouldRefuseAnEncryptedSpeaker() throws Exception {
        begin("ja-JP", gateway(OURS));
        speaker = new TestSpeaker("ja-JP");
        Member plain = speaker.member;

        streams.begin(new Member(plain.ids(), plain.role(), true, true, plain.formats(), plain.metadata(), "",
                plain.details(), plain.names(), plain.given(), true, false), SESSION, speaker);

        assertEquals(List.of("given up: the audio is end-to-end encrypted"), speaker.failures);
        assertFalse(speaker.isTapped());
    }
}
