package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaOptions;
import starling.core.media.PlayoutDelay;
import starling.core.media.SendTrack;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;

class HeaderExtensionsTest extends MovingRoom {
    @Test
    void shouldForwardTheCaptureTimeAndAddThePlayoutDelay() throws IOException {
        open(false);
        SimulatedClient sender = a.node.join(false).sends(Codec.VP8);
        SimulatedClient viewer = b.node.join(false);
        SendTrack track = Tracks.numbered(sender.id, Codec.VP8, SimulatedClient.FIRST_SSRC);
        viewer.negotiate(List.of(),
                List.of(new SendTrack(track.source(), "1", Codec.VP8, track.media(), track.rtx(), true,
                        track.extensionBits() | HeaderExtension.PLAYOUT_DELAY.bit())
                        .with(MediaOptions.STANDARD.with(Optional.of(new PlayoutDelay(400, 2_000))), 0)));
        run(100);
        byte[] packet = Tracks.vp8(0, true);
        int payload = new RtpExtensionWriter().begin(packet, 0)
                .add(HeaderExtension.ABS_CAPTURE_TIME.id(), new byte[16], 0, 16).finish();
        packet[payload] = 0x10;
        packet[payload + 1] = 0;

        sender.sendMedia(packet);
        run(10);
        byte[] first = viewer.media.getLast();
        nack(viewer, RtpHeader.sequenceNumber(first, 0));
        run(1);

        byte[] again = viewer.media.getLast();
        assertEquals(Tracks.RTX_PT, RtpHeader.payloadType(again, 0));
        assertEquals(packet.length - payload, RtpHeader.payloadLength(first, 0, first.length));
        for (byte[] sent : List.of(first, again)) {
            assertEquals(40 << 12 | 200, RtpExtensions.unsigned(sent, 0, HeaderExtension.PLAYOUT_DELAY.id()));
            assertEquals(16, RtpExtensions.length(RtpExtensions.find(sent, 0, HeaderExtension.ABS_CAPTURE_TIME.id())));
        }
    }
}
