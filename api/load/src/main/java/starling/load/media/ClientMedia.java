package starling.load.media;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import starling.core.media.MediaKind;
import starling.core.rtcp.NtpTime;
import starling.core.rtcp.ReportBlock;
import starling.core.rtcp.RtcpReader;
import starling.core.rtcp.RtcpWriter;
import starling.core.rtp.RtpHeader;
import starling.core.srtp.SrtpMasterKeys;
import starling.core.srtp.SrtpReceiver;
import starling.core.srtp.SrtpSender;
import starling.load.speech.SpeechStamp;
import starling.load.stats.DelayHistogram;
import starling.load.stats.DownlinkStats;
import starling.load.stats.LoopStats;
import starling.load.stats.PauseStats;
import starling.load.stats.UrlStats;

/**
 * One client's RTP and RTCP behind its finished DTLS handshake: sends its tracks, counts what it receives, reports once a
 * second, asks for a key frame while a video track has shown none. Belongs to one media loop.
 */
public final class ClientMedia {
    private static final long SECOND = 1_000_000_000L;
    private static final long GAP_NANOS = 100_000_000L;
    /** A sender that is never late has no longer time between two packets. */
    private static final long SEND_GAP_NANOS = 40_000_000L;
    private static final long KEY_FRAME_REQUEST_NANOS = SECOND / 2;
    /** A standby that takes over skips more sequence numbers than this, and a short pause loses fewer. */
    private static final int JUMP = 4_096;

    /** Where datagrams go. */
    public interface Output {
        void send(byte[] b, int off, int len);
    }

    private final SrtpSender sender;
    private final SrtpReceiver receiver;
    private final LoopStats stats;
    private final UrlStats urlStats;
    private final @Nullable Downlink downlink;
    private final Output out;
    private final List<SendingTrack> sending;
    private final List<ReceivedTrack> received = new ArrayList<>();
    private final Map<Long, RelayedTrack> relayed = new HashMap<>();
    private final RtcpReader reader = new RtcpReader();
    private final byte[] buffer = new byte[2_048];
    private ObjIntConsumer<byte[]> stamps = (b, off) -> {};
    private ReceivedTrack last;
    private int transportSequence;
    private int wanted;
    private boolean mendsPictures;
    private boolean continuous;
    private long nextReportNanos;

    /**
     * @param keys of a handshake in which this client was the DTLS client
     * @param url number of this client's signaling URL
     * @param downlink null if the server is told nothing of the client's line
     */
    public ClientMedia(SrtpMasterKeys keys, List<SendingTrack> sending, LoopStats stats, int url,
            @Nullable Downlink downlink, Output out, long nowNanos) {
        sender = new SrtpSender(keys.profile(), keys.clientKey(), keys.clientSalt());
        receiver = new SrtpReceiver(keys.profile(), keys.serverKey(), keys.serverSalt());
        this.sending = sending;
        this.stats = stats;
        this.urlStats = stats.urls[url];
        this.downlink = downlink;
        this.out = out;
        nextReportNanos = nowNanos + SECOND / 10;
    }

    public List<SendingTrack> sending() {
        return sending;
    }

    /** The track that sends an external encoder's packets on this section. */
    public RelayedTrack relayed(TrackPlan.Section section) {
        return relayed.computeIfAbsent(section.ssrc(),
                ssrc -> new RelayedTrack(section, sender, (b, length) -> out.send(b, 0, length)));
    }

    /** What came through its thin line, if it has one. */
    public Optional<DownlinkStats> lineStats() {
        return Optional.ofNullable(downlink).map(Downlink::stats);
    }

    /** Passes on each received packet with the offset of its {@link PayloadStamp}. */
    public void watchStamps(ObjIntConsumer<byte[]> watcher) {
        stamps = watcher;
    }

    public int receivedTracks() {
        return received.size();
    }

    /** Those of them that are video. */
    public int receivedPictures() {
        return (int) received.stream().filter(track -> track.picture.isSeen()).count();
    }

    /** The client asks for this simulcast encoding of everybody. */
    public void want(int encoding, long nowNanos) {
        wanted = encoding;
        received.forEach(track -> track.picture.want(encoding, nowNanos));
    }

