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
 * Protects the audio that one client receives while its downlink loses packets: with RED if it can decode that, else by asking the senders for
 * in-band FEC. Used by the loop's thread alone.
 */
final class AudioDownlink {
    /** Opus encoders in browsers add no more FEC above this. */
    private static final int MAX_FEC_PERCENT = 20;

    private final SessionTools session;
    private final LossMeter loss = new LossMeter();
    /** Null until the first loss. */
    private @Nullable RedundancyControl redundancy;
    private int redundancyKbps;
    private long countedPackets;
    private long countedBytes;

    AudioDownlink(SessionTools session) {
        this.session = session;
    }

    /**
     * @param queueing whether the bandwidth estimation sees a growing queue
     * @param marked whether the client has declared encryption
     */
    void onSecond(OutgoingTrack[] tracks, boolean queueing, boolean marked) {
        measure(tracks, queueing);
        boolean lossy = loss.percent() >= RedundancyControl.PERCENT_PER_BLOCK;
        if (lossy && redundancy == null) {
            redundancy = new RedundancyControl();
        }
        RedundancyControl control = redundancy;
        if (control == null) {
            return;
        }
        control.onSecond(loss);
        boolean red = false;
        for (OutgoingTrack track : tracks) {
            if (!track.isVideo()) {
                boolean withRed = lossy && track.track().redPayloadType() > 0
                        && (marked || track.sender().isPlainOpus());
                red |= withRed;
                track.sender().setRedundancy(control, withRed);
                track.feedback(lossy && !withRed ? Math.min(loss.percent(), MAX_FEC_PERCENT) : 0);
            }
        }
        session.counters().set(ConnectionCounter.AUDIO_DOWNLINK_RED_DEPTH, red ? control.depth() : 0);
        count(control);
    }

    private void measure(OutgoingTrack[] tracks, boolean queueing) {
        long sent = 0;
        long lost = 0;
        for (OutgoingTrack track : tracks) {
            if (!track.isVideo()) {
                SendCounters counters = track.stream().counters();
                sent += counters.takeNewPackets();
                lost += counters.takeNewLosses();
            }
        }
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
