package starling.core.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.health.Call.ANNA;
import static starling.core.health.Call.BEN;
import static starling.core.health.Call.CEM;
import static starling.core.health.Call.picture;
import static starling.core.health.Call.sound;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.core.allocation.PictureReason;
import starling.core.health.Call.Second;
import starling.core.media.MediaKind;

class DiagnosisTest {
    private static final Call.Change NOTHING = usual -> new Second(usual.state(), 0, 0, 0);
    private final Call call = new Call();

    private static Call.Change losing(int percent) {
        return usual -> new Second(usual.state(), percent, usual.kbps() * (100 - percent) / 100, usual.rate() / 2);
    }

    private static Call.Change also(int state) {
        return usual -> new Second(usual.state() | state, usual.lostPercent(), usual.kbps(), usual.rate());
    }

    private static ClientWords sending(String limit) {
        return new ClientWords(Map.of(), Map.of(MediaKind.VIDEO, new ClientWords.Sent(30, limit)));
    }

    @Test
    void shouldSayThatNothingIsWrong() {
        assertEquals(List.of(), call.judge());
    }

    @Test
    void shouldTellALossyUplinkFromThoseWhoSeeIt() {
        call.track(ANNA, picture(ANNA), losing(48)).track(ANNA, sound(ANNA), losing(50));

        Diagnosis first = call.judge().get(0);

        assertEquals("uplink_loss Anna", call.first());
        assertEquals("Anna's line has lost 50 % of what is sent from there since 14:03:30Z."
                + " Ben and Cem see the picture stand still, and it is not their line.", first.text());
        assertEquals(Instant.parse("2026-12-22T14:03:30Z"), first.since());
        assertEquals(1, call.judge().size(), "the others are not accused: " + call.judge());
    }

    @Test
    void shouldSayHowLostAudioIsRepaired() {
        call.track(ANNA, sound(ANNA), usual -> new Second(SentState.ofRecovered(85), 10, usual.kbps(), usual.rate()));
        call.line(BEN, usual -> new Second(usual.state() | LineState.ofRedDepth(3), 10, usual.kbps(), usual.rate()));

        assertEquals(
                List.of("The node recovers about 85 % of the lost audio.",
                        "To repair the audio, the node sends each packet 4 times (RED)."),
                call.judge().stream().map(found -> found.text().replaceFirst(".*\\. ", "")).toList());
    }

    /** A call without pictures is one, too. */
    @Test
    void shouldSpeakOfSoundIfThatAloneIsLost() {
        call.track(ANNA, sound(ANNA), losing(20));
        assertEquals("Anna's line has lost 20 % of what is sent from there since 14:03:30Z."
                + " Ben and Cem hear gaps, and it is not their line.", call.judge().get(0).text());
    }

    @Test
    void shouldFindALossyDownlink() {
        call.line(BEN, usual -> new Second(usual.state(), 12, 400, 80));
        assertEquals("downlink_loss Ben", call.first());
        assertTrue(call.judge().get(0).text().startsWith("12 % of what is sent to Ben has been lost"));
    }

    @Test
    void shouldFindAThinLineToSomebody() {
        call.line(BEN, usual -> new Second(usual.state() | LineState.THIN, 0, 180, 300));
        assertEquals("downlink_thin Ben", call.first());
    }

    @Test
    void shouldFindAThinLineFromSomebody() {
        call.track(ANNA, picture(ANNA), usual -> new Second(0, 0, 130, 12)).says(ANNA, sending("bandwidth"));
        assertEquals("uplink_thin Anna", call.first());
    }

    @Test
    void shouldNotTakeAPictureForWhichThereIsNoRoomForACameraThatEnded() {
        call.track(ANNA, picture(ANNA), usual -> new Second(0, 0, 0, 0));
        assertEquals("camera_ended Anna", call.first());

        call.line(ANNA, usual -> new Second(usual.state(), 0, 2_000, 600));

        assertEquals("Anna's line has no room for a picture since 14:03:30Z. Ben and Cem see the last one.",
                call.judge().get(0).text());
    }

