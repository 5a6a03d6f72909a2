package starling.partition.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.rtp.RtpHeader;
import starling.core.srtp.IndexWatcher;
import starling.core.srtp.PacketTransform;
import starling.core.srtp.SrtpProfile;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpSendContext.Start;
import starling.core.srtp.SrtpSender;
import starling.core.srtp.SrtpState;

/** The SRTP indices of one media session. The reservations are the product's own; a model sends the packets, and fails if two nodes share an index. */
final class IndexModel implements IndexWatcher {
    private static final SrtpProfile PROFILE = SrtpProfile.AEAD_AES_128_GCM;
    /** Audio, and video of 2.5 and 8 Mbit/s. The last one reaches a standby's indices in 20 s. */
    private static final int[] PACKETS_PER_SECOND = {50, 260, 800};

    private static final class Stream {
        long first = Long.MAX_VALUE;
        long last = -1;
        long next;
    }

    final SrtpSender srtp = SrtpSender.withTransform(PROFILE, PacketTransform.NONE);
    private final SrtpReceiver receiver = SrtpReceiver.withTransform(PROFILE, PacketTransform.NONE);
    private final SessionModel session;
    private final List<IndexModel> all;
    private final Map<Integer, Stream> streams = new HashMap<>();
    private final byte[] packet = new byte[64];
    private final int rate;

    IndexModel(SessionModel session, ClientModel client) {
        this.session = session;
        this.all = client.indices;
        this.rate = PACKETS_PER_SECOND[(int) (client.delayNanos % PACKETS_PER_SECOND.length)];
        all.add(this);
    }

    /** The last packet stands for all that were due in this time. */
    void send(NegotiatedMedia tracks, long elapsedNanos) {
        for (SendTrack track : tracks.sends()) {
            int ssrc = (int) track.media().ssrc();
            Stream stream = stream(ssrc);
            long from = stream.next;
            stream.next += rate * elapsedNanos / EventQueue.SECOND;
            RtpHeader.writeFixed(packet, 0, 111, false, (int) (stream.next - 1), 0, track.media().ssrc());
            if (srtp.context(ssrc).protect(packet, 0, RtpHeader.FIXED_SIZE) >= 0) {
                stream.first = Math.min(stream.first, from);
                stream.last = stream.next - 1;
                all.stream().filter(other -> other != this).forEach(other -> other.requireUnused(ssrc, stream, this));
            }
        }
    }

    private void requireUnused(int ssrc, Stream used, IndexModel by) {
        Stream own = streams.get(ssrc);
        if (own != null && own.first <= used.last && used.first <= own.last) {
            throw new IllegalStateException("nodes " + session.number() + " and " + by.session.number()
                    + " have used SRTP index " + Math.max(own.first, used.first) + " of " + session.id);
        }
    }

    private Stream stream(int ssrc) {
        return streams.computeIfAbsent(ssrc, any -> new Stream());
    }

    Optional<Map<Integer, Start>> reserve(NegotiatedMedia tracks) {
        srtp.beginReservations();
        Map<Integer, Start> starts = new HashMap<>();
        for (SendTrack track : tracks.sends()) {
            int ssrc = (int) track.media().ssrc();
            srtp.reserve(ssrc, (int) stream(ssrc).next, false, this).ifPresent(start -> starts.put(ssrc, start));
        }
        return Optional.of(starts).filter(any -> starts.size() == tracks.sends().size());
    }

    SrtpState state() {
        return SrtpState.of(srtp, receiver);
    }

    void resume(SrtpState state) {
        state.resume(srtp, receiver);
        state.sentRtp().forEach((ssrc, highest) -> stream(ssrc).next = highest + 1);
    }

    @Override
    public void checkpointDue() {
        session.events.checkpointDue();
    }

    @Override
    public void indicesRunOut() {
        session.events.indicesRunOut();
    }
}
