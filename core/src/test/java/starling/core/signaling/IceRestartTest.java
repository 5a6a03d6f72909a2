package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.sdp.Sdps;

/** A client that keeps to a dead path is offered a new beginning of ICE. */
class IceRestartTest {
    private static String ufrag(Conversation client) {
        return client.last().get("sdp").textValue().lines().filter(line -> line.startsWith("a=ice-ufrag:")).findFirst()
                .orElseThrow().substring("a=ice-ufrag:".length());
    }

    private static Conversation stuck(Conversation client) {
        client.plans(OfferPlan::withIceRestart);
        return client.waits(20);
    }

    @Test
    void shouldAnnounceNewCredentialsWithTheOfferAndTheAnswer() {
        Conversation client = stuck(Conversation.connected());

        assertEquals(List.of("re-offer"), client.sentTypes());
        String next = ufrag(client);
        assertNotEquals(Sdps.transport().iceUfrag(), next);
        assertEquals(List.of(), client.all(Effect.Restart.class));
        assertEquals(next, ((Effect.OfferRestart) client.effects.get(0)).own().ufrag(), "before the offer");

        client.says(Conversation.message("re-answer",
                Sdps.answer(client.last().get("sdp").textValue()).replace("a=ice-ufrag:clie", "a=ice-ufrag:anew")));

        Effect.Restart restart = client.only(Effect.Restart.class);
        assertEquals(next, restart.own().ufrag());
        assertEquals("anew", restart.client().ufrag());
    }

    @Test
    void shouldKeepThemInLaterOffers() {
        Conversation client = stuck(Conversation.connected()).answers();
        String next = ufrag(client);
        client.effects.clear();

        client.sees(Conversation.track(Sdps.ALICE, Codec.VP8)).waits(20);

        assertEquals(next, ufrag(client));
        client.answers();
        assertEquals(List.of(), client.all(Effect.Restart.class), "begun once");
    }

    @Test
    void shouldWaitForTheAnswerToAnOfferThatIsOut() {
        Conversation client = Conversation.connected().sees(Conversation.track(Sdps.ALICE, Codec.VP8)).waits(20);
        String before = ufrag(client);

        stuck(client);
        assertEquals(List.of("re-offer"), client.sentTypes());
        client.answers();
        assertEquals(List.of(), client.all(Effect.Restart.class));
        client.waits(20);

        assertNotEquals(before, ufrag(client));
        client.answers();
        assertEquals(ufrag(client), client.only(Effect.Restart.class).own().ufrag());
    }

    /** Its path may have recovered. Only a client that misses a track has to answer. */
    @ParameterizedTest
    @CsvSource({"sendonly, true, 0", "sendrecv, false, 0", "sendrecv, true, 1"})
    void shouldKeepAClientThatNeverAnswersARestart(String role, boolean senderJoins, int ends) {
        Conversation client = Conversation.answered(Conversation.CONNECT.replace("sendrecv", role));
        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        stuck(client);
        assertEquals("re-offer", client.last().get("type").textValue());

        if (senderJoins) {
            client.sees(Conversation.track(Sdps.ALICE, Codec.VP8));
        }
        for (int i = 0; i < 8; i++) {
            client.waits(5_000).says("{\"type\":\"pong\"}");
        }

        assertEquals(ends, client.all(Effect.Close.class).size(), client.all(Effect.Close.class).toString());
    }
}
