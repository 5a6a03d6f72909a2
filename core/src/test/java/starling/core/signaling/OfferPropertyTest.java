package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import starling.core.Repetitions;
import starling.core.ice.IceCredentials;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.ReceiveTrack;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Sdps;

/** Random reasons to offer meet late, duplicate and missing answers. Every offer is valid, and the client ends up with the desired plan. */
@NullMarked
class OfferPropertyTest {
    private static final List<RemoteTrack> TRACKS = List.of(Conversation.track(Sdps.ALICE, Codec.OPUS),
            Conversation.track(Sdps.ALICE, Codec.VP8), Conversation.track(Sdps.BOB, Codec.OPUS),
            Conversation.track(Sdps.BOB, Codec.H264), Conversation.track(Sdps.CAROL, Codec.VP9));

    private final OfferRules rules = new OfferRules();
    private Conversation client = RelocationTest.switchedAs("Sora JavaScript SDK 2026.1.0");
    private final Member member = client.only(Effect.Open.class).member();
    private final List<ReceiveTrack> own = client.only(Effect.Negotiate.class).media().receives();
    private String offer = client.last().get("sdp").textValue();
    private String lastAnswer = Sdps.answer(offer);
    private String acceptedAnswer = lastAnswer;
    private String serverUfrag = OfferRules.ufrag(offer);
    private List<RemoteTrack> wanted = List.of();
    private List<ReceiveTrack> paused = List.of();
    private List<SendTrack> received = List.of();
    private boolean lossy;
    private boolean open;
    private boolean mayRepeat;
    private boolean firefox;
    /** Of the client's {@code o=} line, which grows with each answer. */
    private int version;
    /** The client's answer to an offer that the server has already closed. It precedes the answer to the next one. */
    private Optional<String> surplus = Optional.empty();

