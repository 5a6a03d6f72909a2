package starling.media.actor.connection.standby;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.media.members.EndOrder;
import starling.media.move.MoveForm;
import starling.media.move.StandbyRequest;

/** A checkpoint on its standby. It stays compressed until a takeover, and is parsed once for all connections that need it. Thread safe. */
@NullMarked
final class StoredCheckpoint {
    final long receivedNanos;
    private final byte[] compressed;
    private StandbyRequest.@Nullable Checkpoint parsed;

    StoredCheckpoint(byte[] compressed, long receivedNanos) {
        this.compressed = compressed;
        this.receivedNanos = receivedNanos;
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
