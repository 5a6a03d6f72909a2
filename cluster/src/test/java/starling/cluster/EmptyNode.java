package starling.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.member.Member;
import starling.media.actor.LocalMembers;
import starling.media.actor.NodeTables;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;
import starling.media.port.Clocks;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeContext;
import starling.media.port.RecorderPort;

/** A node without actors or connections. */
public final class EmptyNode {

    public static final RecorderPort RECORDER = new RecorderPort() {
        @Override
        public void begin(Recording recording, Member member, int moves) {}

        @Override
        public void end(ConnectionId connection) {}

        @Override
        public void close(Recording recording, boolean reports) {}

        @Override
        public CompletionStage<RecordingPart> part(RecordingId recording, int from) {
            return CompletableFuture.completedStage(RecordingPart.NONE);
        }
    };

    private EmptyNode() {}

    public static NodeTables tables() {
        return new NodeTables(Clocks.SYSTEM, new ConnectionLimit(10), false);
    }

    public static LocalMembers members() {
        return new LocalMembers(
                new NodeContext(null, Clocks.SYSTEM, null, null, null, null, null, null, null, RECORDER),
                tables(), null);
    }
}
