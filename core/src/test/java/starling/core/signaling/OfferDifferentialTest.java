package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.core.Repetitions;
import starling.core.ice.IceCredentials;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaOptions;
import starling.core.media.MediaOptions.SenderRed;
import starling.core.media.ReceiveTrack;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Answer;
import starling.core.sdp.Negotiation;
import starling.core.sdp.OwnMedia;
import starling.core.sdp.Sdps;
import starling.core.terms.SignalingLimits;

/**
 * Feeds the same events to the old and the new code. Events lie on a grid of 10 ms. Only the old code may wake up without making
 * an offer, as it did after a change that was undone.
 */
class OfferDifferentialTest {
    private static final List<RemoteTrack> TRACKS = IntStream.range(0, 14)
            .mapToObj(i -> Conversation.track(Sdps.connection(i), i % 4 == 0 ? Codec.VP8 : Codec.OPUS)).toList();
    private static final SignalingLimits LIMITS = SignalingLimits.STANDARD;
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void shouldGiveTheSameOffersAndDeadlines() {
        List<String> failures = new ArrayList<>();
        for (int seed = 0; seed < Repetitions.of(200); seed++) {
            Run run = new Run(seed);
            try {
                run.run();
            } catch (AssertionError e) {
                failures.add("seed " + seed + run.log.subList(Math.max(0, run.log.size() - 20), run.log.size())
                        + e.getMessage().lines().findFirst().orElse(""));
            }
        }
        System.out.println(counts + ", differing runs: " + failures.size());
        assertEquals(List.of(), failures.stream().limit(6).toList());
    }

    private final class Run {
        final List<String> log = new ArrayList<>();
        final List<String> answers = new ArrayList<>();
        final Random random;
        final Member member;
        OldRenegotiation old;
        Renegotiation next;
        List<RemoteTrack> peers = List.of();
        List<ReceiveTrack> own = List.of();
        List<ReceiveTrack> paused = List.of();
        long now = -5_000_000_000L;
        int restarts;
        boolean switched;
        boolean follows;
        boolean ended;

        Run(int seed) {
            random = new Random(new SplittableRandom(seed).nextLong());
            member = Conversation.placed(Conversation.CONNECT
                    .replace("sendrecv", any(List.of("sendrecv", "sendonly", "recvonly")))
                    .replace("}",
                            ",\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true,\"sora_client\":\""
                                    + any(List.of("", "Sora JavaScript SDK 2026.1.0",
                                            "WebRTC Native Client Momo 2025.1.0 (a)"))
                                    + "\"}"))
                    .only(Effect.Open.class).member();
            OwnMedia media = new OwnMedia(member.formats(), true, true, 500, true, List.of(),
                    new MediaOptions(true, true, any(List.of(SenderRed.values())), true, Optional.empty()), false,
                    random.nextBoolean(), true);
            old = new OldRenegotiation(new Negotiation(Sdps.transport(), media, member.quirks(), new Random(1)), member,
                    LIMITS);
            next = new Renegotiation(new Negotiation(Sdps.transport(), media, member.quirks(), new Random(1)), member,
                    LIMITS);
        }

        <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        <T> T same(T before, T after) {
            assertEquals(before, after);
            return before;
        }

        void note(String event) {
            log.add(event + "@" + now / 1_000_000);
            counts.merge(event, 1, Integer::sum);
        }

        void run() {
            note("run");
            offered(same(old.firstOffer(now), next.firstOffer(now)));
            if (random.nextBoolean()) {
                want();
            }
            own = take(answers.get(0)).media().receives();
            for (int i = 0; i < 150 && !ended; i++) {
                step();
                counts.merge("steps", 1, Integer::sum);
                compare();
                pass(random.nextInt(80) == 0 ? 31_000 : any(List.of(0, 0, 0, 10, 10, 50, 500, 3_000)));
            }
        }

        void compare() {
            same(old.isCalm(), next.isCalm());
            same(old.offeredIce(), next.offeredIce());
            same(old.offersStandby(), next.offersStandby());
            same(old.standbyCredentials(), next.standbyCredentials());
            same(old.state(), next.state());
            if (old.isDue() == next.isDue()) {
                same(old.nextDeadlineNanos(), next.nextDeadlineNanos());
            } else {
                same(true, old.isDue());
                counts.merge("only old scheduled", 1, Integer::sum);
            }
        }

        void pass(long millis) {
            long end = now + millis * 1_000_000;
            while (!ended && Math.min(old.nextDeadlineNanos(), next.nextDeadlineNanos()) <= end) {
                now = Math.min(old.nextDeadlineNanos(), next.nextDeadlineNanos());
                ended = same(old.isLate(now), next.isLate(now));
                if (ended) {
                    note("timeout");
                } else {
                    same(old.poll(now), next.poll(new Random(restarts), now)).ifPresent(this::offered);
                    compare();
                }
            }
            now = end;
        }

