package starling.api.webhook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.invite.AfterInvitation;
import starling.api.log.ClientLines;
import starling.api.log.LogFile;
import starling.api.log.LogFiles;
import starling.core.member.Notify;
import starling.core.settings.NodeSettings;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.media.port.FairPlaces;
import starling.media.port.Threads;

/** Asks the application whether a client may enter ({@code docs/webhooks.md}, "Auth webhook"). Any thread. */
public final class AuthWebhook implements AfterInvitation {
    private static final Logger LOG = LoggerFactory.getLogger(AuthWebhook.class);
    /** A minute. Who was admitted is always written: the application has decided that. */
    private static final int STRANGERS_MIB = 8;

    private final Optional<URI> url;
    private final WebhookClient http;
    private final WebhookSource source;
    private final InstantSource clock;
    private final AuthLog log;
    private final ClientLines strangers;
    private final boolean metadataExt;
    /**
     * Questions that wait for their answers. When the application is slow and there are too many, the address with most of them
     * gives up its newest. A quarter of the HTTP client's places is left for what the node itself has to say.
     */
    private final FairPlaces questions;
    private final IgnoredItemsLog ignored = new IgnoredItemsLog("AUTH");
    private final LongAdder allowed = new LongAdder();
    private final LongAdder denied = new LongAdder();
    private final LongAdder failed = new LongAdder();

    AuthWebhook(Optional<URI> url, WebhookClient client, WebhookSource source, InstantSource clock, AuthLog log,
            ClientLines strangers, boolean metadataExt) {
        this.url = url;
        this.http = client;
        this.source = source;
        this.clock = clock;
        this.log = log;
        this.strangers = strangers;
        this.metadataExt = metadataExt;
        this.questions = new FairPlaces(client.maxOutstanding() - client.maxOutstanding() / 4);
    }

    /** Asks the URL of the settings; without one everybody may enter. */
    public static AuthWebhook start(NodeSettings settings, String version, WebhookClient client, LogFiles files) {
        LineLog done = settings.webhooks().authLog() ? files.lines(LogFile.AUTH_WEBHOOK)::write : line -> true;
        AuthLog log = new AuthLog(done, files.lines(LogFile.AUTH_WEBHOOK_ERROR)::write, settings.webhooks().authUrl(),
                InstantSource.system());
        return new AuthWebhook(settings.webhooks().authUrl(), client,
                new WebhookSource(settings.webhooks().label(), settings.nodeName(), version), InstantSource.system(),
                log,
                files.budget(
                        "auth_webhook.jsonl and auth_webhook_error.jsonl about clients that the application has not"
                                + " admitted",
                        STRANGERS_MIB),
                settings.signaling().notifyMetadataExt());
    }

    @Override
    public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client) {
        return authorize(question, client, UnaryOperator.identity());
    }

    @Override
    public CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client,
            UnaryOperator<String> completed) {
        ObjectNode body = body(question);
        if (url.isEmpty()) {
            if (isWritten(client, body)) {
                log.done(body, "");
            }
            return CompletableFuture.completedStage(AuthAnswer.read(completed.apply("{\"allowed\":true}")).verdict());
        }
        return ask(question, client, body)
                .handle((answer, failure) -> failure == null
                        ? verdict(client, body, answer, completed)
                        : unanswered(client, body, failure));
    }

    @Override
    public void refused(AuthQuestion question, InetAddress client, String reason) {
        ObjectNode body = body(question);
        if (isWritten(client, body)) {
            log.error(body, "", reason);
        }
    }

    private ObjectNode body(AuthQuestion question) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("timestamp", Notify.timestamp(clock.instant()));
        body.put("version", source.version());
        body.put("label", source.label());
        body.put("node_name", source.nodeName());
        body.setAll(question.fields());
        return body;
    }

    private CompletionStage<WebhookAnswer> ask(AuthQuestion question, InetAddress client, ObjectNode body) {
        CompletableFuture<WebhookAnswer> answer = new CompletableFuture<>();
        Optional<FairPlaces.Place> place = questions.take(client,
                () -> CompletableFuture.runAsync(() -> answer.completeExceptionally(tooMany())));
        if (place.isEmpty()) {
            return CompletableFuture.failedStage(tooMany());
        }
        CompletableFuture<WebhookAnswer> asked = http.post(url.orElseThrow(),
                Map.of("sora-connection-id", question.connectionId().value()), body);
        answer.whenComplete((given, failure) -> {
            place.get().release();
            asked.cancel(true);
        });
        asked.whenComplete((given, failure) -> {
            if (failure == null) {
                answer.complete(given);
            } else {
                answer.completeExceptionally(failure);
            }
        });
        return answer;
    }

    private static WebhookException tooMany() {
        return new WebhookException(WebhookException.Kind.OVERLOADED, "too many clients wait for their answers");
    }

    @Override
    public Counts counts() {
        return new Counts(allowed.sum(), denied.sum(), failed.sum());
    }

    private AuthVerdict verdict(InetAddress client, ObjectNode body, WebhookAnswer answer,
            UnaryOperator<String> completed) {
        String text = answer.text();
        if (!answer.successful()) {
            return failed(client, body, "STATUS-" + answer.status(), text);
        }
        AuthAnswer whole = AuthAnswer.read(completed.apply(text));
        AuthAnswer read = metadataExt ? whole : whole.withoutNotifyMetadataExt();
        if (!read.problem().isEmpty()) {
            return failed(client, body, read.problem(), text);
        }
        boolean admitted = read.verdict() instanceof AuthVerdict.Allowed;
        (admitted ? allowed : denied).increment();
        if (admitted || isWritten(client, body)) {
            log.done(body, text);
        }
        ignored.tell(read.ignored());
        return read.verdict();
    }

    private AuthVerdict unanswered(InetAddress client, ObjectNode body, Throwable failure) {
        Throwable cause = Threads.unwrap(failure);
        return cause instanceof WebhookException known
                ? failed(client, body, known.kind() + ": " + known.getMessage(), "")
                : failed(client, body, "INTERNAL: " + cause, "");
    }

    private AuthVerdict failed(InetAddress client, ObjectNode body, String error, String answer) {
        failed.increment();
        if (isWritten(client, body)) {
            log.error(body, answer, error);
        }
        LOG.warn("AUTH-WEBHOOK-FAILED | a client was refused, see auth_webhook_error.jsonl: {}", error);
        return new AuthVerdict.Failed();
    }

    private boolean isWritten(InetAddress client, ObjectNode body) {
        return strangers.pass(client, Math.min(body.toString().length(), AuthLog.MAX_LOGGED_CHARS));
    }
}
