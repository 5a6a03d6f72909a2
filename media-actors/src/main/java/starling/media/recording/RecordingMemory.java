package starling.media.recording;

import starling.core.limit.SharedBudget;
import starling.media.port.RecordingCounts;

/**
 * Memory for what waits to be recorded, of all connections of the node together: a quarter of the heap. A part of it is for packets that
 * the recorder's thread has not taken yet, and one for what it makes of them. So a disk that stands still and senders of huge pictures take
 * nothing from each other. Thread safe, but for {@link #tell}.
 */
final class RecordingMemory {
    /** With {@link TapPages} a quarter. */
    private static final int HEAP_PART = 12;

    final TapPages pages;
    final SharedBudget frames;
    final Losses packets = new Losses(
            "RECORDING-BEHIND | {} packets are missing in recordings: the disk was too slow, or stood still");
    final Losses pictures = new Losses(
            "RECORDING-MEMORY | {} pictures are missing in recordings: they were so large that"
                    + " the memory for such was used up; raise -Xmx in STARLING_JAVA_OPTS if they should be there");
    final Losses splits = new Losses(
            "RECORDING-SPLIT | {} frames are missing in split recordings, because a part can begin only with a key"
                    + " frame; the sender must answer key frame requests and use closed GOPs, or record without split_only");

    RecordingMemory(TapPages pages, long frameBytes) {
        this.pages = pages;
        this.frames = new SharedBudget(frameBytes);
    }

    static RecordingMemory ofHeap(long heapBytes) {
        return new RecordingMemory(TapPages.ofHeap(heapBytes), heapBytes / HEAP_PART);
    }

    RecordingCounts counts(int unfinished, int stranded) {
        long lostFrames = pictures.sum() + splits.sum();
        return new RecordingCounts(pages.heldBytes() + frames.held(), packets.sum(), lostFrames, unfinished, stranded);
    }

    /** Recorder's thread: whether something was lost. */
    void tell(long nowNanos) {
        packets.tell(nowNanos);
        pictures.tell(nowNanos);
        splits.tell(nowNanos);
    }
}
