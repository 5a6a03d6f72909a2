package starling.api.invite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.Role;
import starling.core.rights.Identity;
import starling.core.rights.Rights;
import starling.core.rights.Transfer;
import starling.core.rights.WaitTerms;
import starling.core.settings.InvitationSettings.ClaimRules;
import starling.core.terms.AuthAnswer;
import starling.core.terms.PlayoutDelayReader;

/**
 * What a signed token says ({@code docs/invitations.md}).
 *
 * @param claims under their plain names
 * @param items the same as items of an auth webhook's answer
 * @param roles in which one may come; empty: any
 */
record Invitation(ObjectNode claims, ObjectNode items, Optional<ClientId> sub, List<String> roles, ClaimRules rules) {
    /** Not {@code bundle_id}, under which identity services name an iOS application. */
    static final String BUNDLE = "starling_bundle_id";
    /** The clock of who signs may be ahead, and libraries put the present into {@code nbf}. */
    private static final int EARLY_SECONDS = 60;
    /** The year 5138. More are milliseconds, and the token would never be old. */
    private static final double MAX_SECONDS = 1e11;
    private static final String NOTIFIED = "signaling_notify_metadata";
    private static final String LIFETIME = "connection_lifetime";
    private static final String MODE = "scalability_mode";

    /** @param signed claims that one of our keys has signed */
    static Invitation read(ObjectNode signed, ClaimRules rules) throws Refusal {
        ObjectNode claims = TokenClaims.withoutPrefix(signed, rules.prefix());
        Fields said = new Fields(claims);
        expect(claims.has("channel_id") || !rules.channels().isEmpty(),
                "channel_id: expected this claim, or invitation_channels on the server");
        // A null is refused: a backend that failed to find the channel must not open invitation_channels.
        expect(!claims.has("channel_id") || said.text("channel_id", ChannelId::isValid).isPresent(),
                "channel_id: expected a text of 1 to 255 bytes");
        expect(isTime(claims.path("exp")), "exp: expected the end, in seconds since 1970");
        expect(!said.has("nbf") || isTime(claims.path("nbf")), "nbf: expected the beginning, in seconds since 1970");
        // Who misnames a ban must not have allowed something.
        expect(!said.has(Rights.KEY), Rights.KEY + ": in a token it is called rights");

        ObjectNode items = Json.object();
        items.set(Rights.KEY, said.has("rights") ? Json.emptyArrayAsObject(claims.get("rights")) : Json.object());
        expect(isAnswer(items), "rights: only booleans send_audio, moderate and the others of docs/rights.md");
        if (said.has(LIFETIME)) {
            items.set(LIFETIME, claims.get(LIFETIME));
            expect(isAnswer(items), LIFETIME + ": expected whole seconds, 1 to 10000000");
        }
        if (said.has(MODE)) {
            items.set(AuthAnswer.SCALABILITY_MODE, claims.get(MODE));
            expect(isAnswer(items), MODE + ": expected L1T1 L1T2 L1T3 L2T3 L3T3 L2T3_KEY or L3T3_KEY");
        }
        if (claims.has(AuthAnswer.REGIONS)) {
            items.set(AuthAnswer.REGIONS, claims.get(AuthAnswer.REGIONS));
            expect(isAnswer(items), AuthAnswer.REGIONS + ": " + AuthAnswer.REGIONS_EXPECTED);
        }
        PlayoutDelayReader.KEYS.stream().filter(said::has).forEach(name -> items.set(name, claims.get(name)));
        said.text(BUNDLE, BundleId::isValid).ifPresent(bundle -> items.put("bundle_id", bundle));
        expect(said.blamed().isEmpty(), BUNDLE + ": expected a text of 1 to 255 bytes");
        Optional<ClientId> sub = said.text("sub", ClientId::isValid).map(ClientId::new);
        expect(said.blamed().isEmpty(), "sub: expected a text of 1 to 255 bytes");
        said.text("name").ifPresent(name -> items.putObject(NOTIFIED).put("name", name));
        expect(said.blamed().isEmpty(), "name: expected a text");
        return new Invitation(claims, items, sub, said.has("role") ? roles(claims.path("role")) : List.of(), rules);
    }

