package starling.api.invite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.rights.Identity;
import starling.core.settings.InvitationSettings;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.media.port.AuthPort;

import static java.util.concurrent.CompletableFuture.completedStage;

/** Looks at a client's invitation before the auth webhook is asked, or in place of that ({@code docs/invitations.md}). Any thread. */
public final class Invitations implements AuthPort {
    private final Supplier<InvitationKeys> fileKeys;
    private final @Nullable JwksCache jwks;
    private final InvitationSettings settings;
    private final AfterInvitation next;
    private final CheckQueue queue;
    private final InstantSource clock;
    private final LongAdder accepted = new LongAdder();
    private final LongAdder refused = new LongAdder();

    Invitations(Supplier<InvitationKeys> fileKeys, @Nullable JwksCache jwks, InvitationSettings settings,
            AfterInvitation next, CheckQueue queue, InstantSource clock) {
        this.fileKeys = fileKeys;
        this.jwks = jwks;
        this.settings = settings;
        this.next = next;
        this.queue = queue;
        this.clock = clock;
    }

    /**
     * Without keys this is {@code next} itself.
     *
     * @throws IOException if the keys cannot be used; with one line for the operator
     */
    public static AuthPort before(AfterInvitation next, InvitationSettings settings) throws IOException {
        if (settings.keysFile().isEmpty() && settings.jwksUrl().isEmpty()) {
            return next;
        }
        Supplier<InvitationKeys> fileKeys = settings.keysFile().isEmpty()
                ? () -> InvitationKeys.NONE
                : new KeysFile(Path.of(settings.keysFile().get()), System::nanoTime)::keys;
        JwksCache jwks = null;
        if (settings.jwksUrl().isPresent()) {
            URI url = settings.jwksUrl().get();
            jwks = new JwksCache(url, new JwksClient(url, settings.jwksCaFile(), settings.proxy())::download,
                    System::nanoTime);
            jwks.keys(); // starts the first download, so that a wrong URL is in the log before a client comes
        }
        return new Invitations(fileKeys, jwks, settings, next, new CheckQueue(CheckQueue.PLACES),
                InstantSource.system());
    }

    @Override
    public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
        return authorizeWithTicket(question, client, Ticket.NONE);
    }

    @Override
    public CompletionStage<AuthVerdict> authorizeWithTicket(AuthQuestion question, InetAddress client, Ticket ticket) {
        if (!settings.required() && token(question.fields()).isEmpty()) {
            return next.authorize(question, client);
        }
        return enqueue(question, client, ticket, true);
    }

    private CompletionStage<AuthVerdict> enqueue(AuthQuestion question, InetAddress client, Ticket ticket,
            boolean mayWait) {
        return queue.inTurn(client, () -> check(question, client, ticket, mayWait),
                () -> refuse(question, client, Refusal.of("BUSY too many wait to be checked: try again in a moment")));
    }

    @Override
    public Counts counts() {
        Counts asked = next.counts();
        return new Counts(asked.allowed(), asked.denied(), asked.failed(), accepted.sum(), refused.sum());
    }

    /** @param mayWait for a download of the JWK set, after which the token is queued once more */
    private CompletionStage<AuthVerdict> check(AuthQuestion question, InetAddress client, Ticket ticket,
            boolean mayWait) {
        try {
            JWSObject token = InvitationKeys.token(token(question.fields()));
            JWSHeader header = token.getHeader();
            InvitationKeys published = jwks == null ? InvitationKeys.NONE : jwks.keys();
            InvitationKeys keys = fileKeys.get().and(published);
            Optional<InvitationKey> signer = keys.signer(token);
            if (signer.isEmpty() && jwks != null && !JWSAlgorithm.Family.HMAC_SHA.contains(header.getAlgorithm())) {
                CompletableFuture<?> download = jwks.refresh();
                boolean newer = !download.isDone() || !jwks.keys().equals(published);
                if (mayWait && newer && download.getNumberOfDependents() < CheckQueue.PLACES) {
                    return download.thenCompose(ended -> enqueue(question, client, ticket, false));
                }
                if (jwks.isOutdated() && !keys.hasKeyFor(header)) {
                    throw Refusal.foreign("BUSY the server cannot fetch invitation_jwks_url: try again in a moment");
                }
            }
            return checkClaims(question, client, ticket, token, signer.orElseThrow(() -> keys.refusal(header)));
        } catch (Refusal refusal) {
            if (refusal.isForeign() && !settings.required()) {
                question.fields().remove("invitation"); // the webhook takes it as proof of a valid token
                return next.authorize(question, client);
            }
            return refuse(question, client, refusal);
        }
    }

    private CompletionStage<AuthVerdict> checkClaims(AuthQuestion question, InetAddress client, Ticket ticket,
            JWSObject token,
            InvitationKey signer) throws Refusal {
        ObjectNode fields = question.fields();
        ObjectNode claims = Json.readObject(token.getPayload().toString())
                .orElseThrow(() -> Refusal.of("INVALID claims: expected a JSON object with each name once"));
        fields.set("invitation", claims); // before the checks, so that the log of a refusal shows them
        TokenClaims.checkScope(claims, settings.claims(), signer.strict());
        Invitation invitation = Invitation.read(claims, settings.claims());
        return ticket.redeem(token(fields)).handle((redeemed, failure) -> {
            // A guest that joined without its ticket would lose its mute or ban. The others would be refused for good.
            if (failure != null && (invitation.sub().isEmpty() || invitation.isExpired(clock.instant())
                    || !invitation.opens(question.channelId().value()))) {
                return refuse(question, client,
                        Refusal.of("BUSY the session ticket cannot be checked: try again in a moment"));
            }
            return admit(question, client, invitation, failure == null ? redeemed : Optional.empty());
        }).thenCompose(verdict -> verdict);
    }

    private CompletionStage<AuthVerdict> admit(AuthQuestion question, InetAddress client, Invitation invitation,
            Optional<Identity.Ticket> ticket) {
        ObjectNode fields = question.fields();
        Instant now = clock.instant();
        Identity identity = new Identity(true, invitation.sub(), ticket, invitation.isExpired(now),
                settings.ticketConnections());
        try {
            invitation.admit(question.channelId(), fields.path("role").asText(), now, identity);
        } catch (Refusal refusal) {
            return refuse(question, client, refusal);
        }
        accepted.increment();
        // Rights and mutes go by client_id: who could choose his would get those of somebody else.
        invitation.items().put("client_id", identity.client(question.connectionId()).value());
        fields.setAll(invitation.items().deepCopy().retain("client_id", "bundle_id"));
        return next.authorize(question, client, invitation::complete)
                .thenApply(verdict -> verdict instanceof AuthVerdict.Allowed allowed
                        ? new AuthVerdict.Allowed(allowed.overrides(), identity)
                        : verdict);
    }

    private CompletionStage<AuthVerdict> refuse(AuthQuestion question, InetAddress client, Refusal refusal) {
        refused.increment();
        next.refused(question, client, refusal.reason());
        return completedStage(new AuthVerdict.Refused(refusal.reason()));
    }

    /** Empty: there is none. */
    private static String token(ObjectNode fields) {
        JsonNode metadata = JsonText.of(fields.path("metadata")).members();
        JsonText token = JsonText.of(metadata.path("access_token"));
        return token.isText() ? token.tree().asText().strip() : "";
    }
}
