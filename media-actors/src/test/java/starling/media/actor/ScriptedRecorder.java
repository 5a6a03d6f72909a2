package starling.media.actor;

import java.time.Instant;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.member.Member;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;
import starling.media.port.RecorderPort;

/** Records nothing, and writes down what it should have. */
public final class ScriptedRecorder implements RecorderPort {
    private final BlockingQueue<String> wanted = new LinkedBlockingQueue<>();

    /** Whether another node writes the report if this one dies, as it was said last. */
    public volatile boolean shared;
    /** Of the last member that began or moved away. */
    public volatile @Nullable Instant handover;
    public final Set<ConnectionId> continuable = ConcurrentHashMap.newKeySet();

    /** The next thing that was wanted. */
    public String next() throws InterruptedException {
        return wanted.poll(10, TimeUnit.SECONDS);
    }

    public boolean hasNothing() {
        return wanted.isEmpty();
    }

    @Override
    public void begin(Recording recording, Member member, int moves) {
        wanted.add("begin " + member.connectionId() + afterMoves(moves));
    }

    @Override
    public void end(ConnectionId connection) {
        wanted.add("end " + connection);
    }

    @Override
    public void resume(Recording recording, Member member, int moves, @Nullable Instant handover) {
        this.handover = handover;
        begin(recording, member, moves);
    }

    @Override
    public void movedAway(ConnectionId connection, @Nullable Instant handover) {
        this.handover = handover;
        wanted.add("moved " + connection);
    }

    private static String afterMoves(int moves) {
        return moves == 0 ? "" : " after " + moves;
    }

    @Override
    public void shared(Recording recording, boolean others) {
        shared = others;
    }

    @Override
    public void elsewhere(Recording recording, RecordedElsewhere who) {
        wanted.add("elsewhere " + who.member().connectionId() + " on " + who.node().node() + afterMoves(who.moves()));
    }

    @Override
    public void close(Recording recording, boolean reports) {
        wanted.add(reports ? "close and report" : "close");
    }

    @Override
    public CompletionStage<RecordingPart> part(RecordingId recording, int from) {
        return CompletableFuture.completedStage(RecordingPart.NONE);
    }

    @Override
    public void mayContinue(Recording recording, ConnectionId connection, int epoch) {
        continuable.add(connection);
    }
}
