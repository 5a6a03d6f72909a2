package starling.core.forwarding;

import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.rtcp.RtcpWriter;
import starling.core.stream.SendStream;

/**
 * One track on its way to another program: one SSRC and one numbering, whatever the sender does. While nobody listens at its port it is held
 * back and only knocks there.
 */
final class ForwardedTrack {
    /** Kernels tell less often than this that a port is closed. */
    private static final long QUIET_NANOS = 1_200_000_000L;
    private static final int REPORT_BYTES = 128;

    private final Codec codec;
    private final long ssrc;
    private final SendStream stream;
    private final Continuation continuation;
    private final @Nullable Vp9Flattener vp9;
    private final ForwardedConnection.Output output;
    private final byte[] packet = new byte[PacketBuffer.MAX_DATAGRAM];
    private final byte[] report = new byte[REPORT_BYTES];

    /** What the packets are of; meaningless before the first. */
    private int encoding = -1;
    private int generation;
    /** Told by the sender, for the packets that follow. */
    private boolean clockTold;
    private long ntp;
    private long rtp;
    private long toldNanos;
    private boolean hasClock;

    private boolean flowing;
    private boolean waiting;
    private long waitingSince;
    private boolean refused;
    private long refusedNanos;

    /**
     * @param firstNumber random, 0..32767
     * @param before where another node has left it; null: it begins here
     */
    ForwardedTrack(ConnectionId connection, Codec codec, long ssrc, int firstNumber, @Nullable TrackPosition before,
            ForwardedConnection.Output output) {
        this.continuation = new Continuation(codec.clockRate(), before);
        this.codec = codec;
        this.vp9 = codec == Codec.VP9 ? new Vp9Flattener() : null;
        this.ssrc = ssrc;
        this.output = output;
        RtpStream media = new RtpStream(ForwardingSdp.payloadType(codec.kind()), ssrc);
        this.stream = new SendStream(new SendTrack(new TrackKey(connection, codec.kind()), "", codec, media,
                RtpStream.NONE, false, 0), firstNumber, 0);
    }

    MediaKind kind() {
        return codec.kind();
    }

    /** Whether its packets are sent at present. */
    boolean isFlowing() {
        return flowing;
    }

    /** Whether its receiver waits for it to go on where another node has left it. */
    boolean goesOn() {
        return continuation.isPending();
    }

    TrackPosition position() {
        return continuation.position(kind(), ssrc);
    }

    /** Whether nobody listens at its port. */
    boolean isRefused() {
        return refused;
    }

    /** Whether its time can be told in the sender's clock. */
    boolean hasClock() {
        return hasClock || clockTold;
    }

    /** How long there have been packets that were not sent. */
    long waitedNanos(long nowNanos) {
        if (!waiting) {
            waiting = true;
            waitingSince = nowNanos;
        }
        return nowNanos - waitingSince;
    }

    void onClock(long newNtp, long newRtp, long arrivalNanos) {
        clockTold = true;
        ntp = newNtp;
        rtp = newRtp;
        toldNanos = arrivalNanos;
    }

    /** Before anything is done with a packet: sees whether it goes on from the one before. */
    void follow(PacketBuffer p) {
        if (p.encoding != encoding || p.generation != generation) {
            if (encoding >= 0 && p.encoding != encoding) {
                stream.onEncodingChanged();
            } else if (encoding >= 0) {
                stream.onSourceChanged();
            }
            encoding = p.encoding;
            generation = p.generation;
            hasClock = false;
        }
        if (clockTold) {
            clockTold = false;
            hasClock = true;
            stream.onSourceReport(ntp, rtp, toldNanos);
        }
    }

    /** Leaves a packet out that comes before the first one sent. */
    void hold(PacketBuffer p) {
        stream.skip(p.sequence);
    }

    /** Sends it; after a new start of the sender video goes on with a key frame. */
    void forward(PacketBuffer p) {
        if (!stream.wants(p.keyFrame, p.arrivalNanos)) {
            return;
        }
        boolean first = !flowing;
        int length = p.isEmpty() ? 0 : rewrite(p);
        if (length == 0) {
            length = stream.skip(p.sequence) || kind() == MediaKind.AUDIO ? 0 : stream.fill(p.sequence, packet, 0);
        }
        if (length == 0) {
            return;
        }
        continuation.shift(packet, p);
        flowing = true;
        waiting = false;
        if (first) {
            report(p.arrivalNanos); // what comes before its clock would be placed by guess
        }
        if (!output.sendRtp(kind(), packet, length)) {
            refuse(p.arrivalNanos);
        }
    }

    private int rewrite(PacketBuffer p) {
        int length = stream.rewrite(p, packet, 0);
        return vp9 == null || length == 0 ? length : vp9.rewrite(packet, length, stream.isLate(p.sequence));
    }

    private void refuse(long nowNanos) {
        refused = true;
        refusedNanos = nowNanos;
        flowing = false;
        waiting = false;
    }

    /** Finds out whether somebody listens, by a packet that means nothing. True: somebody does from now on. */
    boolean knock(long nowNanos) {
        int length = RtcpWriter.receiverReport(report, 0, ssrc, 0);
        if (!output.sendRtp(kind(), report, length)) {
            refuse(nowNanos);
            return false;
        }
        boolean heard = refused && nowNanos - refusedNanos >= QUIET_NANOS;
        refused &= !heard;
        return heard;
    }

    /** Tells the sender's clock, if it is known. */
    void report(long nowNanos) {
        int length = writeReport(nowNanos);
        if (length > 0) {
            output.sendRtcp(kind(), report, length);
        }
    }

    private int writeReport(long nowNanos) {
        int length = stream.writeSenderReport(report, 0, nowNanos);
        if (length > 0) {
            continuation.shiftReport(report);
        }
        return length;
    }

    /** Tells that nothing more comes. */
    void end(long nowNanos) {
        int length = writeReport(nowNanos);
        length = length > 0 ? length : RtcpWriter.receiverReport(report, 0, ssrc, 0);
        output.sendRtcp(kind(), report, length + RtcpWriter.bye(report, length, ssrc));
    }
}