    static IntStream seeds() {
        return IntStream.range(0, Math.max(30, Repetitions.of(100)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldMakeValidOffersUntilThePlanIsAgreedOrTheClientTimesOut(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        firefox = seed % 2 == 1;
        rules.check(offer);
        client.effects.clear();
        for (int step = 0; step < 80; step++) {
            act(random);
            pass(random.nextInt(10) == 0 ? random.nextInt(4_000) : random.nextInt(12));
            if (step % 20 == 19) {
                assertConverges();
            }
        }
        assertTimesOutWithoutAnswers(random);
    }

    private void act(SplittableRandom random) {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> {
                wanted = TRACKS.stream().filter(track -> random.nextBoolean()).toList();
                client.sees(wanted.toArray(RemoteTrack[]::new));
            }
            case 3 -> {
                paused = own.stream().filter(track -> random.nextBoolean()).toList();
                client.plans(plan -> plan.withPaused(paused));
            }
            case 4 -> {
                lossy = !lossy;
                client.plans(plan -> plan.withLossyUplink(lossy));
            }
            case 5 -> client.plans(random.nextBoolean() ? OfferPlan::withIceRestart : OfferPlan::withProbe);
            case 6 -> client.session.leadTo(Sdps.transport().named(IceCredentials.random(random)), client.now);
            case 7 -> client.note(client.session.stay(client.now));
            case 8 -> useStandby(random);
            case 9, 10 -> duplicate();
            default -> answer();
        }
    }

    private void useStandby(SplittableRandom random) {
        if (firefox || !client.session.mobility().allowsStandby()
                || client.session.offers().standbyCredentials().isEmpty()) {
            return;
        }
        LocalTransport standby = Sdps.transport().named(client.session.offers().standbyCredentials().orElseThrow());
        int generation = client.session.offers().offerStandby(standby, client.now);
        if (random.nextBoolean()) {
            client = new Conversation(SignalingSession.resume(RelocationTest.settings(true), member,
                    client.session.state(client.now), standby, generation, random, client.now), client.now);
            client.session.offers().takeOver(Set.of(), client.now);
            paused = List.of();
            lossy = false;
            open = false;
            surplus = surplus.or(() -> Optional.of(nextAnswer()));
            pass(0);
            mayRepeat = true;
        }
    }

    private void answer() {
        if (surplus.isPresent()) {
            duplicate();
            pass(0);
        }
        if (open) {
            says(nextAnswer());
            assertEquals(1, client.all(Effect.Negotiate.class).size(), "the true answer was ignored");
        }
    }

    /** Sends an answer to an earlier offer. If the server takes it for the open one, the true answer becomes the next duplicate. */
    private void duplicate() {
        says(surplus.orElse(acceptedAnswer));
        assertTrue(open || client.effects.isEmpty(), "a duplicate had an effect");
        surplus = client.all(Effect.Negotiate.class).isEmpty() ? Optional.empty() : Optional.of(nextAnswer());
    }

    private void says(String answer) {
        lastAnswer = answer;
        client.says(Conversation.message("re-answer", answer));
    }

    /** The client changes its credentials whenever the server does. */
    private String nextAnswer() {
        String origin = (firefox ? "o=mozilla 1 " : "o=- 1 ") + (3 + version++);
        String ufrag = OfferRules.ufrag(offer).replace(Sdps.transport().iceUfrag(), "clie");
        return Sdps.answer(offer).replace("o=- 1 2", origin).replace("ice-ufrag:clie", "ice-ufrag:" + ufrag);
    }

    private void pass(long millis) {
        for (Effect effect : client.waits(millis).effects) {
            assertFalse(effect instanceof Effect.Close, effect::toString);
            if (effect instanceof Effect.OfferRestart restart) {
                serverUfrag = restart.own().ufrag();
            } else if (effect instanceof Effect.Negotiate agreed) {
                assertEquals(OfferRules.ufrag(nextAnswer()), OfferRules.ufrag(lastAnswer), "stale ICE credentials");
                acceptedAnswer = lastAnswer;
                rules.onAnswer(nextAnswer());
                received = agreed.media().sends();
                open = false;
                mayRepeat = false;
            } else if (effect instanceof Effect.Send send && Conversation.type(send).equals("re-offer")) {
                onOffer(Json.readObject(send.json()).orElseThrow().get("sdp").textValue());
            }
        }
        client.effects.clear();
    }

    private void onOffer(String sdp) {
        rules.check(sdp);
        assertEquals(serverUfrag, OfferRules.ufrag(sdp), "the media loop must know the credentials first");
        assertTrue(!open || (mayRepeat && Sdps.outline(sdp).equals(Sdps.outline(offer))), "two open offers");
        surplus = open ? surplus.or(() -> Optional.of(nextAnswer())) : surplus;
        offer = sdp;
        open = true;
        mayRepeat = false;
    }

    private void assertConverges() {
        client.note(client.session.stay(client.now));
        pass(0);
        for (int round = 0; round < 2; round++) {
            answer();
            pass(1_000);
        }
        assertFalse(open, "offers do not end");
        assertEquals(Mobility.READY, client.session.mobility());
        assertEquals(lossy, OfferRules.value(offer, "m=audio").endsWith("63 109"), "RED");
        for (ReceiveTrack track : own) {
            assertEquals(paused.contains(track), offer.contains("a=mid:" + track.mid() + "\r\na=inactive"), "pause");
        }
        List<TrackKey> expected = wanted.stream().map(RemoteTrack::source).toList();
        List<TrackKey> actual = received.stream().map(SendTrack::source).toList();
        assertTrue(expected.containsAll(actual), "a track was not removed");
        assertTrue(actual.containsAll(expected), "a track is missing");
    }

    private void assertTimesOutWithoutAnswers(SplittableRandom random) {
        client.plans(OfferPlan::withIceRestart);
        pass(60_000);
        if (random.nextBoolean()) {
            client.plans(OfferPlan::withProbe);
        } else {
            client.sees(Conversation.track(Sdps.CAROL, Codec.OPUS));
        }
        pass(29_999);
        assertEquals(CloseReason.SIGNALING_TIMEOUT, client.waits(1).only(Effect.Close.class).cause());
    }
}