    /** The node has told the sender to send less, for a receiver's sake. */
    @Test
    void shouldNotTakeALimitOfOursForAThinLine() {
        call.track(ANNA, picture(ANNA), usual -> new Second(SentState.LIMITED, 0, 130, 12))
                .says(ANNA, sending("bandwidth"));
        assertEquals("nothing", call.first());
    }

    @Test
    void shouldNotTakeAPauseOfOursForAFault() {
        Call.Change paused = usual -> new Second(SentState.PAUSED | SentState.UNWATCHED, 0, 0, 0);
        call.track(ANNA, sound(ANNA), paused).track(ANNA, picture(ANNA), paused);
        assertEquals("nothing", call.first());

        Call.Change halved = usual -> new Second(SentState.PAUSED, 0, usual.kbps() / 2, usual.rate() / 2);
        call.track(ANNA, sound(ANNA), halved).track(ANNA, picture(ANNA), halved);
        assertEquals("nothing", call.first(), "as it begins");
    }

    @Test
    void shouldNotDateAFaultFromAPauseBeforeIt() {
        int[] seconds = {0};
        call.from(10).track(ANNA, sound(ANNA), usual -> new Second(seconds[0]++ < 10 ? SentState.PAUSED : 0, 0, 0, 0));

        Finding ended = call.findings(ANNA).get(0);

        assertEquals(Trouble.MICROPHONE_ENDED, ended.trouble());
        assertEquals(Instant.parse("2026-12-22T14:03:30Z"), ended.since());
    }

    @Test
    void shouldKnowAfterAPauseThatACameraNeverSent() {
        int[] seconds = {0};
        call.from(0).track(ANNA, picture(ANNA), usual -> new Second(seconds[0]++ < 20 ? SentState.PAUSED : 0, 0, 0, 0));

        assertEquals(Map.of(ConnectionJudge.NEVER_SENT, 1), call.findings(ANNA).get(0).figures());
    }

    /** Before a line is full its packets wait. */
    @Test
    void shouldTellAThinLineFromALossyOne() {
        call.track(ANNA, picture(ANNA), losing(40)).line(ANNA, usual -> new Second(usual.state(), 0, 2_000, 400));
        assertEquals("uplink_thin Anna", call.first());
        call.track(ANNA, picture(ANNA), usual -> usual)
                .line(ANNA, usual -> new Second(usual.state() | LineState.THIN, 40, 150, 400));
        assertEquals("downlink_thin Anna", call.first());
        call.line(ANNA, usual -> new Second(usual.state() | LineState.THIN, 40, 150, 30));
        assertEquals("downlink_loss Anna", call.first());
    }

    /** It is asked for statistics, and does not get round to answering. */
    @Test
    void shouldFindAMachineThatHardlyWorks() {
        call.track(ANNA, picture(ANNA), usual -> new Second(0, 0, 300, 3))
                .track(ANNA, sound(ANNA), usual -> new Second(0, 0, 8, 80))
                .line(ANNA, usual -> new Second(usual.state(), 0, 2_000, 400));
        assertEquals("client_overloaded Anna", call.first());
    }

    /** What has just been stopped has not got lost. */
    @Test
    void shouldWaitBeforeItMissesSomething() {
        call.says(BEN, new ClientWords(Map.of(picture(ANNA), new ClientWords.Received(0, 900)), Map.of()));
        assertEquals("nothing", call.first());
    }

    @Test
    void shouldBlameTheNetworkBetweenNodes() {
        List<Participant> apart = List.of(new Participant(ANNA, "Anna", "node-01", true, List.of()),
                new Participant(BEN, "Ben", "node-02", true, List.of()));
        RelayLoss loss = new RelayLoss("node-01", Call.NOW, 50);

        Diagnosis found = ChannelJudge.judge(apart, 0, Map.of("node-02", List.of(loss))).get(0);

        assertEquals("relay_loss node-01 [Ben]", found.trouble().text() + " " + found.node() + " "
                + found.affected().stream().map(Participant::called).toList());
        assertEquals(List.of(), ChannelJudge.judge(apart.subList(1, 2), 0, Map.of("node-02", List.of(loss))),
                "nobody there gets anything from there");
    }

