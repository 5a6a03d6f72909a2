package starling.media.engine.track;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.media.HeaderExtension;
import starling.core.media.SourceKey;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.stream.ParameterSupply;
import starling.core.stream.ReceiveStream;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaState;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.route.ReceiverFeedback;
import starling.media.engine.route.SenderClock;
import starling.media.engine.route.Source;
import starling.media.engine.route.SourceTable;
import starling.media.engine.route.Upstream;
import starling.media.engine.speech.Voice;
import starling.media.engine.way.ConnectionCounters;
import starling.media.engine.way.SessionTools;

/**
 * One encoding of a track a client sends, without simulcast the only one: turns decrypted packets into the forward form and hands them to
 * its source. The SSRC is the one of the first packet; another one takes over once the first has fallen silent. Used by the loop's thread
 * alone.
 */
final class IncomingEncoding implements Upstream {
    private static final long SILENCE_NANOS = 1_000_000_000L;
    /** Clocks run evenly: what is told more often tells nothing new, but would cost every receiver, loop and node something. */
    private static final long REPORT_NANOS = 200_000_000L;
    private static final int FORWARDED = HeaderExtension.forwardedBits();

    private final IncomingTrack track;
    private final SourceKey key;
    private final SourceTable sources;
    private final SessionTools session;
    private final LoopTools tools;
    private final ConnectionCounters counters;
    /** Null for video. */
    private final Voice voice;
    private Source source;
    private ReceiveStream stream;
    /** Null for video, and until the first packet. */
    private @Nullable AudioUplink audio;
    /** Null unless the sender has told parameter sets in its description. */
    private @Nullable ParameterSupply parameters;
    private long ssrc = -1;
    private long rtxSsrc = -1;
    private long latestNanos;
    /** When the source was told the sender's clock; meaningless while {@link #reported} is false. */
    private long reportedNanos;
    private boolean reported;
    /** The clock of a sender whom nobody hears, so that nobody is told of it; null: there is nothing to tell. */
    private SenderClock untold;
    /** Whether nothing goes on to the source. */
    private boolean withheld;
    /** Whether that ends with the next packet, by a numbering of its own: nobody misses what was withheld, and pictures begin with a key frame. */
    private boolean resumes;
    /** Lower numbers are of the time in which it was withheld; -1: that of the next packet. */
    private long passedFrom;
    private int fecPercent;

    IncomingEncoding(IncomingTrack track, SourceKey key, SourceTable sources, SessionTools session) {
        this.track = track;
        this.voice = track.voice();
        this.key = key;
        this.sources = sources;
        this.session = session;
        this.tools = session.loop();
        this.counters = session.counters();
    }

    /**
     * Others can receive it from now on, and may ask for a key frame at once.
     *
     * @param sender the client's address
     */
    void publish(Object sender) {
        source = sources.publish(key, this, sender);
        source.codec(track.track().codec());
    }

    /** In place of {@link #publish}: it goes on from what another node has got. */
    void resume(MediaState.Encoding state, Object sender) {
        long nowNanos = tools.nowNanos();
        state.stream().ifPresent(known -> {
            ssrc = known.ssrc();
            rtxSsrc = state.rtxSsrc();
            latestNanos = nowNanos;
            begin(new ReceiveStream(track.track(), known, nowNanos));
        });
        source = state.stream().isPresent() && track.isVideo()
                ? sources.resume(key, this, sender, state.stream().get().highest())
                : sources.publish(key, this, sender);
        source.codec(track.track().codec());
    }

    private void begin(ReceiveStream first) {
        stream = first;
        audio = track.isVideo() ? null : new AudioUplink(session, first, this::forward);
    }

    @Nullable
    AudioUplink audio() {
        return audio;
    }

    MediaState.Encoding state() {
        return new MediaState.Encoding(stream == null ? Optional.empty() : stream.state(), rtxSsrc);
    }

    IncomingTrack track() {
        return track;
    }

    Source source() {
        return source;
    }

    /** When the latest packet came; meaningless before the first. */
    long latestNanos() {
        return latestNanos;
    }

