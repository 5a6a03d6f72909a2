package starling.api.invite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static starling.api.invite.Tokens.SECRET;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class KeysFileTest {
    @TempDir
    Path dir;

    static Stream<Arguments> badFiles() {
        String pem = Tokens.pem(Tokens.pair("secp256r1"));
        return Stream.of(arguments("# none", "no key"), arguments(SECRET, "line 1: no key"),
                arguments("a HS256 " + SECRET.substring(1), "line 1: a weak secret"),
                arguments("a HS256 " + "secret".repeat(9), "line 1: a weak secret"),
                arguments("a HS256 " + pem, "line 1: a public key is no secret"),
                arguments("a ES256 " + SECRET, "line 1: no public key"),
                arguments("a ES256 " + Tokens.pem(Tokens.pair("secp384r1")), "line 1: no public key"),
                arguments("a ES256 " + pem + "a HS256 " + SECRET, "line 5: the name of an earlier key"),
                arguments(IntStream.range(0, 9).mapToObj(i -> i + " HS256 " + SECRET).collect(Collectors.joining("\n")),
                        "line 9: too many keys"),
                arguments("#".repeat(65_537), "too large"));
    }

    @ParameterizedTest(name = "{index} {1}")
    @MethodSource("badFiles")
    void shouldTellWhatIsWrongButNoSecret(String text, String expected) throws Exception {
        Path file = Files.writeString(dir.resolve("keys"), text);

        String problem = KeysFile.problems(file.toString()).get(0);

        assertTrue(problem.startsWith("invitation_keys_file = " + file + ": " + expected), problem);
        assertFalse(problem.contains(SECRET.substring(1)), problem);
    }

    @Test
    void shouldTakeNewKeysAfterTenSecondsAndKeepThemWhileTheFileIsBad() throws Exception {
        AtomicLong clock = new AtomicLong();
        Path path = Files.writeString(dir.resolve("keys"), "old HS256 " + SECRET);
        KeysFile file = new KeysFile(path, clock::get);

        Files.writeString(path, "new HS256 " + SECRET);
        clock.addAndGet(KeysFile.LOOK_NANOS - 1);
        assertEquals("[old HS256]", file.keys().all().toString());
        clock.addAndGet(1);
        assertEquals("[new HS256]", file.keys().all().toString());

        Files.writeString(path, "");
        clock.addAndGet(KeysFile.LOOK_NANOS);
        assertEquals("[new HS256]", file.keys().all().toString());
    }
}
