package starling.api.invite;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.core.json.Json;

/** The keys that hold at one time: the lines {@code NAME ALGORITHM KEY} of a {@link KeysFile}. Immutable. */
record InvitationKeys(List<InvitationKey> all) {
    /** A forged token without {@code kid} costs a try with each. */
    static final int MAX_KEYS = 8;
    static final int MAX_TOKEN_CHARS = 4096;
    private static final Pattern LINE = Pattern.compile("([!-~]{1,64})\\s+((?i:[HE]S256))\\s+(\\S+)");
    private static final Pattern PEM = Pattern
            .compile("-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\\s]+)-----END PUBLIC KEY-----");
    /** RFC 7515 7.1. The library would pass over other characters. */
    private static final Pattern COMPACT = Pattern.compile("[\\w-]++\\.[\\w-]++\\.[\\w-]*+");

    InvitationKeys {
        all = List.copyOf(all);
    }

    /** @throws IOException says which line is wrong, and nothing of what stands there: any word may be a secret */
    static InvitationKeys parse(String text) throws IOException {
        List<InvitationKey> keys = new ArrayList<>();
        List<String> lines = PEM.matcher(text).replaceAll(pem -> onOneLine(pem.group(1))).lines().map(String::strip)
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                    keys.add(key(lines.get(i), keys));
                }
            } catch (IOException e) {
                throw new IOException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return new InvitationKeys(keys);
    }

    /** With its line ends behind it, so that later lines keep their numbers. */
    private static String onOneLine(String base64) {
        return base64.replaceAll("\\s", "") + base64.replaceAll("[^\n]", "");
    }

    private static InvitationKey key(String line, List<InvitationKey> before) throws IOException {
        Matcher words = LINE.matcher(line);
        if (!words.matches()) {
            throw new IOException("no key (expected: NAME HS256 SECRET, or NAME ES256 PUBLIC-KEY)");
        }
        if (before.stream().anyMatch(key -> key.name().equals(words.group(1)))) {
            throw new IOException("the name of an earlier key (expected: another one for each)");
        }
        if (before.size() == MAX_KEYS) {
            throw new IOException("too many keys (expected: at most " + MAX_KEYS + "; take out old ones)");
        }
        return words.group(2).toUpperCase(Locale.ROOT).equals("HS256")
                ? InvitationKey.hs256(words.group(1), words.group(3))
                : InvitationKey.es256(words.group(1), words.group(3));
    }

    /** The claims of a token that one of the keys has signed. They are not looked at before that is known. */
    ObjectNode claims(String token) throws Refusal {
        JWSObject signed = signed(token);
        JWSHeader header = signed.getHeader();
        List<InvitationKey> fitting = all.stream().filter(key -> key.algorithm().equals(header.getAlgorithm()))
                .filter(key -> header.getKeyID() == null || key.name().equals(header.getKeyID())).toList();
        if (fitting.isEmpty()) {
            throw Refusal.foreign("UNKNOWN-KEY the server has no key of this kid and alg: ask for a new invitation");
        }
        if (fitting.stream().noneMatch(key -> key.hasSigned(signed))) {
            throw Refusal.foreign("SIGNATURE changed, or not signed by a key of the server: ask for a new invitation");
        }
        return Json.readObject(signed.getPayload().toString())
                .orElseThrow(() -> Refusal.of("INVALID claims: expected a JSON object with each name once"));
    }

    private static JWSObject signed(String token) throws Refusal {
        if (token.isEmpty()) {
            throw Refusal.foreign("MISSING give one as metadata.access_token, or in the header Authorization");
        }
        if (token.length() > MAX_TOKEN_CHARS) {
            throw Refusal.foreign("TOO-LONG expected at most " + MAX_TOKEN_CHARS + " characters: leave out claims");
        }
        Refusal malformed = Refusal.foreign("MALFORMED expected a whole JWT, signed with alg HS256 or ES256");
        if (!COMPACT.matcher(token).matches()) {
            throw malformed;
        }
        JWSObject signed;
        try {
            signed = JWSObject.parse(token);
        } catch (ParseException | RuntimeException e) { // the library lets out others for some headers
            throw malformed;
        }
        if (!List.of(JWSAlgorithm.HS256, JWSAlgorithm.ES256).contains(signed.getHeader().getAlgorithm())) {
            throw malformed;
        }
        return signed;
    }
}
