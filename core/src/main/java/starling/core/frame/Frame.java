package starling.core.frame;

import starling.core.media.MediaKind;

/**
 * One picture, or one packet of sound, as a container holds it: H.264 and H.265 as Annex B, AV1 as OBUs with their sizes. Reused:
 * valid until {@link ConnectionFrames} is told or asked anything more.
 */
public final class Frame {
    final MediaKind kind;
    byte[] bytes;
    int offset;
    int length;
    /** {@code width << 16 | height} of a key frame. */
    int size;
    /** When the first of it came to the server. */
    long arrivalNanos;
    /** Its RTP time, see {@link TrackClock#media}. */
    long mediaNanos;
    long timeNanos;
    long presentationNanos;

    Frame(MediaKind kind) {
        this.kind = kind;
    }

    public MediaKind kind() {
        return kind;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int offset() {
        return offset;
    }

    public int length() {
        return length;
    }

    /**
     * When it was captured, on the server's monotonic clock and as good as the sender told: the same for sound and picture of the same
     * moment. At least a millisecond after the frame of the same track before, and never before any frame given out.
     */
    public long timeNanos() {
        return timeNanos;
    }

    /** When it is shown. Equals {@link #timeNanos} except for a B-frame, which is shown before frames that were given out earlier. */
    public long presentationNanos() {
        return presentationNanos;
    }

    /** Whether a decoder can begin here; always with sound. */
    public boolean isKeyFrame() {
        return kind == MediaKind.AUDIO || size != 0;
    }

    /** In pixels; 0 if it is no key frame. */
    public int width() {
        return size >>> 16;
    }

    /** In pixels; 0 if it is no key frame. */
    public int height() {
        return size & 0xFFFF;
    }
}
