package starling.media.engine.speech;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.spotlight.FocusCandidate;
import starling.core.spotlight.HeardSpeaker;
import starling.core.spotlight.SpeechGate;
import starling.core.spotlight.VoiceActivity;
import starling.media.engine.SpeechEvents;
import starling.media.engine.SpeechOrder;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;

/** Who is heard of one channel's members on this loop: all of them, unless there is an order. */
final class ChannelSpeech implements TimerWheel.Expiry, SpeechGate.Reports {
    private static final int VOICE_FLAG = 0x80;
    private static final int LEVEL = 0x7F;

    private final LoopTools tools;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private final Set<Voice> voices = new HashSet<>();
    /** These two are null without an order. */
    private SpeechGate gate;
    private SpeechEvents events;
    private Set<ConnectionId> focused = Set.of();

    ChannelSpeech(LoopTools tools) {
        this.tools = tools;
    }

    /** Replaces the one before. */
    void order(SpeechOrder order) {
        long nowNanos = tools.nowNanos();
        if (gate == null) {
            gate = new SpeechGate(order.number());
        } else if (events != order.events()) {
            gate.tellAgain(nowNanos);
        }
        events = order.events();
        gate.setNumber(order.number(), nowNanos);
        gate.onPublished(order.heard(), nowNanos);
        focused = order.focused();
        voices.forEach(voice -> voice.focused(focused.contains(voice.connection()), nowNanos));
        schedule();
    }

    /** Whether there is an order, and these are told. */
    boolean tells(SpeechEvents told) {
        return gate != null && events == told;
    }

    void withdraw() {
        gate = null;
        events = null;
        focused = Set.of();
        tools.timers().cancel(timer);
        voices.forEach(Voice::forget);
    }

    boolean hasOrder() {
        return gate != null;
    }

    boolean isUsed() {
        return hasOrder() || !voices.isEmpty();
    }

    void add(Voice voice) {
        voices.add(voice);
        voice.focused(focused.contains(voice.connection()), tools.nowNanos());
    }

    void remove(Voice voice) {
        voices.remove(voice);
        if (voice.speaker() != null) {
            gate.leave(voice.speaker(), tools.nowNanos());
            voice.speaker(null);
            schedule();
        }
    }

    /** A packet with sound, in its order: what {@link SpeechGate#onPacket} says of it. */
    int onPacket(Voice voice, PacketBuffer packet, long nowNanos) {
        VoiceActivity detector = voice.detector(nowNanos);
        if (gate == null && detector == null) {
            return 0;
        }
        byte[] b = packet.bytes;
        int off = packet.offset;
        // RFC 6464 section 3
        int told = (int) RtpExtensions.unsigned(b, off, HeaderExtension.AUDIO_LEVEL.id());
        boolean flag = told >= 0 && (told & VOICE_FLAG) != 0;
        int level = told < 0 ? told : told & LEVEL;
        int length = RtpHeader.payloadLength(b, off, packet.length);
        if (detector != null) {
            detector.onPacket(level, flag, length, nowNanos);
        }
        if (gate == null) {
            return 0;
        }
        if (voice.speaker() == null) {
            voice.speaker(gate.join(voice.connection(), nowNanos));
        }
        int before = gate.onPacket(voice.speaker(), level, flag, length, nowNanos);
        schedule();
        return before;
    }

    /** Whether the others get its sound at this moment. */
    boolean hears(Voice voice) {
        return gate == null || voice.speaker() != null && voice.speaker().isHeard();
    }

    private void schedule() {
        tools.timers().schedule(timer, gate.nextDeadlineNanos());
    }

    @Override
    public void onTimer(long nowNanos) {
        gate.onTimer(nowNanos, this);
        schedule();
    }

    @Override
    public void heard(List<HeardSpeaker> speakers) {
        try {
            events.heard(tools.loop(), speakers);
        } catch (RuntimeException | Error e) {
            tools.onDefect(e);
        }
    }

    @Override
    public void candidates(List<FocusCandidate> candidates) {
        try {
            events.candidates(candidates);
        } catch (RuntimeException | Error e) {
            tools.onDefect(e);
        }
    }
}
