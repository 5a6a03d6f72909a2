package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.media.Codec;
import starling.core.media.SendTrack;
import starling.core.media.WantedEncodings;
import starling.core.rtp.RtpHeader;
import starling.core.settings.SenderLimits;
import starling.media.engine.MediaActivity;

/** Two senders without simulcast, and a receiver of both that tells nothing of its line, which so counts as one of 600 kbit/s. */
class PausedVideoTest {
    private static final int FRAME_MILLIS = 20;
    private static final int SECOND = 1_000 / FRAME_MILLIS;
    /** 400 kbit/s. */
    private static final int LARGE = 1_000;
    private static final int SMALL = 100;

    private SimulatedNode node;
    private SimulatedClient first;
    private SimulatedClient second;
    private SimulatedClient receiver;
    private int frame;

    @BeforeEach
    void open() throws IOException {
        node = new SimulatedNode();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void join(boolean pausable) {
        node.senders = new SenderLimits(60_000, 10_000, true, true, 0, pausable, 8);
        first = node.join(false).sends(Codec.VP8);
        second = node.join(false).sends(Codec.VP8);
        receiver = node.join(false);
        receiver.negotiate(List.of(), List.of(Tracks.received(first.id, Codec.VP8, 1_000),
                Tracks.received(second.id, Codec.VP8, 2_000)));
    }

    private void send(int seconds, int bytesOfFirst) {
        for (int i = 0; i < seconds * SECOND; i++, frame++) {
            first.sendMedia(Tracks.packet(Codec.VP8, frame, frame % SECOND == 0, Tracks.SSRC, bytesOfFirst));
            second.sendMedia(Tracks.packet(Codec.VP8, frame, frame % SECOND == SECOND / 2, Tracks.SSRC, LARGE));
            node.run(FRAME_MILLIS);
        }
    }

    /** What the receiver got since it was asked last, by SSRC. */
    private List<byte[]> got(long ssrc) {
        List<byte[]> packets = new ArrayList<>();
        for (byte[] packet : receiver.media) {
            if (RtpHeader.payloadType(packet, 0) == Tracks.VIDEO_PT && RtpHeader.ssrc(packet, 0) == ssrc) {
                packets.add(packet);
            }
        }
        receiver.media.removeAll(packets);
        return packets;
    }

    @Test
    void shouldPauseASecondPictureUntilThereIsRoomForIt() {
        join(true);
        send(8, LARGE);
        List<byte[]> before = got(2_000);
        got(1_000);
        send(5, LARGE);

        assertEquals(5 * SECOND, got(1_000).size());
        assertEquals(0, got(2_000).size());

        send(7, SMALL);

        List<byte[]> after = got(2_000);
        assertTrue(after.size() > SECOND, after.size() + " packets");
        assertEquals(0, after.get(0)[RtpHeader.FIXED_SIZE + 1], "begins with a key frame");
        assertEquals(RtpHeader.sequenceNumber(before.get(before.size() - 1), 0) + 1 & 0xFFFF,
                RtpHeader.sequenceNumber(after.get(0), 0));
    }

    @Test
    void shouldPauseTheFirstPictureWhenTheSecondGetsAHigherPriority() {
        join(true);
        send(8, LARGE);

        receiver.session().orders().want(new WantedEncodings(2, Map.of(), Map.of(second.id, 1)), node.nowNanos());
        send(8, LARGE);
        receiver.media.clear();
        send(2, LARGE);

        assertEquals(List.of(0, 2 * SECOND), List.of(got(1_000).size(), got(2_000).size()));
    }

    /** Others watch both on good lines, so neither sender gives way. */
    @Test
    void shouldShowOnePictureWellWhereTwoDoNotFit() {
        node.senders = new SenderLimits(60_000, 10_000, true, true, 0, true, 8);
        StampedCall call = new StampedCall(node, 700);
        second = node.join(false).sends(Codec.VP8);
        SendTrack one = Tracks.numbered(call.client.id, Codec.VP8, 1_000);
        SendTrack other = Tracks.numbered(second.id, Codec.VP8, 2_000);
        node.join(false).negotiate(List.of(), List.of(one, other));
        receiver = node.join(false);
        receiver.negotiate(List.of(), List.of(one, other));
        new ThinLine(node, receiver, 1_000, 300);
        talk(call, 15);
        got(2_000);
        call.keyFrame();
        long from = node.nowNanos() / 1_000_000;

        talk(call, 15);

        assertEquals(0, got(2_000).size());
        StampedCall.Heard heard = call.hear(receiver, from);
        assertTrue(heard.shown > 15_000 / StampedCall.PICTURE_MILLIS * 9 / 10, heard.shown + " pictures");
    }

    private void talk(StampedCall call, int seconds) {
        for (int i = 0; i < seconds * SECOND; i++, frame++) {
            second.sendMedia(Tracks.packet(Codec.VP8, frame, frame % SECOND == 0, Tracks.SSRC, 2 * LARGE));
            call.run(FRAME_MILLIS);
        }
    }

    @Test
    void shouldPauseNothingUnasked() {
        join(false);
        send(8, LARGE);
        got(2_000);

        send(5, LARGE);

        assertEquals(5 * SECOND, got(2_000).size());
    }

    @Test
    void shouldReportAPauseButNoUnsubscribedVideo() {
        join(true);
        send(8, LARGE);
        assertEquals(Map.of(second.id, MediaActivity.Pause.BANDWIDTH), receiver.session().activity().pausedVideo());

        receiver.session().orders().want(new WantedEncodings(2, Map.of(first.id, WantedEncodings.NONE)),
                node.nowNanos());
        send(7, LARGE);
        assertEquals(Map.of(), receiver.session().activity().pausedVideo());
    }
}