    boolean isExpired(Instant now) {
        return now.getEpochSecond() >= claims.path("exp").doubleValue();
    }

    /** Returns if it lets somebody in who comes like this. A ticket lifts the expiry, but no call outlasts {@code exp} plus its lifetime. */
    void admit(ChannelId channel, String role, Instant now, Identity identity) throws Refusal {
        if (identity.expired()) {
            long leftSeconds = claims.path("exp").longValue() + items.path(LIFETIME).longValue() - now.getEpochSecond();
            if (identity.hasLapsed() || (items.has(LIFETIME) && leftSeconds <= 0)) {
                throw Refusal.of("EXPIRED ask for a new invitation");
            }
            if (items.has(LIFETIME)) {
                items.put(LIFETIME, leftSeconds);
            }
        }
        if (now.getEpochSecond() + EARLY_SECONDS < claims.path("nbf").doubleValue()) {
            throw Refusal.of("NOT-YET-VALID come back at " + Instant.ofEpochSecond(claims.path("nbf").longValue()));
        }
        boolean sent = identity.reach() == Identity.Reach.ANY
                || (identity.reach() == Identity.Reach.BREAKOUT_ROOMS && opens(Transfer.main(channel)));
        if (!opens(channel.value()) && !sent && !claims.has("channel_id")) {
            throw Refusal.of("OTHER-CHANNEL connect to one of the server's invitation_channels");
        }
        if (!opens(channel.value()) && !sent) {
            throw Refusal.of("OTHER-CHANNEL connect to the channel_id that it names, or ask for another");
        }
        if (!roles.isEmpty() && !roles.contains(role)) {
            throw Refusal.of("OTHER-ROLE connect as " + String.join(" or ", roles));
        }
        if (!opens(channel.value())) { // the claim is about the invitation's own channel
            items.set(Rights.KEY, items.withObjectProperty(Rights.KEY).deepCopy().without(WaitTerms.CLAIM));
        }
    }

    boolean opens(String channel) {
        return claims.has("channel_id") ? channel.equals(claims.path("channel_id").textValue()) : rules.opens(channel);
    }

    /**
     * An answer of the auth webhook, with our items where it says nothing. Objects are joined member by member: an answer that gives
     * one right lifts no ban of the token.
     */
    String complete(String answer) {
        Optional<ObjectNode> given = Json.readMembers(answer, name -> true);
        return given.isEmpty() ? answer : Json.writeText(joined(given.get(), items));
    }

    private static ObjectNode joined(ObjectNode given, JsonNode ours) {
        for (Map.Entry<String, JsonNode> item : ours.properties()) {
            JsonText theirs = JsonText.of(given.path(item.getKey()));
            if (theirs.isNothing()) {
                given.set(item.getKey(), item.getValue());
            } else if (theirs.countsAsObject() && item.getValue().isObject()) {
                given.set(item.getKey(), joined(theirs.members(), item.getValue()));
            }
        }
        return given;
    }

    private static List<String> roles(JsonNode role) throws Refusal {
        List<String> roles = new ArrayList<>();
        Iterable<JsonNode> named = role.isArray() && !role.isEmpty() ? role : List.of(role);
        for (JsonNode each : named) {
            Optional<Role> known = Role.of(each.asText());
            expect(known.isPresent(), "role: expected sendrecv, sendonly, recvonly or a list of them");
            roles.add(known.orElseThrow().text());
        }
        return roles.stream().distinct().toList();
    }

    private static boolean isTime(JsonNode time) {
        return time.isNumber() && time.doubleValue() >= 0 && time.doubleValue() < MAX_SECONDS;
    }

    private static boolean isAnswer(ObjectNode items) {
        return AuthAnswer.read(Json.writeText(items.deepCopy().put("allowed", true))).problem().isEmpty();
    }

    private static void expect(boolean condition, String otherwise) throws Refusal {
        if (!condition) {
            throw Refusal.of("INVALID " + otherwise);
        }
    }
}
