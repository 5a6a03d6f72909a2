package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.ReceiveTrack;
import starling.core.media.Sparing;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Sdps;

/** A client is told by offers to send nothing of what nobody takes, and to go on. */
class PauseTest {
    private final Conversation client = Conversation.answered(Conversation.CONNECT);
    /** Sound and picture. */
    private final List<ReceiveTrack> own = received();

    private List<ReceiveTrack> received() {
        List<Effect.Negotiate> all = client.all(Effect.Negotiate.class);
        return all.get(all.size() - 1).media().receives();
    }

    private void untaken(List<ReceiveTrack> tracks) {
        client.plans(plan -> plan.withPaused(tracks));
        client.waits(20);
    }

    /** Of its own sections in the last offer. */
    static String directions(Conversation client) {
        return String.join(" ", client.last().get("sdp").textValue().lines()
                .filter(line -> line.equals("a=recvonly") || line.equals("a=inactive")).limit(2).toList());
    }

    @ParameterizedTest
    @CsvSource({"Sora JavaScript SDK 2026.1.0, PAUSE", "Sora C SDK 2024.1.0, THROTTLE", "'', THROTTLE"})
    void shouldPauseOnlyBrowsers(String name, Sparing sparing) {
        String connect = Conversation.CONNECT.replace("}", ",\"sora_client\":\"" + name + "\"}");

        assertEquals(sparing, Conversation.answered(connect).session.sparing());
    }

    @Test
    void shouldMakeASectionInactiveAndKeepItsTrack() {
        untaken(own.subList(1, 2));
        assertEquals("a=recvonly a=inactive", directions(client));
        client.answers();
        assertEquals(own, received(), "or nobody could take it again");

        untaken(List.of());
        assertEquals("a=recvonly a=recvonly", directions(client));
        client.answers();
        assertEquals(own, received());
    }

    @Test
    void shouldGoOnWithTheNextOfferIfItIsTakenBeforeThePauseIsAnswered() {
        untaken(own);
        untaken(List.of());
        assertEquals("a=inactive a=inactive", directions(client), "one offer at a time");

        client.answers().waits(20);

        assertEquals("a=recvonly a=recvonly", directions(client));
    }

    @Test
    void shouldKeepTheTracksIfAPauseIsAnsweredTwice() {
        untaken(own);
        String answer = Conversation.message("re-answer", Sdps.answer(client.last().get("sdp").textValue()));
        client.says(answer);
        untaken(List.of());

        client.says(answer);

        assertEquals(own, received());
    }

    /** Its offer for a new path need not be answered otherwise. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCloseASenderWhoseMissingAnswerKeepsATakerWaiting(boolean takenFirst) {
        Conversation sender = sender();
        sender.plans(plan -> plan.withPaused(own));
        sender.waits(20).answers();

        sender.plans(OfferPlan::withIceRestart);
        sender.waits(takenFirst ? 0 : 20).plans(plan -> plan.withPaused(List.of()));

        assertEquals(CloseReason.SIGNALING_TIMEOUT, leavesUnanswered(sender).only(Effect.Close.class).cause());
    }

    @Test
    void shouldNotCloseASenderWhoWasNeverToldToPause() {
        Conversation sender = sender();
        sender.plans(OfferPlan::withIceRestart);
        sender.waits(20).plans(plan -> plan.withPaused(own));

        sender.plans(plan -> plan.withPaused(List.of()));

        assertEquals(List.of(), leavesUnanswered(sender).all(Effect.Close.class));
    }

    private static Conversation sender() {
        Conversation sender = Conversation.answered(Conversation.CONNECT.replace("sendrecv", "sendonly"));
        sender.note(sender.session.onMediaConnected(TransportKind.TURN_UDP, sender.now));
        return sender;
    }

    private static Conversation leavesUnanswered(Conversation sender) {
        for (int second = 0; second < 35; second++) {
            sender.says("{\"type\":\"pong\"}").waits(1_000);
        }
        return sender;
    }

    @Test
    void shouldNotLetATakerWaitForTheRestAfterALargeOffer() {
        untaken(own);
        client.answers().sees(IntStream.range(100, 200)
                .mapToObj(i -> Conversation.track(Sdps.connection(i), Codec.OPUS)).toArray(RemoteTrack[]::new));
        client.waits(20).answers();

        untaken(List.of());

        assertEquals("a=recvonly a=recvonly", directions(client));
    }
}
