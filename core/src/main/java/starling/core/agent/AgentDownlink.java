package starling.core.agent;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.audio.AudioReorderBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.HeaderExtension;
import starling.core.media.SendTrack;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.spotlight.VoiceActivity;

/** Turns the RTP packets for an agent into its audio frames, and reports who starts and stops speaking. Not thread safe. */
@NullMarked
public final class AgentDownlink {
    private static final int LEVEL_BITS = 0x7F;
    private static final int NO_LEVEL = 0xFF;

    private final class Sender implements AudioReorderBuffer.Output {
        private final ConnectionId id;
        private final VoiceActivity voice;
        private final AudioReorderBuffer order = new AudioReorderBuffer(this);
        private long newestSequence = -1;
        private boolean speaking;

        Sender(ConnectionId id, long nowNanos) {
            this.id = id;
            this.voice = new VoiceActivity(id, nowNanos);
        }

        @Override
        public void onRtp(byte[] b, int offset, int length, long arrivalNanos) {
            long extension = RtpExtensions.unsigned(b, offset, HeaderExtension.AUDIO_LEVEL.id());
            frames.audio(id, RtpHeader.timestamp(b, offset), extension < 0 ? NO_LEVEL : (int) (extension & LEVEL_BITS),
                    b,
                    RtpHeader.payloadOffset(b, offset), RtpHeader.payloadLength(b, offset, length));
        }
    }

    private final AgentFrames frames;
    private long[] ssrcs = {};
    private Sender[] senders = {};

    public AgentDownlink(AgentFrames frames) {
        this.frames = frames;
    }

    /** @param tracks all that the agent receives, by ascending SSRC */
    public void onTracks(List<SendTrack> tracks, long nowNanos) {
        long[] nextSsrcs = tracks.stream().mapToLong(track -> track.media().ssrc()).toArray();
        for (int i = 0; i < senders.length; i++) {
            if (Arrays.binarySearch(nextSsrcs, ssrcs[i]) < 0) {
                senders[i].order.flush();
                report(senders[i], false);
            }
        }
        senders = tracks.stream().map(track -> {
            int known = Arrays.binarySearch(ssrcs, track.media().ssrc());
            return known >= 0 ? senders[known] : new Sender(track.source().connection(), nowNanos);
        }).toArray(Sender[]::new);
        ssrcs = nextSsrcs;
    }

    /** Audio may wait for a retransmission. Speech detection does not, so that an interruption is reported at once. */
    public void onRtp(byte[] b, int offset, int length, long nowNanos) {
        int index = Arrays.binarySearch(ssrcs, RtpHeader.ssrc(b, offset));
        int payloadLength = RtpHeader.payloadLength(b, offset, length);
        if (index < 0) {
            return;
        }
        Sender sender = senders[index];
        int number = RtpHeader.sequenceNumber(b, offset);
        long sequence = sender.newestSequence < 0
                ? number
                : sender.newestSequence + (short) (number - sender.newestSequence);
        if (sequence > sender.newestSequence && payloadLength > 0) {
            long extension = RtpExtensions.unsigned(b, offset, HeaderExtension.AUDIO_LEVEL.id());
            int level = extension < 0 ? -1 : (int) (extension & LEVEL_BITS);
            sender.voice.onPacket(level, extension > LEVEL_BITS, payloadLength, nowNanos);
        }
        sender.newestSequence = Math.max(sender.newestSequence, sequence);
        sender.order.add(sequence, b, offset, payloadLength > 0 ? length : 0, nowNanos);
    }

    /** Speech and the wait for a retransmission also end without a packet, as with DTX or a mute. */
    public void reportSpeakers(long nowNanos) {
        for (Sender sender : senders) {
            sender.order.release(nowNanos);
            report(sender, sender.voice.isSpeaking(nowNanos));
        }
    }

    private void report(Sender sender, boolean speaking) {
        if (sender.speaking != speaking) {
            sender.speaking = speaking;
            frames.speaking(sender.id, speaking);
        }
    }
}
