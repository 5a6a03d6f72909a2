package starling.core.sdp;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;

/** A section in which a client plays: what it can be sent there. */
final class PlayedSection {
    private static final long SSRCS = 0xFFFF_FFF0L;

    private PlayedSection() {}

    /**
     * The header extensions that it may get. Not the dependency descriptor: its numbers would not go on where a sender of another codec came in
     * between, and clients do without it.
     */
    static Set<HeaderExtension> wanted(MediaKind kind, MediaOptions options) {
        Set<HeaderExtension> wanted = EnumSet
                .of(kind == MediaKind.AUDIO ? HeaderExtension.AUDIO_LEVEL : HeaderExtension.TRANSPORT_CC);
        if (options.absCaptureTime()) {
            wanted.add(HeaderExtension.ABS_CAPTURE_TIME);
        }
        if (kind == MediaKind.VIDEO && options.playoutDelay().isPresent()) {
            wanted.add(HeaderExtension.PLAYOUT_DELAY);
        }
        return wanted;
    }

    /** @param extensions that were accepted */
    static List<SendTrack> tracks(OfferedSection section, List<Codec> codecs, Set<HeaderExtension> extensions,
            ConnectionId player, MediaOptions options) {
        return codecs.stream().map(codec -> track(section, codec, extensions, player))
                .map(track -> track.with(options, section.said.redPayloadType(track.media().payloadType()))).toList();
    }

    private static SendTrack track(OfferedSection section, Codec codec, Set<HeaderExtension> extensions,
            ConnectionId player) {
        int payloadType = section.payloadType(codec);
        int repair = section.said.rtxPayloadType(payloadType);
        // Of one connection they have to differ, and that is all; ids of connections are random.
        long ssrc = 1 + Integer.toUnsignedLong(player.value().hashCode()) % SSRCS + 2 * section.kind.ordinal();
        boolean reports = section.said.hasFeedback(payloadType, "transport-cc");
        int bits = extensions.stream().filter(each -> each != HeaderExtension.TRANSPORT_CC || reports)
                .mapToInt(HeaderExtension::bit).sum();
        return new SendTrack(new TrackKey(player, section.kind), section.mid(), codec, new RtpStream(payloadType, ssrc),
                repair < 0 ? RtpStream.NONE : new RtpStream(repair, ssrc + 1),
                section.said.hasFeedback(payloadType, "nack"), bits);
    }

    /** The lines that tell the client which packets are meant. One stream for all sections, so that sound and picture stay together. */
    static List<String> lines(List<SendTrack> tracks) {
        SendTrack any = tracks.get(0);
        long ssrc = any.media().ssrc();
        String cname = " cname:" + any.cname();
        String msid = "a=msid:" + any.cname() + " " + any.source().trackId();
        return tracks.stream().map(SendTrack::rtx).filter(RtpStream::exists).findFirst()
                .map(rtx -> List.of(msid, "a=ssrc-group:FID " + ssrc + " " + rtx.ssrc(), "a=ssrc:" + ssrc + cname,
                        "a=ssrc:" + rtx.ssrc() + cname))
                .orElse(List.of(msid, "a=ssrc:" + ssrc + cname));
    }
}