    /** Null until the first packet. */
    ReceiveStream stream() {
        return stream;
    }

    /** -1 until the first packet. */
    long ssrc() {
        return ssrc;
    }

    /** Whether a packet of that SSRC is one of this encoding, or of its retransmissions. */
    boolean has(long packetSsrc) {
        return packetSsrc == ssrc || packetSsrc == rtxSsrc;
    }

    /** Whether nobody is to get anything of it from now on. It is received and reported on all the same. */
    void withhold(boolean all) {
        resumes = withheld && !all;
        withheld |= all;
    }

    /** Takes a decrypted packet; true if the buffer is kept. */
    boolean onRtp(PacketBuffer packet, long nowNanos) {
        long packetSsrc = RtpHeader.ssrc(packet.bytes, packet.offset);
        int payloadType = RtpHeader.payloadType(packet.bytes, packet.offset);
        if (payloadType == track.track().rtx().payloadType()) {
            return onRtx(packet, packetSsrc, nowNanos);
        }
        // A retransmission from the time of a mute must not be the packet that ends it.
        boolean begins = packetSsrc != ssrc || resumes && stream.isNewest(packet);
        if (begins && !adopt(packetSsrc, nowNanos)) {
            return drop(LoopCounter.RTP_UNKNOWN_STREAM);
        }
        latestNanos = nowNanos;
        if (audio == null) {
            return forward(packet, stream.onRtp(packet, nowNanos), nowNanos);
        }
        int opus = track.track().media().payloadType();
        return payloadType == opus ? audio.onPlain(packet, nowNanos) : audio.onRed(packet, opus, nowNanos);
    }

    private boolean onRtx(PacketBuffer packet, long packetSsrc, long nowNanos) {
        if (stream == null || rtxSsrc >= 0 && packetSsrc != rtxSsrc) {
            return drop(LoopCounter.RTP_UNKNOWN_STREAM);
        }
        rtxSsrc = packetSsrc;
        counters.increment(ConnectionCounter.RECEIVED_RTP_RTX);
        long sequence = stream.onRtx(packet, nowNanos);
        if (sequence >= 0) {
            counters.increment(ConnectionCounter.RECOVERED_RTP);
            tools.counters().increment(LoopCounter.RTX_RECEIVED);
        }
        return forward(packet, sequence, nowNanos);
    }

    private boolean drop(LoopCounter why) {
        tools.counters().increment(why);
        return false;
    }

    /** @param sequence what the stream says of the packet: its number, or why it is to be dropped */
    private boolean forward(PacketBuffer packet, long sequence, long nowNanos) {
        if (sequence < 0) {
            boolean padding = sequence == ReceiveStream.PADDING_ONLY;
            return drop(padding ? LoopCounter.RTP_PADDING_ONLY : LoopCounter.RTP_DUPLICATE);
        }
        if (sequence < passedFrom) {
            return drop(LoopCounter.RTP_WITHHELD);
        }
        if (passedFrom < 0) {
            passedFrom = sequence;
        }
        boolean media = !packet.isEmpty();
        if (voice != null && media) {
            track.pulse().onSound(
                    RtpExtensions.unsigned(packet.bytes, packet.offset, HeaderExtension.AUDIO_LEVEL.id()));
        }
        if (voice != null && !withheld && !isHeard(packet, nowNanos)) {
            return drop(media ? LoopCounter.SOUND_UNHEARD : LoopCounter.RTP_PADDING_ONLY);
        }
        boolean endsPicture = media && RtpHeader.marker(packet.bytes, packet.offset);
        if (media && packet.keyFrame) {
            track.onKeyFrame(key.encoding(), packet, nowNanos);
        }
        if (withheld) {
            if (media) {
                track.onMedia(key.encoding(), endsPicture, nowNanos);
            }
            return drop(LoopCounter.RTP_WITHHELD);
        }
        if (media) {
            RtpExtensions.retain(packet, FORWARDED);
        } else {
            tools.counters().increment(LoopCounter.RTP_PADDING_ONLY);
        }
        if (parameters != null && !supply(parameters, packet, nowNanos)) {
            return drop(LoopCounter.RTP_DUPLICATE);
        }
        source.accept(packet, nowNanos);
        if (media) {
            track.onMedia(key.encoding(), endsPicture, nowNanos);
        }
        return true;
    }

