package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.Sparing;
import starling.core.media.WantedEncodings;
import starling.core.rights.Sending;
import starling.media.engine.SpeechOrder;

/** A sender whose picture or sound nobody takes, on whichever node. */
class UntakenTrackTest extends SimulcastRoom {
    private static final int SECOND = 30;
    /** With the room that is left for sound. */
    private static final long RESTING_BPS = 80_000;

    private void spare(SimulatedClient client, Sparing sparing) {
        client.session().orders().spareUntaken(sparing, node.nowNanos());
    }

    @Test
    void shouldRestWhileNobodyTakesItAndGoOnAtOnce() {
        SimulatedClient receiver = receiver(other, 0);
        spare(sender.client, Sparing.THROTTLE);
        send(8 * SECOND);
        assertTrue(sender.allowedBps > RESTING_BPS, "it is taken");

        want(receiver, WantedEncodings.NONE);
        send(4 * SECOND);
        assertTrue(sender.allowedBps > RESTING_BPS, "it may be taken again in a moment");
        send(4 * SECOND);
        assertEquals(RESTING_BPS, sender.allowedBps);

        want(receiver, 0);
        send(2);
        assertTrue(sender.allowedBps > RESTING_BPS, "it is taken again");
    }

    @Test
    void shouldRestNoLongerWhenNobodyChoosesAnyMore() {
        spare(sender.client, Sparing.THROTTLE);
        send(8 * SECOND);
        assertEquals(RESTING_BPS, sender.allowedBps);

        spare(sender.client, Sparing.NONE);
        send(2 * SECOND);

        assertTrue(sender.allowedBps > RESTING_BPS);
    }

    @Test
    void shouldPauseAPictureAndShowItsNextTakerNothingOlder() {
        spare(sender.client, Sparing.PAUSE);
        send(4 * SECOND);
        assertEquals(List.of(), sender.client.pauses);
        send(4 * SECOND);
        assertEquals(List.of(List.of(MediaKind.VIDEO)), sender.client.pauses);
        assertTrue(sender.allowedBps > RESTING_BPS, "it would come back blurred");
        network.run(8_000);

        SimulatedClient receiver = receiver(other, 0);
        network.run(40);
        assertEquals(List.of(List.of(MediaKind.VIDEO), List.of()), sender.client.pauses);
        network.run(2_000);
        assertEquals("", SimulcastSender.seen(receiver));

        send(SECOND);
        assertTrue(SimulcastSender.seen(receiver).length() > SECOND / 2);
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, '[[AUDIO], []]'", "THROTTLE, []", "NONE, []"})
    void shouldPauseSoundUntilSomebodyTakesIt(Sparing sparing, String pauses) {
        SimulatedClient speaker = node.join(false).sends(Codec.OPUS);
        spare(speaker, sparing);
        network.run(8_000);

        other.join(false).receives(speaker, Codec.OPUS);
        network.run(40);

        assertEquals(pauses, speaker.pauses.toString());
    }

    @Test
    void shouldNotPauseSoundByWhichASpotlightFindsWhoSpeaks() {
        node.loop().sessions().speech().order(new ChannelId("room"),
                Optional.of(new SpeechOrder(1, List.of(), Set.of(), new SpeechLog())));
        SimulatedClient speaker = node.join(false).sends(Codec.OPUS);

        spare(speaker, Sparing.PAUSE);
        network.run(8_000);

        assertEquals(List.of(), speaker.pauses);
    }

    @Test
    void shouldEndAPauseWhenNobodyChoosesAnyMore() {
        spare(sender.client, Sparing.PAUSE);
        send(8 * SECOND);

        spare(sender.client, Sparing.NONE);

        assertEquals(List.of(List.of(MediaKind.VIDEO), List.of()), sender.client.pauses);
    }

    @Test
    void shouldNotUndoAMuteByTheEndOfAPause() {
        spare(sender.client, Sparing.PAUSE);
        send(8 * SECOND);
        sender.client.session().orders().restrict(new Sending(false, false, false));

        SimulatedClient receiver = receiver(node, 0);
        send(2 * SECOND);

        assertEquals("", SimulcastSender.seen(receiver));
    }

    @Test
    void shouldNotRestWhereNobodyHasChosen() {
        send(8 * SECOND);

        assertTrue(sender.allowedBps > RESTING_BPS);
    }

    @Test
    void shouldNotPauseAudioWhileItsActivityIsSampled() {
        SimulatedClient speaker = node.join(false).sends(Codec.OPUS);
        spare(speaker, Sparing.PAUSE);

        for (int second = 0; second < 8; second++) {
            speaker.session().activity();
            network.run(1_000);
        }
        assertEquals(List.of(), speaker.pauses);

        network.run(12_000);
        assertEquals(List.of(List.of(MediaKind.AUDIO)), speaker.pauses);
    }

    @Test
    void shouldReportTheSizesOfEncodingsThatNobodyReceives() {
        send(2);

        assertEquals(List.of(320 << 16 | 180, 640 << 16 | 360, 1280 << 16 | 720),
                sender.client.session().activity().frameSizes());
    }
}
