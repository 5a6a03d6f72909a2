package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.core.signaling.Conversation.message;
import static starling.core.signaling.Conversation.track;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Sdps;

/** True answers that resemble duplicates still count. {@link OfferPropertyTest} covers the duplicates. */
@NullMarked
class DuplicateAnswerTest {
    private static final RemoteTrack ALICE = track(Sdps.ALICE, Codec.VP8);
    private static final RemoteTrack BOB = track(Sdps.BOB, Codec.VP8);

    private static String answer(Conversation client) {
        return Sdps.answer(client.last().get("sdp").textValue());
    }

    /** How many answers the server reads on this one. */
    private static int read(Conversation client, String sdp) {
        client.effects.clear();
        return client.says(message("re-answer", sdp)).all(Effect.Negotiate.class).size();
    }

    /** It has answered a repeated offer once, and has the next offer, for Bob. */
    private static Conversation afterRepeatedOffer() {
        Conversation client = RelocationTest.switched("").sees(ALICE).waits(20);
        client.session.offers().onDataChannelsOpened(client.now);
        return client.waits(4_000).answers().sees(ALICE, BOB).waits(2_000);
    }

    @Test
    void shouldReadARefusalAtOnce() {
        Conversation client = afterRepeatedOffer();

        assertEquals(1, read(client, Sdps.answerWithout(client.last().get("sdp").textValue(), Codec.VP8)));
    }

    @Test
    void shouldReadAnInactiveNewSectionAtOnce() {
        Conversation client = afterRepeatedOffer();

        assertEquals(1, read(client, answer(client).replace("a=recvonly", "a=inactive")));
    }

    @Test
    void shouldRejectAMalformedAnswerAtOnce() {
        Conversation client = afterRepeatedOffer();

        read(client, "no SDP");

        assertEquals("4490 INVALID-JSON sdp", client.end());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sora C SDK 2026.1.0", "an application's own"})
    void shouldReadUnchangedCredentialsAtOnceIfTheClientMayKeepThem(String soraClient) {
        Conversation client = RelocationTest.switchedAs(soraClient).plans(OfferPlan::withIceRestart).waits(20);

        assertEquals(1, read(client, answer(client)));
    }

    @Test
    void shouldDelayAClientThatAlwaysSendsTheSameAnswerOnlyOnce() {
        Conversation client = RelocationTest.switched("");
        String same = answer(client);

        assertEquals(0, read(client.sees(ALICE).waits(20), same));
        client.waits(30_000);

        assertEquals(List.of(), client.all(Effect.Close.class));
        assertEquals(List.of(), client.only(Effect.Negotiate.class).media().sends());
        assertEquals(1, read(client.sees(ALICE, BOB).waits(20), same));
    }

    /** An unknown client may keep its credentials, so the duplicate is read at once. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeNewCredentialsAfterADuplicateHasAnsweredARestart(boolean newerOffer) {
        Conversation client = RelocationTest.switchedAs("an application's own").sees(ALICE).waits(20);
        String duplicate = answer(client);
        read(client, duplicate);
        client.plans(OfferPlan::withIceRestart).waits(2_000);
        String renewed = answer(client).replace("ice-ufrag:clie", "ice-ufrag:anew");
        assertEquals(1, read(client, duplicate));
        if (newerOffer) {
            String next = answer(client.sees(ALICE, BOB).waits(2_000));
            assertEquals(0, read(client, renewed), "it would refuse Bob's tracks");
            renewed = next.replace("ice-ufrag:clie", "ice-ufrag:anew");
        }

        assertEquals(1, read(client, renewed));

        assertEquals("anew", client.only(Effect.Restart.class).client().ufrag());
    }
}
