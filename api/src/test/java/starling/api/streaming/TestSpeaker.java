package starling.api.streaming;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import starling.core.buffer.PacketBuffer;
import starling.core.conf.SettingsReader;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.core.member.MemberNames;
import starling.core.rtp.RtpHeader;
import starling.core.terms.ConnectReader;
import starling.core.terms.Overrides;
import starling.media.engine.MediaTap;
import starling.media.engine.Tapping;
import starling.media.streaming.AudioStreamingPort;

/** Somebody whose packets go into a tap as a media loop would put them, and who keeps what becomes of them. */
final class TestSpeaker implements AudioStreamingPort.Listener, Tapping {
    /** 20 ms by its first byte. */
    private static final byte TOC = (byte) 0xF8;

    final Member member;
    final List<String> results = new CopyOnWriteArrayList<>();
    final List<String> failures = new CopyOnWriteArrayList<>();
    private final PacketBuffer packet = new PacketBuffer();
    private volatile Optional<MediaTap> tap = Optional.empty();

    TestSpeaker(String language) throws Exception {
        ConnectionId id = new ConnectionId(SessionId.random(new SecureRandom()).value());
        Fields connect = new Fields(Json.object().put("role", "sendonly").put("channel_id", "r\u00e4um 1")
                .put("audio_streaming_language_code", language));
        member = new ConnectReader(connect, SettingsReader.read("", "").settings().signaling()).read(id).orElseThrow()
                .member(id, Overrides.NONE, MemberNames.USUAL);
    }

    Optional<Tapping> tap(MediaTap by) {
        tap = Optional.of(by);
        return Optional.of(this);
    }

    boolean isTapped() {
        return tap.isPresent();
    }

    void say(int bytes) {
        RtpHeader.writeFixed(packet.bytes, packet.offset, 111, false, 0, 0, 1);
        packet.bytes[packet.offset + RtpHeader.FIXED_SIZE] = TOC;
        packet.length = RtpHeader.FIXED_SIZE + bytes;
        packet.sequence++;
        packet.arrivalNanos = System.nanoTime();
        tap.ifPresent(open -> open.onPacket(MediaKind.AUDIO, packet));
    }

    @Override
    public void onResult(JsonText result) {
        results.add(result.toString());
    }

    @Override
    public void onFailed(String reason, boolean retrying) {
        failures.add((retrying ? "again: " : "given up: ") + reason);
    }

    @Override
    public void requestKeyFrame() {
        throw new AssertionError("sound needs no key frame");
    }

    @Override
    public void close() {
        tap = Optional.empty();
    }
}
