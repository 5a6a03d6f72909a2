package starling.media.forwarding;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import starling.core.buffer.PacketBuffer;
import starling.core.forwarding.ForwardedConnection;
import starling.core.forwarding.ForwardingTarget;
import starling.core.forwarding.TrackPosition;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;

/** Sends what one connection sends to one receiver, on the connection's loop. */
final class RtpForwarder implements MediaTap, ForwardedConnection.Output {
    /** Video may be muted: then the answer has to do without what is read from it. */
    private static final long DESCRIPTION_MILLIS = 1_000;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final ForwardingTarget target;
    private final ForwardedConnection forwarded;
    private final Runnable check;
    /** By the kind's ordinal. */
    private final List<PlainPort> rtp = new ArrayList<>();
    private final List<PlainPort> rtcp = new ArrayList<>();
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(PacketBuffer.MAX_DATAGRAM);
    private final CompletableFuture<Tapping> tapping = new CompletableFuture<>();
    private final CompletableFuture<String> sdp = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /** As they were a tick ago at most. */
    private volatile List<TrackPosition> positions;
    /** Its connection has been on the move. */
    private volatile boolean travels;
    private volatile boolean goesOnElsewhere;

    /**
     * Opens its sockets.
     *
     * @param before where another node has left the tracks; none: forwarding begins here
     * @param check called on the loop several times a second
     * @throws IOException if there is no way to the target
     */
    RtpForwarder(ConnectionId connection, List<Codec> codecs, ForwardingTarget target, List<TrackPosition> before,
            long keyFrameNanos,
            Runnable check, long nowNanos) throws IOException {
        this.target = target;
        this.check = check;
        this.forwarded = new ForwardedConnection(connection, codecs, before, keyFrameNanos, RANDOM, this, nowNanos);
        this.positions = forwarded.positions();
        this.travels = !before.isEmpty();
        try {
            for (MediaKind kind : MediaKind.values()) {
                rtp.add(PlainPort.connect(new InetSocketAddress(target.address(), target.port(kind))));
                rtcp.add(PlainPort.connect(new InetSocketAddress(target.address(), target.port(kind) + 1)));
            }
        } catch (IOException e) {
            closePorts();
            throw e;
        }
        if (forwarded.isDescribed()) {
            sdp.complete(forwarded.sdp(target));
        } else {
            sdp.completeOnTimeout(forwarded.sdp(target), DESCRIPTION_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    ForwardingTarget target() {
        return target;
    }

    /** What the receiver must know. */
    CompletionStage<String> sdp() {
        return sdp;
    }

    /** It gets packets. */
    void begun(Tapping of) {
        tapping.complete(of);
    }

    /** Any thread: nothing more is sent soon after. */
    CompletionStage<Void> end() {
        tapping.thenAccept(Tapping::close);
        return ended;
    }

    /** Any thread: for the node that its connection is about to move to. */
    ForwardingLuggage pack() {
        travels = true;
        return new ForwardingLuggage(target.address().getHostAddress(), target.audioPort(), target.videoPort(),
                positions);
    }

    /** Whether it has come with its connection, or was packed to go with it. */
    boolean travels() {
        return travels;
    }

    /**
     * Any thread: its connection has moved away.
     *
     * @param handedOver whether the other node goes on: then the receiver must hear of no end
     */
    void leave(boolean handedOver) {
        goesOnElsewhere = handedOver;
        end();
    }

    @Override
    public void onPacket(MediaKind kind, PacketBuffer packet) {
        forwarded.onPacket(kind, packet);
    }

    @Override
    public void onClock(MediaKind kind, long ntp, long rtpTime, long arrivalNanos) {
        forwarded.onClock(kind, ntp, rtpTime, arrivalNanos);
    }

    @Override
    public long onTime(long nowNanos) {
        check.run();
        positions = forwarded.positions();
        if (!sdp.isDone() && forwarded.isDescribed()) {
            String described = forwarded.sdp(target);
            sdp.completeAsync(() -> described); // whoever waits for it has no business on this loop
        }
        Tapping source = tapping.getNow(null);
        if (forwarded.onTime(nowNanos) && source != null) {
            source.requestKeyFrame();
        }
        return nowNanos + ForwardedConnection.TICK_NANOS;
    }

    @Override
    public boolean sendRtp(MediaKind kind, byte[] packet, int length) {
        return rtp.get(kind.ordinal()).send(datagram(packet, length));
    }

    @Override
    public void sendRtcp(MediaKind kind, byte[] packet, int length) {
        rtcp.get(kind.ordinal()).send(datagram(packet, length));
    }

    private ByteBuffer datagram(byte[] packet, int length) {
        return datagram.clear().put(packet, 0, length).flip();
    }

    @Override
    public void onClosed(long nowNanos) {
        if (!goesOnElsewhere) {
            forwarded.end(nowNanos);
        }
        closePorts();
        ended.complete(null);
    }

    /** Only before it begins, or after its end. */
    void closePorts() {
        rtp.forEach(PlainPort::close);
        rtcp.forEach(PlainPort::close);
    }
}
