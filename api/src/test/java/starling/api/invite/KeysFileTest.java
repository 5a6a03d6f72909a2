package starling.api.invite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static starling.api.invite.Tokens.RSA;
import static starling.api.invite.Tokens.SECRET;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import starling.api.SavedForms;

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
                arguments("a RS256 " + pem, "line 1: no public key for RS256"),
                arguments("a RS256 " + Tokens.pem(Tokens.rsa(1024)), "line 1: no public key for RS256"),
                arguments("a HS256 " + Tokens.pem(RSA), "line 1: a public key is no secret"),
                arguments("a HS512 " + SECRET, "line 1: a weak secret"),
                arguments("a HS256 " + SECRET + " more", "line 1: no key"), arguments("{\"keys\":[", "no JWK set"),
                arguments("{\"kty\":\"RSA\"}", "key 1: an incomplete"),
                arguments(Tokens.jwk("a", RSA).replace("{", "{\"alg\":\"HS256\","), "key 1: no public key"),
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

    static Stream<Arguments> goodFiles() throws Exception {
        String rs256 = Tokens.rs256("a", "{}");
        String pem = Tokens.pem(RSA);
        byte[] pkcs1 = SubjectPublicKeyInfo.getInstance(RSA.getPublic().getEncoded()).parsePublicKey().toASN1Primitive()
                .getEncoded();
        X500Name name = new X500Name("CN=id");
        Date date = Date.from(Instant.EPOCH);
        byte[] certificate = new JcaX509v3CertificateBuilder(name, BigInteger.ONE, date, date, name, RSA.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withRSA").build(RSA.getPrivate())).getEncoded();
        Signature pss = Signature.getInstance("RSASSA-PSS");
        pss.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        KeyPair p384 = Tokens.pair("secp384r1");
        return Stream.of(arguments("a RS256 " + pem, rs256),
                arguments("a RS256 \"" + pem.strip().replace("\r\n", "\\n") + "\" # from .env", rs256),
                arguments("a RS256 " + pem("RSA PUBLIC KEY", pkcs1), rs256),
                arguments("a RS256 " + pem("CERTIFICATE", certificate), rs256),
                arguments("a PS256 " + pem, Tokens.signed("{'alg':'PS256'}", "{}", RSA, pss)),
                arguments("a ES384 " + Tokens.pem(p384),
                        Tokens.signed("{'alg':'ES384'}", "{}", p384,
                                Signature.getInstance("SHA384withECDSAinP1363Format"))),
                arguments(Tokens.jwk(null, RSA), rs256),
                arguments("# saved in May\n{\n\"keys\": [" + Tokens.jwk("a", RSA) + "]\n}\n", rs256),
                arguments("{\"kty\":\"oct\",\"k\":\"" + Tokens.encoded(SECRET.getBytes(UTF_8)) + "\"}",
                        Tokens.signed("{}")),
                arguments("#\n\u3000# ours\n\u00a0\n\u200ba\u00a0hs256\u3000" + SECRET + "\u00a0\n",
                        Tokens.signed("{}")),
                arguments("a HS256 '" + SECRET + "' # since May\n", Tokens.signed("{}")),
                arguments("a HS256 '" + SECRET + "'\n", Tokens.signed("{}")),
                arguments("a HS256 '" + SECRET + "'\n", Tokens.hs256(Tokens.HS256, "{}", "'" + SECRET + "'")));
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label
                + "-----\n";
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("goodFiles")
    void shouldReadEveryKeyFormatHoweverItWasSaved(String text, String token) throws Exception {
        for (Map.Entry<String, byte[]> form : SavedForms.of(text).entrySet()) {
            InvitationKeys keys = KeysFile.read(Files.write(dir.resolve("keys"), form.getValue()));

            assertTrue(keys.signer(InvitationKeys.token(token)).isPresent(), form.getKey());
        }
    }

    @Test
    void shouldAddAKeyInTheEncodingOfTheFile() throws Exception {
        for (Map.Entry<String, byte[]> form : SavedForms.of("old HS256 " + SECRET + "\n").entrySet()) {
            Path file = Files.write(dir.resolve("keys"), form.getValue());

            NewKey.add(file, "new", Optional.empty());

            assertEquals("[old HS256, new HS256]", KeysFile.read(file).all().toString(), form.getKey());
        }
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
