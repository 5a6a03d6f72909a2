package starling.api.invite;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import java.io.IOException;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.conf.PlainValue;

/** The keys that hold at one time. Immutable. */
record InvitationKeys(List<InvitationKey> all) {
    static final InvitationKeys NONE = new InvitationKeys(List.of());
    /** Tokens that list a user's groups are long. This still fits into a header of 8 KiB. */
    static final int MAX_TOKEN_CHARS = 8000;
    /** A forged token without {@code kid} costs a signature check for each key. */
    private static final int MAX_TRIES = 2 * KeyLines.MAX_KEYS;
    /** RFC 7515 7.1. The library would pass over other characters. */
    private static final Pattern COMPACT = Pattern.compile("[\\w-]++\\.[\\w-]++\\.[\\w-]*+");
    private static final Pattern JSON = Pattern.compile("\\{\\s*\"");

    InvitationKeys {
        all = List.copyOf(all);
    }

    /** @param text of a {@link KeysFile}: lines, or a JWK or JWK set */
    static InvitationKeys parse(String text) throws IOException {
        return new InvitationKeys(isJson(text) ? JwkKeys.parse(withoutComments(text), false) : KeyLines.parse(text));
    }

    static boolean isJson(String text) {
        return JSON.matcher(withoutComments(text)).lookingAt();
    }

    private static String withoutComments(String text) {
        return text.lines().filter(line -> !KeyLines.isBlankOrComment(line)).map(PlainValue::strip)
                .collect(Collectors.joining("\n"));
    }

    InvitationKeys and(InvitationKeys others) {
        return new InvitationKeys(Stream.concat(all.stream(), others.all.stream()).toList());
    }

    Optional<InvitationKey> signer(JWSObject token) {
        return all.stream().filter(key -> key.fits(token.getHeader())).limit(MAX_TRIES)
                .filter(key -> key.hasSigned(token)).findFirst();
    }

    boolean hasKeyFor(JWSHeader header) {
        return all.stream().anyMatch(key -> key.fits(header));
    }

    /** Why a token with this header has no {@link #signer}. */
    Refusal refusal(JWSHeader header) {
        if (hasKeyFor(header)) {
            return Refusal.foreign("SIGNATURE changed, or not signed by a key of the server: ask for a new invitation");
        }
        JWSAlgorithm algorithm = header.getAlgorithm();
        return InvitationKey.FIRST_ALGORITHMS.contains(algorithm)
                || all.stream().anyMatch(key -> key.algorithm().equals(algorithm))
                        ? Refusal.foreign(
                                "UNKNOWN-KEY the server has no key of this kid and alg: ask for a new invitation")
                        : Refusal.foreign(
                                "MALFORMED the server has no key for alg " + algorithm + ": sign with one of its keys");
    }

    /** Parses a token without checking its signature. */
    static JWSObject token(String text) throws Refusal {
        if (text.isEmpty()) {
            throw Refusal.foreign("MISSING give one as metadata.access_token, or in the header Authorization");
        }
        if (text.length() > MAX_TOKEN_CHARS) {
            throw Refusal.foreign("TOO-LONG expected at most " + MAX_TOKEN_CHARS + " characters: leave out claims");
        }
        Refusal malformed = Refusal
                .foreign("MALFORMED expected a whole JWT, signed with an alg such as HS256, RS256 or ES256");
        if (!COMPACT.matcher(text).matches()) {
            throw malformed;
        }
        JWSObject token;
        try {
            token = JWSObject.parse(text);
        } catch (ParseException | RuntimeException e) { // the library lets out others for some headers
            throw malformed;
        }
        if (!InvitationKey.ALGORITHMS.contains(token.getHeader().getAlgorithm())) {
            throw malformed;
        }
        return token;
    }
}
