package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import starling.api.log.ClientLines;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.ChannelCounts;
import starling.core.settings.IpLiteral;
import starling.core.settings.WebhookTlsSettings;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;

/** An application that takes its time, and a stranger who has it asked again and again. */
class AuthQuestionsTest {
    private static final int PLACES = 8;
    private static final InetAddress STRANGER = IpLiteral.parse("192.0.2.1").orElseThrow();
    private static final InetAddress GUEST = IpLiteral.parse("192.0.2.2").orElseThrow();

    private final SplittableRandom random = new SplittableRandom(1);

    private CompletableFuture<AuthVerdict> ask(AuthWebhook webhook, InetAddress client) {
        ConnectionId id = ConnectionId.random(random, 1);
        return webhook.authorize(new AuthQuestion(id, new ChannelId("room"), JsonNodeFactory.instance.objectNode(),
                ChannelCounts.NONE), client).toCompletableFuture();
    }

    @Test
    void shouldAskAboutAGuestWhileAStrangersQuestionsWait() throws Exception {
        CountDownLatch go = new CountDownLatch(1);
        try (WebhookReceiver receiver = new WebhookReceiver();
                WebhookClient client = new WebhookClient(
                        WebhookClientTest.settings(Duration.ofSeconds(20), WebhookTlsSettings.SYSTEM),
                        PLACES)) {
            receiver.answering = exchange -> {
                try {
                    go.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                WebhookReceiver.answer(exchange, 200, "{\"allowed\":true}");
            };
            AuthWebhook webhook = new AuthWebhook(Optional.of(receiver.url()), client,
                    new WebhookSource("", "", ""), InstantSource.system(),
                    new AuthLog(line -> true, line -> true, Optional.empty(), InstantSource.system()),
                    new ClientLines("lines", 1, System::nanoTime, new Random(1)), false);
            List<CompletableFuture<AuthVerdict>> strangers = new ArrayList<>();
            for (int i = 0; i < 2 * PLACES; i++) {
                strangers.add(ask(webhook, STRANGER));
            }

            CompletableFuture<AuthVerdict> guest = ask(webhook, GUEST);
            CompletableFuture<WebhookAnswer> event = client.post(receiver.url(), Map.of(),
                    JsonNodeFactory.instance.objectNode());
            // Whoever gives way to the guest is told so on another thread.
            assertInstanceOf(AuthVerdict.Failed.class,
                    strangers.get(PLACES - PLACES / 4 - 1).get(20, TimeUnit.SECONDS));
            go.countDown();

            assertInstanceOf(AuthVerdict.Allowed.class, guest.get(20, TimeUnit.SECONDS));
            assertTrue(event.get(20, TimeUnit.SECONDS).successful());
            int allowed = 0;
            for (CompletableFuture<AuthVerdict> stranger : strangers) {
                allowed += stranger.get(20, TimeUnit.SECONDS) instanceof AuthVerdict.Allowed ? 1 : 0;
            }
            assertEquals(PLACES - PLACES / 4 - 1, allowed);
        }
    }
}
