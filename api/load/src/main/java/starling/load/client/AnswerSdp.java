package starling.load.client;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import starling.core.cert.Fingerprint;
import starling.core.datachannel.DataChannels;
import starling.core.ice.IceCredentials;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.load.media.TrackPlan;

/**
 * Answers a server's offers for one client, with the same tracks every time: the first section of a kind that the server
 * receives on takes the client's own track, in as many simulcast encodings as it asks for; everything the server sends is received. RTX
 * is accepted for simulcast, and from the server only if the client wants it. Data channels are taken if they are offered. Thread safe:
 * offers come by WebSocket or data channel.
 */
final class AnswerSdp {
    /** Those a client of this tool writes into its packets. */
    private static final Set<HeaderExtension> WRITTEN = EnumSet.of(HeaderExtension.MID, HeaderExtension.TRANSPORT_CC,
            HeaderExtension.AUDIO_LEVEL, HeaderExtension.RTP_STREAM_ID, HeaderExtension.REPAIRED_RTP_STREAM_ID);
    /** The SSRC of a track that the client does not send. */
    private static final long NONE = 0;

    private final Fingerprint fingerprint;
    private final Map<MediaKind, Long> ssrcs;
    private final boolean repeats;
    private final Map<MediaKind, TrackPlan.Section> own = new EnumMap<>(MediaKind.class);
    private IceCredentials ice;
    private boolean acceptsAll;

    /**
     * @param ssrcs of the tracks this client sends
     * @param repeats whether the server may send it RTX, by which it finds out what a line carries
     */
    AnswerSdp(IceCredentials ice, Fingerprint fingerprint, Map<MediaKind, Long> ssrcs, boolean repeats) {
        this.ice = ice;
        this.fingerprint = fingerprint;
        this.ssrcs = Map.copyOf(ssrcs);
        this.repeats = repeats;
    }

    /** Where the latest answer sends the client's tracks. */
    synchronized Map<MediaKind, TrackPlan.Section> own() {
        return Map.copyOf(own);
    }

    /** The answers from now on have these: ICE begins anew. */
    synchronized void rename(IceCredentials next) {
        ice = next;
    }

    /** Accepts every offered format and known header extension, as Chromium does: RED, and RTX in both directions. */
    synchronized void acceptAll() {
        acceptsAll = true;
    }

    synchronized String answer(OfferSdp offer) {
        own.clear();
        StringBuilder sdp = new StringBuilder(2_048);
        line(sdp, "v=0");
        line(sdp, "o=- 1 1 IN IP4 127.0.0.1");
        line(sdp, "s=-");
        line(sdp, "t=0 0");
        sdp.append("a=group:BUNDLE");
        offer.sections().stream().filter(s -> !s.unused()).forEach(s -> sdp.append(' ').append(s.mid()));
        line(sdp, "");
        line(sdp, "a=msid-semantic: WMS *");
        offer.sections().forEach(section -> section(sdp, section));
        return sdp.toString();
    }

    private void section(StringBuilder sdp, OfferSdp.Section section) {
        if (section.isSctp() && !section.unused()) {
            line(sdp, "m=application 9 " + section.protocol() + " webrtc-datachannel");
            transport(sdp, section);
            line(sdp, "a=sctp-port:" + DataChannels.LOCAL_PORT);
            line(sdp, "a=max-message-size:" + DataChannels.MAX_MESSAGE_BYTES);
            return;
        }
        if (section.unused() || section.codec().attributes().isEmpty()) {
            line(sdp, "m=" + section.kind() + " 0 " + section.protocol() + " "
                    + section.codec().payloadType());
            line(sdp, "c=IN IP4 0.0.0.0");
            line(sdp, "a=mid:" + section.mid());
            line(sdp, "a=inactive");
            return;
        }
        MediaKind kind = section.kind().equals("audio") ? MediaKind.AUDIO : MediaKind.VIDEO;
        long ssrc = ssrcs.getOrDefault(kind, NONE);
        boolean sends = section.direction().equals("recvonly") && ssrc != NONE && !own.containsKey(kind);
        boolean simulcast = sends && !section.rids().isEmpty();
        OfferSdp.Format repair = acceptsAll || simulcast || repeats && !sends ? section.repair() : OfferSdp.Format.NONE;
        List<OfferSdp.Format> formats = acceptsAll
                ? section.formats()
                : repair.attributes().isEmpty() ? List.of(section.codec()) : List.of(section.codec(), repair);
        sdp.append("m=").append(section.kind()).append(" 9 ").append(section.protocol());
        formats.forEach(format -> sdp.append(' ').append(format.payloadType()));
        line(sdp, "");
        transport(sdp, section);
        line(sdp, "a=rtcp:9 IN IP4 0.0.0.0");
        Map<HeaderExtension, Integer> accepted = new EnumMap<>(HeaderExtension.class);
        section.extensions().forEach((extension, id) -> {
            if (acceptsAll || WRITTEN.contains(extension)) {
                accepted.put(extension, id);
                line(sdp, "a=extmap:" + id + " " + extension.uri());
            }
        });
        line(sdp, "a=" + direction(section, sends));
        line(sdp, "a=rtcp-mux");
        formats.forEach(format -> format.attributes().forEach(attribute -> line(sdp.append("a="), attribute)));
        if (!sends) {
            return;
        }
        own.put(kind, new TrackPlan.Section(section.mid(), ssrc, section.codec().payloadType(), repair.payloadType(),
                accepted, section.rids()));
        line(sdp, "a=msid:load " + kind.text());
        if (simulcast) {
            encodings(sdp, section.rids());
            return;
        }
        line(sdp, "a=ssrc:" + ssrc + " cname:load");
        if (!repair.attributes().isEmpty()) {
            long repairSsrc = ssrc + SourceKey.ENCODINGS;
            line(sdp, "a=ssrc:" + repairSsrc + " cname:load");
            line(sdp, "a=ssrc-group:FID " + ssrc + " " + repairSsrc);
        }
    }

    /** RFC 8853. Their SSRCs are not announced: packets tell whose they are by header extensions. */
    private static void encodings(StringBuilder sdp, List<String> rids) {
        rids.forEach(rid -> line(sdp, "a=rid:" + rid.replace("~", "") + " send"));
        line(sdp, "a=simulcast:send " + String.join(";", rids));
    }

    private void transport(StringBuilder sdp, OfferSdp.Section section) {
        line(sdp, "c=IN IP4 0.0.0.0");
        line(sdp, "a=ice-ufrag:" + ice.ufrag());
        line(sdp, "a=ice-pwd:" + ice.password());
        line(sdp, "a=fingerprint:" + fingerprint.algorithm() + " " + fingerprint.value());
        line(sdp, "a=setup:active");
        line(sdp, "a=mid:" + section.mid());
    }

    private static String direction(OfferSdp.Section section, boolean sends) {
        if (sends) {
            return "sendonly";
        }
        return section.direction().equals("sendonly") ? "recvonly" : "inactive";
    }

    private static void line(StringBuilder sdp, String line) {
        sdp.append(line).append("\r\n");
    }
}
