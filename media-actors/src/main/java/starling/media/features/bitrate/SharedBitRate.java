package starling.media.features.bitrate;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.media.actor.command.StreamChange;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;

/**
 * Divides each video sender's bit rate by the number of video senders in the channel, on all nodes. A simulcast sender counts, but keeps its full rate.
 */
public final class SharedBitRate implements LocalPart {

    public static final ChannelFeature FEATURE = ChannelFeature.of(SharedBitRate::new);
    /** Joins and leaves within this time are one change, because a room fills in a burst. */
    public static final Duration DELAY = Duration.ofSeconds(1);
    /** The encoders of browsers need at least this. */
    public static final int MIN_KBPS = 30;

    private final LocalChannel channel;
    private final boolean enabled;
    private Map<ConnectionId, Integer> sent = new HashMap<>();

    private SharedBitRate(LocalChannel channel) {
        this.channel = channel;
        this.enabled = channel.node().settings().signaling().defaults().sharesVideoBitRate();
    }

    @Override
    public void beforeFlush(boolean tracksChanged) {
        if (enabled && tracksChanged && !channel.isScheduled(this)) {
            channel.schedule(this, DELAY, this::sendLimits);
        }
    }

    /** Its media may have had another limit on the previous node. */
    @Override
    public void arrived(Participant.Local participant) {
        if (enabled && participant.member().sends(MediaKind.VIDEO)) {
            int limit = limit(participant.member(), senders());
            sent.put(participant.id(), limit);
            participant.send(new StreamChange.Limited(limit));
        }
    }

    private long senders() {
        return channel.participants().senders().stream().filter(sender -> sender.member().sends(MediaKind.VIDEO))
                .count();
    }

    private void sendLimits() {
        long senders = senders();
        Map<ConnectionId, Integer> limits = new HashMap<>();
        for (Participant.Local participant : channel.participants().announcedHere()) {
            int limit = limit(participant.member(), senders);
            if (limit != sent.getOrDefault(participant.id(), 0)) {
                participant.send(new StreamChange.Limited(limit));
            }
            if (limit != 0) {
                limits.put(participant.id(), limit);
            }
        }
        sent = limits;
    }

    /** What the member may send, kbit/s; 0: what it would alone. */
    private static int limit(Member member, long senders) {
        int own = member.details().map(details -> details.media().videoBitRate()).orElse(0);
        boolean alone = senders <= 1 || member.capabilities().simulcast() || !member.sends(MediaKind.VIDEO);
        return alone || own == 0 ? 0 : (int) Math.max(MIN_KBPS, own / senders);
    }
}