        void offered(String sdp) {
            note("offer");
            int at = sdp.indexOf("ice-ufrag:");
            String answer = random.nextInt(20) == 0 ? Sdps.answerWithout(sdp, Codec.VP8) : Sdps.answer(sdp);
            answers.add(answer.replace("ice-ufrag:clie", sdp.substring(at, sdp.indexOf('\r', at))));
        }

        void want() {
            note("tracks");
            peers = TRACKS.subList(0, any(List.of(0, 1, 2, 3, 14)));
            old.want(peers, now);
            next.want(peers, now);
        }

        void step() {
            boolean red = member.role().receives() || member.quirks().isWebPage();
            switch (random.nextInt(20)) {
                case 0, 1 -> want();
                case 2, 3 -> {
                    List<ReceiveTrack> tracks = own.stream().filter(track -> random.nextBoolean()).toList();
                    if (!tracks.equals(paused)) { // the media loop reports only changes
                        note("pause");
                        paused = tracks;
                        old.pause(tracks, now);
                        next.edit(plan -> plan.withPaused(tracks), now);
                    }
                }
                case 4 -> {
                    note("red");
                    boolean lossy = random.nextBoolean();
                    boolean encrypted = random.nextInt(10) == 0;
                    if (red && encrypted) {
                        old.onEncryptedRed(now);
                    } else if (red) {
                        old.onLossyUplink(lossy, now);
                    }
                    next.edit(plan -> encrypted ? plan.withEncryptedRed() : plan.withLossyUplink(lossy), now);
                }
                case 5 -> {
                    note("restart");
                    if (old.canRestartIce()) {
                        old.restartIce(IceCredentials.random(new Random(++restarts)), now);
                    }
                    next.edit(OfferPlan::withIceRestart, now);
                }
                case 6 -> standby();
                case 7, 8 -> migrate();
                case 9, 10 -> {
                    note("stay");
                    follows = false;
                    Optional<String> doubted = same(old.doubted(), next.doubted());
                    same(old.stay(now), next.stay(now));
                    doubted.map(this::take).ifPresent(answer -> note("doubted"));
                }
                case 11 -> arrive();
                default -> {
                    int age = any(List.of(0, 0, 0, 0, 1, 2));
                    String sdp = answers.get(Math.max(0, answers.size() - 1 - age));
                    note(age == 0 ? "answer" : "stale answer");
                    if (same(old.takes(sdp), next.takes(sdp))) {
                        take(sdp);
                    }
                }
            }
        }

        void standby() {
            if (!switched) {
                return;
            }
            switch (random.nextInt(3)) {
                case 0 -> {
                    note("probe");
                    old.probe(now);
                    next.edit(OfferPlan::withProbe, now);
                }
                case 1 -> {
                    note("standby");
                    same(old.offerStandby(Sdps.transport(), now), next.offerStandby(Sdps.transport(), now));
                }
                default -> {
                    old.withdrawStandby();
                    next.withdrawStandby();
                }
            }
        }

        void migrate() {
            if (!switched) {
                note("switch");
                switched = true;
                old.moved(now);
                next.onDataChannelsOpened(now);
            } else if (old.isCalm() && old.canRestartIce()) {
                note("migration");
                LocalTransport there = Sdps.transport().named(IceCredentials.random(random));
                old.leadTo(there, now);
                next.edit(plan -> plan.withTarget(Optional.of(there)), now);
            }
        }

        void arrive() {
            if (!follows && !(switched && random.nextInt(4) == 0)) {
                return;
            }
            note(follows ? "arrival" : "takeover");
            LocalTransport there = Sdps.transport().named(old.standbyCredentials().orElseThrow());
            old = new OldRenegotiation(new Negotiation(there, old.state(), member.quirks()), member, LIMITS);
            next = new Renegotiation(new Negotiation(there, next.state(), member.quirks()), member, LIMITS);
            old.resume(peers, now);
            next.resume(peers, now);
            if (!follows) {
                old.takeOver(now);
                next.takeOver(now);
            }
            follows = false;
            paused = List.of();
        }

        Answer take(String sdp) {
            Renegotiation.Accepted accepted = next.answer(sdp, now).orElseThrow();
            Answer answer = same(old.answer(sdp, now).orElseThrow(), accepted.answer());
            follows |= same(old.restart(answer.transport()), accepted.restart()).orElse(null) instanceof Effect.Follows;
            return answer;
        }
    }
}
