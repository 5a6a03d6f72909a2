package starling.media.port;

import java.time.Instant;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.member.Member;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;

/** Writes what members of channels send into files, on the node that they are connected to. Any thread; never blocks. */
public interface RecorderPort {
    /**
     * A member of this node is recorded from now on.
     *
     * @param moves how often it has moved from node to node
     */
    void begin(Recording recording, Member member, int moves);

    /**
     * The same for a member that has migrated here.
     *
     * @param handover where its files on the previous node end; null if that node has not said so
     */
    default void resume(Recording recording, Member member, int moves, @Nullable Instant handover) {
        begin(recording, member, moves);
    }

    /** A member is gone; nothing happens if it is not recorded. */
    void end(ConnectionId connection);

    /**
     * The same, but it goes on on another node: the others are told of its files, as this one may be gone when the report is written.
     *
     * @param handover where its files on that node begin; null if it was taken over without a migration
     */
    default void movedAway(ConnectionId connection, @Nullable Instant handover) {
        end(connection);
    }

    /** Another node tells of files that are done; of no interest unless the recording goes on here. */
    default void heard(RecordingId recording, RecordingPart part) {}

    /** Somebody is recorded by another node: the report names everybody, even if that node has nothing to say any more. */
    default void elsewhere(Recording recording, RecordedElsewhere who) {}

    /**
     * Whether other nodes have branches of the channel, too; told after the first {@link #begin} here, and when it may have changed. If this
     * node dies, one of them writes the report, else this one does when it is back.
     */
    default void shared(Recording recording, boolean others) {}

    /** If this node dies, a standby may continue this participant. Then this node does not write the report. */
    default void mayContinue(Recording recording, ConnectionId connection, int epoch) {}

    /** Undoes {@link #mayContinue}: the participant has left this node. */
    default void left(Recording recording, ConnectionId connection) {}

    /**
     * A recording is over.
     *
     * @param reports whether this node writes the report, once all nodes have finished their files
     */
    void close(Recording recording, boolean reports);

    /**
     * For the node that writes the report of a recording that is over: what there is to say of this one. Ends what is recorded here still.
     *
     * @param from of the entries, counted from 0
     */
    CompletionStage<RecordingPart> part(RecordingId recording, int from);
}