    @Test
    void shouldFindAMachineThatIsTooBusy() {
        call.track(ANNA, picture(ANNA), losing(10)).says(ANNA, sending("cpu"));
        assertEquals("client_overloaded Anna", call.first());
        assertEquals(1, call.judge().size(), "and say it once");
    }

    @Test
    void shouldFindABrowserThatIsSilent() {
        call.line(ANNA, usual -> new Second(0, 0, 0, 0)).track(ANNA, picture(ANNA), NOTHING)
                .track(ANNA, sound(ANNA), NOTHING).track(BEN, picture(ANNA), NOTHING);
        assertEquals("client_silent Anna", call.first());
        assertEquals(1, call.judge().size(), "neither camera nor microphone are to blame");
    }

    /** Who waits for others, or only sends messages, is heard by ICE's checks alone: one every few seconds. */
    @Test
    void shouldNotTakeAQuietClientForASilentOne() {
        int[] second = {0};
        call.from(0).line(BEN, usual -> new Second(second[0]++ % 3 == 0 ? LineState.HEARD : 0, 0, 0, 20));
        assertEquals("nothing", call.first());
    }

    @Test
    void shouldFindWhatHasEndedOrIsMuted() {
        call.track(ANNA, picture(ANNA), NOTHING).track(BEN, sound(BEN), NOTHING)
                .track(CEM, sound(CEM), usual -> new Second(0, 0, 20, 0));
        assertEquals(List.of("camera_ended", "microphone_ended", "microphone_muted"),
                call.judge().stream().map(diagnosis -> diagnosis.trouble().text()).toList());
    }

    @Test
    void shouldNotMissAPictureThatNobodyWatches() {
        call.track(ANNA, picture(ANNA), usual -> new Second(SentState.UNWATCHED, 0, 0, 0));
        assertEquals("nothing", call.first());
    }

    @Test
    void shouldFindSoundThatIsLostOnItsWay() {
        call.track(ANNA, sound(ANNA), NOTHING).says(ANNA,
                new ClientWords(Map.of(), Map.of(MediaKind.AUDIO, new ClientWords.Sent(50, ""))));
        assertEquals("one_way Anna", call.first());
        call.track(ANNA, sound(ANNA), usual -> usual)
                .says(BEN, new ClientWords(Map.of(sound(ANNA), new ClientWords.Received(0, 4_000)), Map.of()));
        assertEquals("one_way Ben", call.first());
        assertEquals(List.of(ANNA), call.judge().get(0).affected().stream().map(Participant::connection).toList());
    }

    @Test
    void shouldFindWhoMakesNoKeyFrame() {
        call.track(ANNA, picture(ANNA), also(SentState.NO_KEY_FRAME)).track(BEN, picture(ANNA),
                usual -> new Second(ReceivedState.of(PictureReason.WAITING_FOR_KEY_FRAME, -1), 0, 0, 0));
        assertEquals("no_key_frame Anna", call.first());
        assertEquals(1, call.judge().size());
    }

    @Test
    void shouldAdviseToTurnBFramesOff() {
        call.track(ANNA, picture(ANNA), also(SentState.B_FRAMES));
        assertEquals("b_frames Anna", call.first());
        assertTrue(call.judge().get(0).text().contains("turn B-frames off"));
    }

    @Test
    void shouldFindTcp() {
        call.line(CEM, also(LineState.TCP));
        assertEquals("udp_blocked Cem", call.first());
        assertTrue(call.judge().get(0).text().startsWith("Cem's media has gone over TCP since "));
    }

