package starling.media.recording;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import starling.media.channel.Recording;

/** Finds out whether a recording was lost in this node's crash, before any other node had heard of its start. Any thread; never blocks. */
@NullMarked
public interface LostRecordingCheck {
    LostRecordingCheck NONE = recording -> CompletableFuture.completedStage(false);

    /** Never fails, but can take minutes. False if the answer stays unknown. */
    CompletionStage<Boolean> isLost(Recording recording);
}
