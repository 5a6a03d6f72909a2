package starling.media.recording;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import starling.core.buffer.PacketBuffer;
import starling.core.frame.ConnectionFrames;
import starling.core.frame.Frame;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.core.member.RecordingFormat;
import starling.core.sdp.CodecFormat;

/** Makes frames of what a tap tells of one connection, also where its sender begins anew or another encoding takes over. */
final class TappedFrames {
    /** Null if it sends no pictures that a file can hold. */
    final Codec video;
    private final ConnectionFrames frames;
    /** By the kind's ordinal; null: not taken. */
    private final Track[] tracks = new Track[MediaKind.values().length];
    private final AtomicLong lost;
    private long bytes;
    private long lostPictures;

    private static final class Track {
        /** Whose numbers its packets have; -1 before the first. */
        private int stream = -1;
        /** The sender's clock, if it was told since the last packet: then it belongs to the next one. */
        private boolean clockIsNew;
        private long ntp;
        private long rtp;
        private long clockArrivalNanos;
    }

    /** @param lost counts packets that never got here */
    TappedFrames(Member member, RecordingFormat format, AtomicLong lost) {
        this.lost = lost;
        List<Codec> codecs = member.formats().stream().map(CodecFormat::codec).filter(format::holds).toList();
        for (Codec codec : codecs) {
            tracks[codec.kind().ordinal()] = new Track();
        }
        video = codecs.stream().filter(codec -> codec.kind() == MediaKind.VIDEO).findFirst().orElse(null);
        frames = new ConnectionFrames(codecs, true);
    }

    boolean hasAudio() {
        return tracks[MediaKind.AUDIO.ordinal()] != null;
    }

    void onPacket(MediaKind kind, PacketBuffer packet) {
        Track track = tracks[kind.ordinal()];
        if (track == null) {
            return;
        }
        int stream = packet.generation << 2 | packet.encoding;
        if (track.stream != stream) {
            if (track.stream != -1) {
                restart(kind, track);
            }
            track.stream = stream;
        }
        track.clockIsNew = false;
        bytes += packet.length;
        frames.onPacket(kind, packet);
    }

    private void restart(MediaKind kind, Track track) {
        frames.restart(kind);
        if (track.clockIsNew) {
            frames.onSenderReport(kind, track.ntp, track.rtp, track.clockArrivalNanos);
        }
    }

    void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
        Track track = tracks[kind.ordinal()];
        if (track != null) {
            track.clockIsNew = true;
            track.ntp = ntp;
            track.rtp = rtp;
            track.clockArrivalNanos = arrivalNanos;
            frames.onSenderReport(kind, ntp, rtp, arrivalNanos);
        }
    }

    /** Nothing more comes. */
    void finish() {
        frames.finish();
    }

    /** The next one, valid until anything else is called; null: there is none at present. */
    Frame poll(long nowNanos) {
        return frames.poll(nowNanos);
    }

    /** Whether the sender is to be asked for a key frame, as something is missing. */
    boolean pollKeyFrameRequest(long nowNanos) {
        return frames.pollKeyFrameRequest(nowNanos);
    }

    /** Memory that is taken by what waits. */
    int heldBytes() {
        return frames.heldBytes();
    }

    /** Keeps no memory but for what waits. */
    void trim() {
        frames.trim();
    }

    /**
     * Memory is short: everything that is whole can be polled now, and the rest is forgotten.
     *
     * @return pictures that are lost
     */
    int giveUp() {
        long before = frames.droppedPictures();
        frames.giveUp();
        int more = (int) (frames.droppedPictures() - before);
        lostPictures += more;
        return more;
    }

    /**
     * What the files' metadata tell. Bytes are all that came, headers included.
     *
     * @param leftOut frames that were polled, but not written
     */
    ObjectNode stats(long leftOut) {
        return JsonNodeFactory.instance.objectNode().put("total_received_bytes", bytes)
                .put("total_unrecorded_packets", lost.get()).put("total_unrecorded_pictures", lostPictures + leftOut);
    }
}
