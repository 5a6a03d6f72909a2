package starling.api.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InviteMainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    @TempDir
    Path dir;
    private Path conf;

    @BeforeEach
    void makeTheFirstKey() throws Exception {
        conf = Files.writeString(dir.resolve("sora.conf"), "devtools = true\n");
        assertEquals(0, run("--new-key --key first"));
    }

    @Test
    void shouldKeepTheKeyFromOthersAndSayWhatToConfigure() throws Exception {
        Path keys = dir.resolve("invitation.keys");

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)));
        assertTrue(Files.readString(keys).matches("first HS256 [0-9a-f]{64}\n"));
        assertTrue(err.toString(UTF_8).endsWith("\ninvitation_keys_file = " + keys + "\n"));
    }

    @Test
    void shouldWriteTheTokenAloneAndALinkBesideIt() {
        assertEquals(0, run("a&b --client-id ada --name=Ada --role recvonly --rights moderate,send_video=false"
                + " --valid 2m --from 1970-01-01T01:00Z --lifetime 1d --regions eu,us --url wss://sfu.example.com/a/signaling"));

        assertEquals("{'channel_id':'a&b','sub':'ada','name':'Ada','role':['recvonly'],'rights':{'moderate':true,"
                + "'send_video':false},'connection_lifetime':86400,'starling_regions':['eu','us'],'nbf':3600,'exp':3720}",
                part(1));
        assertTrue(err.toString(UTF_8).contains("\nhttps://sfu.example.com/a/call/#token=" + out.toString(UTF_8)));
        assertTrue(err.toString(UTF_8).contains("\nhttps://sfu.example.com/a/devtools/?connect=1&channel=a%26b&role="
                + "recvonly&metadata=%7B%22access_token%22%3A%22" + out.toString(UTF_8).strip() + "%22%7D\n"));
    }

    @ParameterizedTest
    @CsvSource({"node_name = b@127.0.0.3, http://127.0.0.3:5000/call/", "'', --url sets it"})
    void shouldLinkToTheUrlThatANodeWithSeedsDerives(String name, String expected) throws Exception {
        Files.writeString(conf, "cluster = true\ncluster_secret = the-secret-of-all-these-nodes\n"
                + "cluster_seed_nodes = a@127.0.0.2, b@127.0.0.3\n" + name);

        assertEquals(0, run("room"), () -> err.toString(UTF_8));
        assertTrue(err.toString(UTF_8).contains(expected), err.toString(UTF_8));
    }

    @Test
    void shouldWriteAHostsAndAGuestsToken() {
        assertEquals(0, run("room --meeting --client-id ada --name Ada --role recvonly --rights send_messages=false"));

        assertEquals(
                "{'channel_id':'room','sub':'ada','name':'Ada','rights':{'moderate':true,'waiting_room':true},'exp':3600}",
                part(1));
        assertEquals(
                "{'channel_id':'room','role':['recvonly'],'rights':{'send_messages':false,'waiting_room':true},'exp':3600}",
                part(3));
        List<String> tokens = out.toString(UTF_8).lines().toList();
        assertEquals(List.of(tokens.get(0) + "&guest=" + tokens.get(1), tokens.get(1)), err.toString(UTF_8).lines()
                .filter(line -> line.contains("/call/#token=")).map(link -> link.split("#token=", -1)[1]).toList());
    }

    @Test
    void shouldNameTheConfiguredIssuerAndAudience() throws Exception {
        Files.writeString(conf,
                "invitation_keys_file = invitation.keys\ninvitation_issuer = \"me\"\ninvitation_audience = a, b");

        assertEquals(0, run("room"));

        assertEquals("{'channel_id':'room','exp':3600,'iss':'me','aud':'a'}", part(1));
    }

    @Test
    void shouldSignWithTheLastKeyThatFitsOrTheNamedOne() {
        assertEquals(0, run("--new-key --key second"));
        assertEquals(0, run("--new-key --key mine --private-key " + dir.resolve("mine.pem")));
        assertEquals(0, run("--new-key --key yours --private-key " + dir.resolve("yours.pem")));

        assertEquals("second", signer("room"));
        assertEquals("{'channel_id':'room','exp':3600}", part(1));
        assertEquals("first", signer("room --key first"));
        assertEquals("mine", signer("room --private-key " + dir.resolve("mine.pem")));
        assertEquals(1, run("--new-key --key again --private-key " + dir.resolve("mine.pem")));
    }

    @ParameterizedTest
    @CsvSource({"2, --valid 1h, either a channel or --new-key", "2, room --valid soon, not a time",
            "2, room --meeting --rights moderate, they are the guests", "2, room --from 9, not a moment",
            "2, room --name, no value", "2, room --sub a, unknown argument",
            "2, --new-key --name a, makes no token", "1, room --rights fly, only booleans send_audio",
            "1, room --role host, expected sendrecv", "1, room --key other, has [first HS256]",
            "1, --new-key --key first, the name of an earlier key",
            "1, room --keys nowhere, --new-key makes the first"})
    void shouldSayWhatIsWrong(int code, String arguments, String expected) {
        assertEquals(code, run(arguments));

        assertTrue(err.toString(UTF_8).contains(expected), err.toString(UTF_8));
        assertEquals(0, out.size());
    }

    @Test
    void shouldHaveCheckConfigFindAWeakSecretAndADoorForEverybody() throws Exception {
        Files.writeString(conf, "invitation_optional = true\ninvitation_keys_file = "
                + Files.writeString(dir.resolve("weak"), "a HS256 sesame"));

        assertEquals(CheckConfigMain.PROBLEMS,
                new CheckConfigMain(new PrintStream(out, true, UTF_8), Map.of()).run(List.of(conf.toString())));

        assertTrue(out.toString(UTF_8).matches("(?s).*everybody comes in.*weak secret.*invite --new-key.*"),
                out.toString(UTF_8));
    }

    private String signer(String arguments) {
        assertEquals(0, run(arguments));
        return part(0).replaceFirst(".*'kid':'(\\w+)'.*", "$1");
    }

    private String part(int index) {
        return new String(Base64.getUrlDecoder().decode(out.toString(UTF_8).split("\\.", -1)[index]), UTF_8)
                .replace('"', '\'');
    }

    private int run(String arguments) {
        out.reset();
        err.reset();
        return new InviteMain(dir, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), Instant.EPOCH)
                .run(conf.toString(), List.of(arguments.split(" ", -1)));
    }
}
