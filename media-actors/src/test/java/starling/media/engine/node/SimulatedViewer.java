package starling.media.engine.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import starling.core.media.Codec;
import starling.core.media.SendTrack;
import starling.core.media.WantedEncodings;
import starling.core.rtp.RtpHeader;

/** A client behind a downlink, with a {@link SimulatedDecoder} for each sender. */
final class SimulatedViewer {
    private static final int SSRCS_PER_SENDER = 4;

    final ThinLine downlink;
    final List<SimulatedDecoder> decoders = new ArrayList<>();
    final SimulatedClient client;

    SimulatedViewer(SimulatedNode node, List<SimulatedEncoder> senders, int kbps) {
        client = node.join(false);
        List<SendTrack> tracks = new ArrayList<>();
        long ssrc = SimulatedClient.FIRST_SSRC;
        for (SimulatedEncoder sender : senders) {
            tracks.add(Tracks.received(sender.client.id, Codec.OPUS, ssrc));
            tracks.add(Tracks.numbered(sender.client.id, Codec.VP8, ssrc + 2));
            decoders.add(new SimulatedDecoder(client, ssrc, ssrc + 2));
            ssrc += SSRCS_PER_SENDER;
        }
        client.negotiate(List.of(), tracks);
        client.session().orders().want(new WantedEncodings(2, Map.of()), node.nowNanos());
        downlink = new ThinLine(node, client, kbps, 400).delay(40);
    }

    void onTime(int millis) {
        for (byte[] packet = client.media.poll(); packet != null; packet = client.media.poll()) {
            int type = RtpHeader.payloadType(packet, 0);
            if (type == Tracks.AUDIO_PT || type == Tracks.VIDEO_PT || type == Tracks.RTX_PT) {
                int sender = (int) (RtpHeader.ssrc(packet, 0) - SimulatedClient.FIRST_SSRC) / SSRCS_PER_SENDER;
                decoders.get(sender).onRtp(packet, millis);
            }
        }
        decoders.forEach(decoder -> decoder.onTime(millis));
    }
}
