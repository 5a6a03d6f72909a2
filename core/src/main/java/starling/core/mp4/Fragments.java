package starling.core.mp4;

import java.io.IOException;
import java.util.Arrays;
import starling.core.recording.FileTail;
import starling.core.recording.MediaFile;

/** Holds samples and appends them as fragments; keeps the file's head such that any reader of fragmented MP4 knows its tracks. */
final class Fragments {
    private static final byte[] NONE = {};
    /** One frame may be larger. */
    private static final int MAX_BYTES = 1 << 20;

    final HeldSamples video = new HeldSamples(Track.VIDEO);
    final HeldSamples audio = new HeldSamples(Track.AUDIO);
    /** Where the first one is. */
    final int first;
    private final MediaFile file;
    private final FileTail tail;
    private final FragmentHead head = new FragmentHead();
    private int written;
    /** The sample entry of the pictures that are held, of those written last, and of the first. */
    private byte[] entry = NONE;
    private byte[] writtenEntry = NONE;
    private byte[] firstEntry = NONE;
    private long audioEndTicks;

    Fragments(MediaFile file, int moovBytes) {
        this.file = file;
        this.tail = new FileTail(file);
        this.first = FileHead.LENGTH + moovBytes + PlainEnd.MDAT_HEAD;
    }

    /** Of the pictures from now on; all in a fragment have the same. */
    void describeVideo(byte[] sampleEntry) throws IOException {
        if (video.count() > 0 && !Arrays.equals(entry, sampleEntry)) {
            flush();
        }
        entry = sampleEntry;
    }

    boolean isEmpty() {
        return video.count() + audio.count() == 0;
    }

    /** To be called after each sample. */
    void flushIfFull() throws IOException {
        if (Math.max(video.count(), audio.count()) == HeldSamples.MAX_SAMPLES
                || video.length() + audio.length() >= MAX_BYTES) {
            flush();
        }
    }

    /** If it fails, what was held is lost. */
    void flush() throws IOException {
        if (isEmpty()) {
            return;
        }
        try {
            describeTracks();
            boolean changed = video.count() > 0 && !Arrays.equals(entry, writtenEntry);
            tail.write(head.b, 0, head.write(written + 1, video, audio, changed ? entry : NONE));
            tail.write(video.array(), 0, video.length());
            tail.write(audio.array(), 0, audio.length());
            tail.complete();
            written++;
            writtenEntry = changed ? entry : writtenEntry;
            audioEndTicks = audio.count() > 0 ? audio.endTicks() : audioEndTicks;
        } finally {
            video.clear();
            audio.clear();
        }
    }

    /** Of the sound that is written or held. */
    long audioEndTicks() {
        return audio.count() > 0 ? audio.endTicks() : audioEndTicks;
    }

    /** Whether a picture is written or held, so that others may refer to it. */
    boolean hasPictures() {
        return video.count() > 0 || writtenEntry.length > 0;
    }

    int heldBytes() {
        return video.heldBytes() + audio.heldBytes() + head.b.length;
    }

    private void describeTracks() throws IOException {
        boolean newVideo = video.count() > 0 && writtenEntry.length == 0;
        boolean newAudio = audio.count() > 0 && audioEndTicks == 0;
        if (!newVideo && !newAudio) {
            return;
        }
        firstEntry = newVideo ? entry : firstEntry;
        byte[] bytes = FileHead.growing(first, firstEntry, newAudio || audioEndTicks > 0);
        if (tail.size() > 0) {
            file.overwrite(0, bytes, 0, bytes.length);
            return;
        }
        tail.write(bytes, 0, bytes.length);
        FileHead.reserve(tail, first - bytes.length);
        tail.complete();
    }
}