    /** How many pictures have not come in the encoding that the client asked for so long ago. */
    public long waits(long nanos, long nowNanos) {
        return received.stream().filter(track -> track.picture.waits(nanos, nowNanos)).count();
    }

    /** From now on it asks for a key frame, too, when a picture stands because a packet is missing. */
    public void mendPictures() {
        mendsPictures = true;
    }

    /** A standby has nominated its path. Each track may now continue, jump ahead once, or be replaced. */
    public void onNominated() {
        for (ReceivedTrack track : received) {
            track.mayJump = true;
        }
    }

    /** Whether the latest media packet continued a known SSRC without a jump. After a nomination, that tells a move from a takeover. */
    public boolean isContinuous() {
        return continuous;
    }

    /** Tracks that never play again from now on have been replaced, and have no pause. */
    public void expectNewSsrcs() {
        received.forEach(track -> track.playback.mayEnd());
    }

    /** How many tracks of this kind it can play at present. */
    public int playing(MediaKind kind, long nowNanos) {
        return (int) received.stream().filter(track -> track.picture.isSeen() == (kind == MediaKind.VIDEO)
                && track.playback.isPlaying(listened(nowNanos))).count();
    }

    /** Pauses that are over count no more. */
    public void watchPauses(long nowNanos) {
        received.forEach(track -> track.playback.watch(listened(nowNanos)));
    }

    /** Adds the longest pause of each track since {@link #watchPauses}. */
    public void countPauses(PauseStats pauses, long nowNanos) {
        for (ReceivedTrack track : received) {
            long nanos = track.playback.longestPauseNanos(listened(nowNanos));
            if (nanos >= 0) {
                (track.picture.isSeen() ? pauses.picture() : pauses.sound()).add(nanos);
            }
        }
    }

    /** The clock without the times in which the loop itself was away. */
    private long listened(long nowNanos) {
        return nowNanos - stats.stalledNanos;
    }

    /** Sends every packet that is due and the reports; returns when the next packet is. */
    public long sendDue(int window, long nowNanos) {
        long next = Long.MAX_VALUE;
        for (int i = 0; i < sending.size(); i++) {
            SendingTrack track = sending.get(i);
            while (track.nextNanos() <= nowNanos) {
                int length = track.write(buffer, 0, transportSequence++, window, nowNanos);
                out.send(buffer, 0, sender.context((int) track.ssrc()).protect(buffer, 0, length));
                stats.sentPackets++;
            }
            next = Math.min(next, track.nextNanos());
        }
        return next;
    }

    /** To be called some times a second. */
    public void onTick(long nowNanos) {
        if (nowNanos >= nextReportNanos) {
            nextReportNanos = nowNanos + SECOND;
            sendRtcp(ClientReports.write(buffer, sending, received, nowNanos));
        }
        int length = downlink == null ? 0 : downlink.report(buffer, ClientReports.ssrc(sending), nowNanos);
        if (length > 0) {
            sendRtcp(length);
        }
    }

    /**
     * A datagram that looks like RTP or RTCP by its first byte; decrypted in place.
     *
     * @param counting whether gaps count
     * @param window whose packets count
     * @return whether it was media, and new
     */
    public boolean onPacket(byte[] b, int off, int len, boolean counting, int window, long nowNanos) {
        boolean isRtcp = len > 1 && (b[off + 1] & 0xFF) >= 192 && (b[off + 1] & 0xFF) <= 223;
        if (isRtcp) {
            onRtcp(b, off, len, nowNanos);
            return false;
        }
        stats.receivedPackets++;
        urlStats.receivedPackets++;
        int plain = receiver.unprotectRtp(b, off, len);
        if (plain < 0) {
            if (plain == SrtpReceiver.REPLAYED) {
                stats.duplicates++;
            } else {
                stats.notAuthentic++;
            }
            return false;
        }
        if (downlink != null && !downlink.isNew(b, off, plain, window != 0, nowNanos)) {
            return false;
        }
        int end = off + plain - RtpHeader.paddingLength(b, off, plain);
        if (!PayloadStamp.isAt(b, off, end)) {
            stats.unknownPackets++;
            return false;
        }
        onStamped(track(RtpHeader.ssrc(b, off), nowNanos), b, off, end - PayloadStamp.LENGTH, counting, window,
                nowNanos);
        return true;
    }

