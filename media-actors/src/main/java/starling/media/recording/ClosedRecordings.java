package starling.media.recording;

import java.util.LinkedHashMap;
import java.util.Map;
import starling.core.id.RecordingId;
import starling.media.channel.RecordingPart;

/** What is over here, and may be asked for by the node that writes the report: the latest of them. Used by the thread that finishes files. */
final class ClosedRecordings {
    private static final int MOST = 1_000;

    private final Map<RecordingId, NodeRecording> byId = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<RecordingId, NodeRecording> eldest) {
            return size() > MOST;
        }
    };

    void add(NodeRecording closed) {
        resume(closed);
        byId.put(closed.recording.order().id(), closed);
    }

    /** Whoever was here before, and left, is in the part that follows, too. */
    void resume(NodeRecording following) {
        NodeRecording before = byId.remove(following.recording.order().id());
        if (before != null && before != following) {
            following.resume(before);
        }
    }

    /** For another node's report; see {@link NodeRecording#page}. */
    RecordingPart part(RecordingId recording, int from) {
        NodeRecording closed = byId.get(recording);
        return closed == null ? RecordingPart.NONE : closed.page(from);
    }
}
