package starling.media.recording;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import starling.core.buffer.PacketBuffer;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.Capabilities;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.VideoParameters;
import starling.core.rtcp.NtpTime;
import starling.core.rtp.RtpHeader;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.OpusParameters;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;

/** Somebody who sends 50 packets of sound and 10 pictures a second, each in one packet, and a report of each a second. */
final class TestSender implements Tapping {
    static final int STEP_MS = 20;
    private static final int REPORT_STEPS = 50;
    private static final int KEY_FRAME_BYTES = 60;

    final Member member;
    boolean hasAudio = true;
    boolean hasVideo = true;
    boolean makesKeyFrames = true;
    /** Whether packets say that they are the last of their picture. */
    boolean endsPictures = true;
    int frameSteps = 5;
    /** The distance of the key frames that nobody has requested, in frames. */
    int keyFrameDistance = Integer.MAX_VALUE;
    /** How long before it is sent the next video frame was captured. */
    IntSupplier captureDelayMs = () -> 0;
    Supplier<byte[]> audio = () -> new byte[]{(byte) 0xFC, (byte) this.steps, (byte) (this.steps >> 8)};
    /** The RTP payload of a key frame, or of another one. */
    Function<Boolean, byte[]> video = TestSender::emptyFrame;
    int keyFrameRequests;
    boolean closed;
    /** Null as long as nobody listens. */
    MediaTap tap;
    private final PacketBuffer packet = new PacketBuffer();
    private final int[] numbers = {65_530, 1_000};
    private final long[] clocks = {0xFFFF_FF00L, 77};
    private int generation = 4;
    private boolean keyFrameDue = true;
    private long steps;
    private int framesSinceKeyFrame;

    TestSender(Random random, String channel, Codec... codecs) {
        ConnectionId id = ConnectionId.random(random, 1);
        List<Codec> sent = List.of(codecs);
        boolean audio = sent.contains(Codec.OPUS);
        Optional<Codec> video = sent.stream().filter(codec -> codec != Codec.OPUS).findFirst();
        MediaTerms media = new MediaTerms(audio, OpusParameters.STANDARD, video.isPresent(), video.orElse(Codec.VP9),
                VideoParameters.NONE, 500);
        member = new Member(
                new Member.Ids(id, new ClientId("client"), new BundleId("bundle"), new ChannelId(channel)),
                Role.SENDONLY, audio, video.isPresent(), Stream.of(codecs).map(CodecFormat::standard).toList(),
                Member.Metadata.NONE, "", Optional.of(new Member.Details(media, Capabilities.NONE,
                        SimulcastTerms.STANDARD, JsonText.NONE, Optional.empty(), ForwardingFilters.NONE)));
    }

    String id() {
        return member.connectionId().value();
    }

    /** 20 ms are over. */
    void send(long nowNanos) {
        steps++;
        skip(STEP_MS);
        if (tap == null || closed) {
            return;
        }
        if (steps % REPORT_STEPS == 1) {
            report(nowNanos);
        }
        if (hasAudio) {
            sendSound(nowNanos);
        }
        if (hasVideo && steps % frameSteps == 0) {
            sendPicture(nowNanos);
        }
    }

    /** Time goes by. */
    void skip(int millis) {
        clocks[0] += 48L * millis;
        clocks[1] += 90L * millis;
    }

    void report(long nowNanos) {
        for (MediaKind kind : MediaKind.values()) {
            tap.onClock(kind, NtpTime.plusNanos(NtpTime.ofEpoch(1_000, 0), nowNanos), clocks[kind.ordinal()], nowNanos);
        }
    }

    private void sendSound(long nowNanos) {
        send(MediaKind.AUDIO, false, audio.get(), nowNanos);
    }

    private void sendPicture(long nowNanos) {
        boolean keyFrame = keyFrameDue || ++framesSinceKeyFrame >= keyFrameDistance;
        int delayMs = captureDelayMs.getAsInt();
        skip(-delayMs);
        send(MediaKind.VIDEO, keyFrame, video.apply(keyFrame), nowNanos);
        skip(delayMs);
        keyFrameDue = false;
        framesSinceKeyFrame = keyFrame ? 0 : framesSinceKeyFrame;
    }

    private static byte[] emptyFrame(boolean keyFrame) {
        byte[] payload = new byte[KEY_FRAME_BYTES];
        payload[0] = 0x10;
        payload[1] = (byte) (keyFrame ? 0 : 1);
        if (keyFrame) {
            byte[] sizes = {(byte) 0x9D, 0x01, 0x2A, 64, 0, 48, 0}; // 64x48
            System.arraycopy(sizes, 0, payload, 4, sizes.length);
        }
        return payload;
    }

    void send(MediaKind kind, boolean keyFrame, byte[] payload, long nowNanos) {
        packet.reset();
        int number = numbers[kind.ordinal()]++;
        RtpHeader.writeFixed(packet.bytes, packet.offset, 100, endsPictures, number & 0xFFFF, clocks[kind.ordinal()],
                1);
        System.arraycopy(payload, 0, packet.bytes, packet.offset + RtpHeader.FIXED_SIZE, payload.length);
        packet.length = RtpHeader.FIXED_SIZE + payload.length;
        packet.sequence = number;
        packet.generation = generation;
        packet.keyFrame = keyFrame;
        packet.arrivalNanos = nowNanos;
        tap.onPacket(kind, packet);
    }

    /** Goes on with other numbers and other clocks. */
    void restart() {
        generation++;
        keyFrameDue = true;
        numbers[0] += 30_000;
        numbers[1] -= 500;
        clocks[0] += 1L << 31;
        clocks[1] += 123_456_789;
    }

    @Override
    public void requestKeyFrame() {
        keyFrameRequests++;
        keyFrameDue |= makesKeyFrames;
    }

    @Override
    public void close() {
        closed = true;
    }
}
