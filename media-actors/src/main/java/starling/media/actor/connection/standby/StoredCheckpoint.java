package starling.media.actor.connection.standby;

import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.media.NegotiatedMedia;
import starling.core.sdp.NegotiationState;
import starling.media.engine.MediaState;
import starling.media.members.EndOrder;
import starling.media.move.ChannelTies;
import starling.media.move.Handover;
import starling.media.move.MoveForm;
import starling.media.move.Rules;
import starling.media.move.StandbyRequest;

/** A checkpoint on its standby. It keeps parsed only what media needs, and parses the rest again for a takeover. Thread safe. */
@NullMarked
final class StoredCheckpoint {
    final long receivedNanos;
    final MediaState media;
    /** Those that {@link #media} obeys. */
    final Rules rules;
    /** Whether it has the whole copy of the channel, which only a few of a channel's checkpoints do. */
    final boolean isCarrier;
    /** Whether no other node had a part of the channel. */
    final boolean alone;
    /** Whether {@link #media} has all tracks, under the SSRCs of the latest offer. */
    final boolean hasTracks;
    private final byte[] compressed;
    private StandbyRequest.@Nullable Checkpoint parsed;

    /** @throws IllegalArgumentException if it cannot be read */
    StoredCheckpoint(byte[] compressed, long receivedNanos) {
        StandbyRequest.Checkpoint all = MoveForm.CHECKPOINT.decompress(compressed);
        ChannelTies ties = all.connection().belonging().ties();
        this.compressed = compressed;
        this.receivedNanos = receivedNanos;
        this.media = all.connection().media();
        this.rules = new Rules(ties.withheld().revision(), ties.moderation().revision());
        this.isCarrier = !all.channel().partial();
        this.alone = all.channel().alone();
        this.hasTracks = hasTracks(all.connection());
    }

    private static boolean hasTracks(Handover connection) {
        NegotiatedMedia tracks = connection.media().orders().tracks();
        Set<Long> offered = connection.signaling().negotiation().plan().sections().stream()
                .filter(section -> section.track().isPresent()).map(NegotiationState.Use::ssrc)
                .collect(Collectors.toSet());
        return !(tracks.receives().isEmpty() && tracks.sends().isEmpty())
                && offered
                        .equals(tracks.sends().stream().map(track -> track.media().ssrc()).collect(Collectors.toSet()));
    }

    boolean isSender() {
        return !media.tracks().incoming().isEmpty();
    }

    synchronized StandbyRequest.Checkpoint read() {
        if (parsed == null) {
            parsed = MoveForm.CHECKPOINT.decompress(compressed);
        }
        return parsed;
    }

    boolean isSelectedBy(EndOrder order) {
        return order.selects(read().connection().member(), read().channel().session());
    }
}