    /** Sends them on before a key frame that lacks them. False: the packet is too old to have a number behind such. */
    private boolean supply(ParameterSupply offered, PacketBuffer packet, long nowNanos) {
        if (offered.isDue(packet)) {
            PacketBuffer sets = tools.packets().take();
            offered.write(packet, sets);
            source.accept(sets, nowNanos);
        }
        packet.sequence = offered.number(packet.sequence);
        return packet.sequence >= 0;
    }

    /** Whether others are to get this packet of sound; what comes before it has gone on then. */
    private boolean isHeard(PacketBuffer packet, long nowNanos) {
        if (!voice.admits(packet, nowNanos)) {
            return false;
        }
        if (untold != null) {
            source.onClock(untold);
            untold = null;
        }
        for (PacketBuffer early = voice.pollEarly(); early != null; early = voice.pollEarly()) {
            RtpExtensions.retain(early, FORWARDED);
            source.accept(early, nowNanos);
        }
        return true;
    }

    private boolean adopt(long packetSsrc, long nowNanos) {
        if (packetSsrc != ssrc) {
            if (stream != null && nowNanos - latestNanos < SILENCE_NANOS) {
                return false;
            }
            ssrc = packetSsrc;
            rtxSsrc = track.track().rtx().ssrc();
        }
        flush(nowNanos);
        passedFrom = resumes ? -1 : 0;
        withheld &= !resumes;
        resumes = false;
        boolean restarted = stream != null;
        begin(new ReceiveStream(track.track(), packetSsrc));
        boolean told = track.track().parameterSets().exist() && !track.isSimulcast();
        parameters = told ? new ParameterSupply(track.track()) : null;
        reported = false;
        untold = null;
        if (restarted && voice != null) {
            voice.restart();
        }
        if (restarted) {
            source.restart(nowNanos);
        }
        return true;
    }

    private void flush(long nowNanos) {
        if (audio != null) {
            audio.flush(nowNanos);
        }
    }

    /**
     * After an outage, a key frame has priority over retransmissions. libwebrtc has forgotten the oldest packets by then, and would send the
     * others before any new frame. Requires a {@link #stream}.
     */
    void checkOutage(long nowNanos) {
        long outageNanos = stream.pollOutageNanos();
        if (outageNanos > 0) {
            stream.postponeNacks(source.onOutage(outageNanos, nowNanos));
            track.onOutage(nowNanos);
        }
    }

    /** A sender report about the present stream. */
    void onSenderReport(long ntp, long rtp, long nowNanos) {
        stream.onSenderReport(ntp, nowNanos);
        if (!reported || nowNanos - reportedNanos >= REPORT_NANOS) {
            reported = true;
            reportedNanos = nowNanos;
            SenderClock clock = new SenderClock(ntp, rtp, nowNanos);
            if (voice == null || voice.isHeard()) {
                source.onClock(clock);
            } else {
                untold = clock;
            }
        }
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    public void requestKeyFrame(long nowNanos) {
        track.requestKeyFrame(key.encoding(), nowNanos);
    }

    @Override
    public void onKeyFrameGivenUp(long nowNanos) {
        track.onKeyFrameGivenUp(key.encoding(), nowNanos);
    }

    @Override
    public void onFeedback(int combined, long nowNanos) {
        if (track.isVideo()) {
            track.onLimit(combined, nowNanos);
        } else {
            fecPercent = combined == ReceiverFeedback.NO_FEC ? 0 : combined;
        }
    }

    /** The loss of receivers that only the sender's in-band FEC can repair. */
    int fecPercent() {
        return fecPercent;
    }

    @Override
    public void onWatched(long nowNanos) {
        track.onWatched(nowNanos);
    }

    void close() {
        flush(tools.nowNanos());
        sources.unpublish(source, this);
    }
}