    private void onStamped(ReceivedTrack track, byte[] b, int off, int stamp, boolean counting, int window,
            long nowNanos) {
        stamps.accept(b, stamp);
        boolean video = PayloadStamp.isVideo(b, stamp);
        int sequence = RtpHeader.sequenceNumber(b, off);
        continuous = track.sequence.started() && track.sequence.peek(sequence) - track.sequence.highest() < JUMP;
        track.sequence.unwrap(sequence);
        if (!continuous && track.mayJump && video) {
            track.mayJump = false;
            track.picture.onJump(b, stamp);
        }
        int speech = RtpHeader.payloadOffset(b, off) + 1;
        // Of somebody who does not speak nothing need come.
        boolean steady = video || SpeechStamp.isSteady(b, speech);
        countGap(track, PayloadStamp.number(b, stamp), PayloadStamp.sendNanos(b, stamp), counting && steady,
                nowNanos);
        if (video && !track.keyFrameSeen) {
            requestKeyFrame(track, PayloadStamp.isKeyFrame(b, stamp), nowNanos);
        }
        NumberWindow.Seen seen = track.numbers(PayloadStamp.encoding(b, stamp)).note(PayloadStamp.number(b, stamp));
        switch (seen) {
            case DUPLICATE -> {
                stats.duplicates++;
                return;
            }
            case LATE -> stats.late++;
            case NEWER -> {
            }
        }
        play(track, b, stamp, nowNanos);
        boolean counts = window != 0 && PayloadStamp.window(b, stamp) == window;
        if (video) {
            track.picture.onPacket(b, off, stamp, counts, nowNanos);
        } else if (window != 0) {
            track.speech.onPacket(b, speech, stamp + PayloadStamp.LENGTH - off, counts, nowNanos);
        }
        if (!counts) {
            return;
        }
        if (downlink != null) {
            downlink.count(b, off, stamp, nowNanos);
        }
        stats.windowPackets++;
        DelayHistogram delays = video ? stats.videoDelay : stats.audioDelay;
        delays.add(nowNanos - PayloadStamp.sendNanos(b, stamp));
        urlStats.windowPackets++;
        urlStats.delay.add(nowNanos - PayloadStamp.sendNanos(b, stamp));
        if (seen == NumberWindow.Seen.NEWER) {
            urlStats.inOrderDelay.add(nowNanos - PayloadStamp.sendNanos(b, stamp));
        }
    }

    private void play(ReceivedTrack track, byte[] b, int stamp, long nowNanos) {
        if (!PayloadStamp.isVideo(b, stamp)) {
            track.playback.onSound(listened(nowNanos));
            return;
        }
        track.playback.onPicture(PayloadStamp.number(b, stamp), PayloadStamp.isKeyFrame(b, stamp), listened(nowNanos));
        if (mendsPictures && track.playback.pausedNanos(listened(nowNanos)) >= KEY_FRAME_REQUEST_NANOS) {
            requestKeyFrame(track, false, nowNanos);
        }
    }

    private void countGap(ReceivedTrack track, int number, long sendNanos, boolean counting, long nowNanos) {
        long gap = nowNanos - track.lastArrivalNanos;
        long stalled = stats.stalledNanos - track.stalledBeforeNanos;
        long senderPaused = number == track.lastNumber + 1 ? sendNanos - track.lastSendNanos - SEND_GAP_NANOS : 0;
        // Often the same busy moment: subtracting both would hide the server's share.
        gap -= Math.max(stalled, senderPaused);
        if (counting && track.lastArrivalNanos != 0) {
            stats.longestGapNanos = Math.max(stats.longestGapNanos, gap);
            if (gap > GAP_NANOS) {
                stats.gaps++;
            }
        }
        track.stalledBeforeNanos = stats.stalledNanos;
        track.lastArrivalNanos = nowNanos;
        track.lastNumber = number;
        track.lastSendNanos = sendNanos;
    }

    private void requestKeyFrame(ReceivedTrack track, boolean isKeyFrame, long nowNanos) {
        track.keyFrameSeen = isKeyFrame;
        if (!isKeyFrame && nowNanos - track.lastKeyFrameRequestNanos >= KEY_FRAME_REQUEST_NANOS) {
            track.lastKeyFrameRequestNanos = nowNanos;
            sendRtcp(RtcpWriter.pli(buffer, 0, ClientReports.ssrc(sending), track.ssrc));
        }
    }

