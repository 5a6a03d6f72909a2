package starling.api.invite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import starling.core.json.Json;
import starling.core.rights.Rights;
import starling.core.settings.InvitationSettings.ClaimRules;
import starling.core.terms.AuthAnswer;
import starling.core.terms.PlayoutDelayReader;

/** Applies the operator's {@link ClaimRules} to the claims of a token whose signature is valid. */
final class TokenClaims {
    private static final List<String> OWN = Stream
            .concat(Stream.of("channel_id", "role", "rights", "connection_lifetime", "scalability_mode",
                    Invitation.BUNDLE, Rights.KEY,
                    AuthAnswer.REGIONS), PlayoutDelayReader.KEYS.stream())
            .toList();

    private TokenClaims() {}

    /**
     * Refuses a token that was issued by or for somebody else (RFC 8725 3.8, 3.9).
     *
     * @param strict see {@link InvitationKey#strict}
     */
    static void checkScope(ObjectNode claims, ClaimRules rules, boolean strict) throws Refusal {
        if (!accepts(rules.issuers(), claims.path("iss"), strict)) {
            throw Refusal.foreign("OTHER-ISSUER iss: expected a value of the server's invitation_issuer");
        }
        // Cognito's access tokens have no aud, and name the application in client_id.
        JsonNode audience = claims.path(claims.hasNonNull("aud") || rules.audiences().isEmpty() ? "aud" : "client_id");
        if (!accepts(rules.audiences(), audience, strict)) {
            throw Refusal.foreign("OTHER-AUDIENCE aud: expected a value of the server's invitation_audience");
        }
    }

    private static boolean accepts(List<String> expected, JsonNode claim, boolean strict) {
        if (expected.isEmpty()) {
            return !strict || claim.isMissingNode() || claim.isNull();
        }
        for (JsonNode value : claim.isArray() ? claim : List.of(claim)) {
            if (value.isTextual() && expected.contains(value.textValue())) {
                return true;
            }
        }
        return false;
    }

    /** A copy in which Starling's own claims have their plain names, and an identity service's claims of those names are removed. */
    static ObjectNode withoutPrefix(ObjectNode claims, String prefix) {
        ObjectNode plain = Json.object().setAll(claims);
        // Supabase puts this database role into the token of every user.
        if (claims.path("role").asText().equals("authenticated")) {
            plain.remove("role");
        }
        int dot = prefix.lastIndexOf('.');
        for (String name : prefix.isEmpty() ? List.<String>of() : OWN) {
            JsonNode value = claims.has(prefix + name) || dot < 0
                    ? claims.path(prefix + name)
                    : claims.path(prefix.substring(0, dot)).path(prefix.substring(dot + 1) + name);
            // A null channel is kept, so that it is refused and does not open invitation_channels. So are null regions.
            if (!value.isMissingNode() && (!value.isNull() || name.equals(AuthAnswer.REGIONS)
                    || (name.equals("channel_id") && !claims.has(name)))) {
                plain.set(name, value);
            } else if (!claims.has("channel_id")) { // else it is an ordinary invitation, whose restrictions must hold
                plain.remove(name);
            }
        }
        return plain;
    }
}
