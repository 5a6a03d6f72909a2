package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import starling.cluster.NodeListeners;
import starling.cluster.journal.OutboxStorage;
import starling.core.member.SessionTerms;
import starling.core.settings.NodeSettings;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthVerdict;
import starling.core.terms.SessionAnswer;
import starling.media.port.AuthPort;
import starling.media.port.Clocks;
import starling.media.port.SessionFacts;
import starling.media.port.SessionPort;

/** The real webhook bodies, queues and outbox of a simulated node, without HTTP and log files. */
public final class SimulatedWebhooks {
    private static final WebhookDelivery.Logs NO_LOGS = new WebhookDelivery.Logs(line -> true, line -> true);

    private SimulatedWebhooks() {}

    public static NodeListeners start(NodeSettings settings,
            Function<ObjectNode, CompletionStage<WebhookAnswer>> backend,
            OutboxStorage outbox, WebhookCounters counters, Clocks clocks, RandomGenerator random) {
        WebhookSource source = new WebhookSource("", settings.nodeName(), settings.signaling().version());
        WebhookDelivery.Post post = (url, headers, body) -> backend.apply(body);
        Optional<URI> target = settings.webhooks().eventUrl();
        int workers = settings.eventWebhook().workers();
        WebhookDelivery events = new WebhookDelivery(WebhookKind.EVENT, target, post, NO_LOGS, counters, receiver -> {
            try {
                return WebhookQueue.stored(receiver, workers, QueueLimit.DISK, outbox, WebhookLanes.Pauses.STANDARD,
                        clocks);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        WebhookDelivery sessions = new WebhookDelivery(WebhookKind.SESSION, target, post, NO_LOGS, counters,
                receiver -> WebhookQueue.inMemory(receiver, workers, QueueLimit.MEMORY, clocks));
        AuthPort auth = (question, client) -> backend.apply(question.fields()).thenApply(
                answer -> answer.successful() ? AuthAnswer.read(answer.text()).verdict() : new AuthVerdict.Failed());
        SessionPort created = new SessionPort() {
            @Override
            public boolean asks() {
                return true;
            }

            @Override
            public CompletionStage<Optional<SessionTerms>> created(SessionFacts facts) {
                return backend.apply(new SessionBodies(source, random).created(facts))
                        .thenApply(answer -> Optional.of(answer).filter(WebhookAnswer::successful)
                                .map(terms -> SessionAnswer.read(terms.text(), settings.recording().limits()).terms()));
            }
        };
        return new ChannelWebhooks(settings.eventWebhook(), source, events, sessions, clocks, random,
                ChannelWebhooks.STATS_LIMIT).listeners().asking(auth, created);
    }
}