    private ReceivedTrack track(long ssrc, long nowNanos) {
        if (last != null && last.ssrc == ssrc) {
            return last;
        }
        last = find(ssrc);
        if (last == null) {
            last = new ReceivedTrack(ssrc, new ReceivedPicture(stats.encodings, wanted, nowNanos),
                    new ReceivedSpeech(stats.speech));
            received.add(last);
        }
        return last;
    }

    private ReceivedTrack find(long ssrc) {
        for (int i = 0; i < received.size(); i++) {
            if (received.get(i).ssrc == ssrc) {
                return received.get(i);
            }
        }
        return null;
    }

    private void onRtcp(byte[] b, int off, int len, long nowNanos) {
        int plain = receiver.unprotectRtcp(b, off, len);
        if (plain < 0) {
            stats.notAuthentic++;
            return;
        }
        reader.reset(b, off, plain);
        while (reader.next()) {
            switch (reader.kind()) {
                case SENDER_REPORT -> {
                    onSenderReport(nowNanos);
                    onReportBlocks();
                }
                case RECEIVER_REPORT -> onReportBlocks();
                case PLI -> onKeyFrameRequest(reader.mediaSsrc(), nowNanos);
                case FIR -> {
                    for (int i = 0; i < reader.firCount(); i++) {
                        onKeyFrameRequest(reader.firSsrc(i), nowNanos);
                    }
                }
                case NACK -> onNack();
                case TRANSPORT_CC -> stats.transportFeedbacks++;
                case SDES, BYE, REMB, XR, UNKNOWN, MALFORMED -> {
                }
            }
        }
    }

    private void onSenderReport(long nowNanos) {
        ReceivedTrack track = find(reader.senderSsrc());
        if (track != null) {
            track.lastSenderReport = NtpTime.middle(reader.ntpTime());
            track.lastSenderReportNanos = nowNanos;
        }
    }

    private void onReportBlocks() {
        for (int i = 0; i < reader.blockCount(); i++) {
            SendingTrack track = sent(ReportBlock.ssrc(reader.bytes(), reader.blockOffset(i)));
            if (track != null) {
                track.onReport();
            }
        }
    }

    private void onNack() {
        stats.negativeAcknowledgements++;
        SendingTrack track = sent(reader.mediaSsrc());
        RelayedTrack external = relayed.get(reader.mediaSsrc());
        if (track != null) {
            forEachMissing(missing -> repeat(track, missing));
        } else if (external != null) {
            forEachMissing(external::retransmit);
        }
    }

    private void forEachMissing(IntConsumer action) {
        for (int i = 0; i < reader.nackCount(); i++) {
            int first = reader.nackSequence(i);
            action.accept(first);
            for (int bits = reader.nackBitmask(i), next = 1; bits != 0; bits >>= 1, next++) {
                if ((bits & 1) != 0) {
                    action.accept((first + next) & 0xFFFF);
                }
            }
        }
    }

    private void repeat(SendingTrack track, int missing) {
        int length = track.repeat(buffer, 0, missing, transportSequence);
        if (length > 0) {
            transportSequence++;
            out.send(buffer, 0, sender.context((int) track.repairSsrc()).protect(buffer, 0, length));
        }
    }

    /** An encoder makes key frames of all its simulcast encodings, whichever was meant. */
    private void onKeyFrameRequest(long ssrc, long nowNanos) {
        SendingTrack asked = sent(ssrc);
        for (int i = 0; asked != null && i < sending.size(); i++) {
            if (sending.get(i).kind() == MediaKind.VIDEO) {
                sending.get(i).requestKeyFrame(nowNanos);
            }
        }
    }

    private SendingTrack sent(long ssrc) {
        for (int i = 0; i < sending.size(); i++) {
            if (sending.get(i).ssrc() == ssrc) {
                return sending.get(i);
            }
        }
        return null;
    }

    private void sendRtcp(int length) {
        out.send(buffer, 0, sender.protectRtcp(buffer, 0, length));
    }
}