    @Test
    void shouldBlameTheNodeForWhatItDoesLate() {
        for (var one : List.of(ANNA, BEN, CEM)) {
            call.line(one, usual -> new Second(usual.state() | LineState.NODE_LATE, 8, 100, 400));
            call.track(one, picture(one), losing(20));
        }
        assertEquals("node_overloaded node-01@192.0.2.1", call.first());
        assertEquals(1, call.judge().size(), "and nobody's line");
    }

    @Test
    void shouldReportBlockedTracksOnAnOverloadedNode() {
        for (var one : List.of(ANNA, BEN, CEM)) {
            call.line(one, also(LineState.NODE_LATE));
        }
        call.withheld(BEN, picture(ANNA), Withheld.FILTER).withheld(CEM, picture(ANNA), Withheld.CODEC);

        assertEquals(List.of(Trouble.NODE_OVERLOADED, Trouble.CODEC_REFUSED, Trouble.HELD_BACK),
                call.judge().stream().map(Diagnosis::trouble).toList());
    }

    @Test
    void shouldSayWhatIsHeldBackAndWhy() {
        call.withheld(BEN, picture(ANNA), Withheld.PAUSE).withheld(CEM, picture(ANNA), Withheld.CODEC);
        assertEquals(List.of("Cem's browser cannot play what Anna sends: it has refused the codec.",
                "Ben gets no picture of Anna: PauseRtpStream holds it back."),
                call.judge().stream().map(Diagnosis::text).toList());
    }

    @Test
    void shouldTellAChoiceFromAFilterAndCountItAsNoTrouble() {
        call.withheld(BEN, picture(ANNA), Withheld.CHOICE).withheld(CEM, picture(ANNA), Withheld.FILTER);

        assertEquals(List.of("false Cem gets no picture of Anna: a forwarding filter holds it back.",
                "true Ben gets no picture of Anna: it was not chosen."), said());
    }

    @Test
    void shouldSayWhoHasLeftOutWhat() {
        call.withheld(BEN, picture(ANNA), Withheld.CHOICE).withheld(CEM, sound(ANNA), Withheld.CHOICE)
                .withheld(ANNA, sound(BEN), Withheld.MODERATION);

        assertEquals(List.of(
                "true Anna gets no sound of Ben: the sender is muted for everybody, or has no right to send it.",
                "true Ben gets no picture of Anna: it was not chosen.",
                "true Cem gets no sound of Anna: it was not chosen."),
                said().stream().sorted().toList());
    }

    @Test
    void shouldNotCallAPictureFrozenThatWasNotChosen() {
        call.track(ANNA, picture(ANNA), losing(48)).withheld(BEN, picture(ANNA), Withheld.CHOICE).withheld(CEM,
                sound(ANNA), Withheld.CHOICE);

        assertTrue(said().get(0).endsWith("Z. Cem sees the picture stand still, and it is not their line."),
                said().get(0));
    }

    private List<String> said() {
        return call.judge().stream().map(each -> each.isUsual() + " " + each.text()).toList();
    }

    @Test
    void shouldTellWhoHasNotFoundTheNode() {
        Witness late = new Witness(ANNA, Optional.empty(), Optional.empty(), Map.of(), 9);
        assertEquals(List.of(Trouble.NOT_REACHED),
                ConnectionJudge.judge(late, Call.NOW).stream().map(Finding::trouble).toList());
    }

    @Test
    void shouldKnowLaterWhatWasWrongBefore() {
        call.from(5).track(ANNA, picture(ANNA), NOTHING);
        FlowHistory<starling.core.media.TrackKey> flows = call.flows(ANNA);

        assertEquals(List.of(), ConnectionJudge.judge(Witness.of(ANNA, flows.before(26), 0), Call.NOW));
        Finding found = Review.of(ANNA, flows, 60, Call.NOW).get(0);
        assertEquals(Trouble.CAMERA_ENDED, found.trouble());
        assertEquals(Instant.parse("2026-12-22T14:03:15Z"), found.since());
        assertEquals(Optional.empty(), found.until());
    }
}
