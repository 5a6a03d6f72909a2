package starling.load.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import starling.core.cert.DtlsCertificate;
import starling.core.cert.Fingerprint;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.srtp.SrtpProfile;
import starling.load.media.Downlink;
import starling.load.media.TrackPlan;

/**
 * What a client's transport needs to begin, out of the server's offer and this tool's options.
 *
 * @param path the first one
 * @param line null = it carries whatever comes
 */
record TransportPlan(ClientPlan client, ClientPath.Plan path, Dtls dtls, List<TrackPlan> tracks,
        Downlink.@Nullable Line line) {

    /**
     * What the handshake needs.
     *
     * @param peer of the certificate that the server must show
     * @param sctpPort the server's for data channels; 0 = it offers none
     */
    record Dtls(DtlsCertificate certificate, Fingerprint peer, List<SrtpProfile> srtp, int sctpPort) {}

    /** Only video has RTX, and the server sends with other payload types than it receives. Extensions have the same ids everywhere (RFC 8843). */
    static Downlink.Line line(int kbps, OfferSdp offer) {
        return offer.sections().stream().filter(section -> !section.isSctp() && !section.unused())
                .max(Comparator.comparing((OfferSdp.Section section) -> section.kind().equals("video"))
                        .thenComparing(section -> section.direction().equals("sendonly")))
                .map(section -> new Downlink.Line(kbps,
                        section.extensions().getOrDefault(HeaderExtension.TRANSPORT_CC, -1),
                        section.repair().payloadType()))
                .orElse(new Downlink.Line(kbps, -1, -1));
    }

    /** What to send, of the codecs that were negotiated; paused encodings are left out. */
    static List<TrackPlan> tracks(ClientOptions.Sent sent, Map<MediaKind, TrackPlan.Section> sections) {
        List<TrackPlan> tracks = new ArrayList<>();
        sections.forEach((kind, section) -> {
            Codec codec = kind == MediaKind.VIDEO ? sent.codec() : Codec.OPUS;
            for (int i = 0; i < Math.max(1, section.rids().size()); i++) {
                if (section.rids().isEmpty() || !section.rids().get(i).startsWith("~")) {
                    tracks.add(new TrackPlan(codec, sent.videoKbps(i), sent.videoFps(), i, section));
                }
            }
        });
        return tracks;
    }
}
