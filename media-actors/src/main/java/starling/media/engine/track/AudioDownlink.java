package starling.media.engine.track;

import org.jspecify.annotations.Nullable;
import starling.core.audio.LossMeter;
import starling.core.audio.RedundancyControl;
import starling.core.stream.SendCounters;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.way.ConnectionCounters;
import starling.media.engine.way.SessionTools;

/**
 * Protects the audio that one client receives while its downlink loses packets: with RED, and by asking the senders for in-band FEC where
 * RED is not possible or not enough. Used by the loop's thread alone.
 */
final class AudioDownlink {
    /** Opus encoders in browsers add no more FEC above this. */
    private static final int MAX_FEC_PERCENT = 20;

    private final SessionTools session;
    private final LossMeter loss = new LossMeter();
    /** Null until the first loss. */
    private @Nullable RedundancyControl redundancy;
    private long audioKbps;
    private boolean retransmits;
    private int redundancyKbps;
    private long countedPackets;
    private long countedBytes;

    AudioDownlink(SessionTools session) {
        this.session = session;
    }

    /**
     * @param video null without bandwidth estimation
     * @param marked whether the client has declared encryption
     */
    void onSecond(OutgoingTrack[] tracks, @Nullable Downlink video, boolean marked, long nowNanos) {
        measure(tracks, video != null && video.estimator().isQueueing(nowNanos));
        boolean lossy = loss.percent() >= RedundancyControl.MIN_LOSS_PERCENT;
        if (lossy && redundancy == null) {
            redundancy = new RedundancyControl();
        }
        RedundancyControl control = redundancy;
        if (control == null) {
            return;
        }
        control.onSecond(loss, link(video));
        boolean red = false;
        for (OutgoingTrack track : tracks) {
            if (!track.isVideo()) {
                boolean withRed = lossy && track.track().redPayloadType() > 0
                        && (marked || track.sender().isPlainOpus());
                red |= withRed;
                track.sender().setRedundancy(control, withRed);
                boolean withFec = lossy && (!withRed || control.needsFec());
                track.feedback(withFec ? Math.min(loss.percent(), MAX_FEC_PERCENT) : 0);
            }
        }
        session.counters().set(ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH, red && control.distance() > 0 ? 1 : 0);
        count(control);
    }

    private RedundancyControl.Link link(@Nullable Downlink video) {
        if (video == null || video.allocation().wantedVideoKbps() == 0) {
            return RedundancyControl.Link.withoutVideo(audioKbps);
        }
        long estimateKbps = video.estimator().targetBps() / 1_000;
        long spareKbps = video.isThin() ? 0 : estimateKbps - video.allocation().wantedVideoKbps();
        return new RedundancyControl.Link(audioKbps, estimateKbps, spareKbps, retransmits);
    }

    private void measure(OutgoingTrack[] tracks, boolean queueing) {
        long sent = 0;
        long lost = 0;
        long octets = 0;
        for (OutgoingTrack track : tracks) {
            if (!track.isVideo()) {
                SendCounters counters = track.stream().counters();
                sent += counters.takeNewPackets();
                lost += counters.takeNewLosses();
                octets += counters.takeNewOctets();
                retransmits |= track.track().nack();
            }
        }
        audioKbps = Byte.SIZE * octets / 1_000;
        session.counters().add(ConnectionCounter.AUDIO_DOWNLINK_LOST, lost);
        // Redundancy would only add to the load of a loop that loses packets itself.
        boolean own = session.loop().load().explainsLoss(session.loop().nowNanos());
        loss.onSecond(sent, own ? 0 : lost, session.session().roundTripNanos(), queueing);
    }

    private void count(RedundancyControl control) {
        ConnectionCounters counters = session.counters();
        long bytes = control.bytes() - countedBytes;
        redundancyKbps = (int) (Byte.SIZE * bytes / 1_000);
        counters.add(ConnectionCounter.AUDIO_DOWNLINK_RED_PACKETS, control.packets() - countedPackets);
        counters.add(ConnectionCounter.AUDIO_DOWNLINK_RED_BYTES, bytes);
        session.loop().counters().add(LoopCounter.AUDIO_RED_SENT_BYTES, bytes);
        countedPackets = control.packets();
        countedBytes = control.bytes();
    }

    /** In the last second. */
    int redundancyKbps() {
        return redundancyKbps;
    }
}
