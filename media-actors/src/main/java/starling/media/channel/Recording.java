package starling.media.channel;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import starling.core.id.ChannelId;
import starling.core.member.RecordingOrder;

/** A channel that is recorded. */
public record Recording(ChannelId channel, RecordingOrder order) {
    private static final int AUDIO_PACKET_MS = 20;

    public Recording {
        requireNonNull(channel, "channel");
        requireNonNull(order, "order");
    }

    /**
     * Where a connection's files on two nodes meet if its media freezes now: after its last audio packet, and at a whole number of packets
     * from the recording's begin, so that silence can fill the old file exactly.
     */
    public Instant handoverAfter(Instant now) {
        long packets = Duration.between(order.created(), now).toMillis() / AUDIO_PACKET_MS;
        return order.created().plusMillis((packets + 2) * AUDIO_PACKET_MS);
    }
}
