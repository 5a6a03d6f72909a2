package starling.api.invite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import starling.core.json.JsonText;
import starling.core.settings.InvitationSettings;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.media.port.AuthPort;

import static java.util.concurrent.CompletableFuture.completedStage;

/** Looks at a client's invitation before the auth webhook is asked, or in place of that ({@code docs/invitations.md}). Any thread. */
public final class Invitations implements AuthPort {
    private final KeysFile file;
    private final boolean required;
    private final AfterInvitation next;
    private final CheckQueue queue;
    private final InstantSource clock;
    private final LongAdder accepted = new LongAdder();
    private final LongAdder refused = new LongAdder();

    Invitations(KeysFile file, boolean required, AfterInvitation next, CheckQueue queue, InstantSource clock) {
        this.file = file;
        this.required = required;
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
        if (settings.keysFile().isEmpty()) {
            return next;
        }
        return new Invitations(new KeysFile(Path.of(settings.keysFile().get()), System::nanoTime), settings.required(),
                next, new CheckQueue(CheckQueue.PLACES), InstantSource.system());
    }

    @Override
    public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
        if (!required && token(question.fields()).isEmpty()) {
            return next.authorize(question, client);
        }
        return queue.inTurn(client, () -> check(question, client),
                () -> refuse(question, client, Refusal.of("BUSY too many wait to be checked: try again in a moment")));
    }

    @Override
    public Counts counts() {
        Counts asked = next.counts();
        return new Counts(asked.allowed(), asked.denied(), asked.failed(), accepted.sum(), refused.sum());
    }

    private CompletionStage<AuthVerdict> check(AuthQuestion question, InetAddress client) {
        ObjectNode fields = question.fields();
        Invitation invitation;
        try {
            invitation = Invitation.read(file.keys().claims(token(fields)));
            fields.set("invitation", invitation.claims());
            invitation.admit(question.channelId(), fields.path("role").asText(), clock.instant());
        } catch (Refusal refusal) {
            return refusal.isForeign() && !required
                    ? next.authorize(question, client)
                    : refuse(question, client, refusal);
        }
        accepted.increment();
        // Rights and mutes go by client_id: who could choose his would get those of somebody else.
        invitation.items().putIfAbsent("client_id", fields.textNode(question.connectionId().value()));
        fields.set("client_id", invitation.items().get("client_id"));
        return next.authorize(question, client, invitation::complete);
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
