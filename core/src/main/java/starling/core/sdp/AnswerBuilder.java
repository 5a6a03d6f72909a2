package starling.core.sdp;

import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.TransportRoles;

/**
 * Writes the answer to a client's offer. Clients read it in ways of their own, and the simplest look at single lines; so the transport
 * stands in each section, a host candidate with IPv4 first, and the whole is short.
 */
final class AnswerBuilder {
    /** In this order browsers write them, too. */
    private static final List<String> FEEDBACK = List.of("transport-cc", "goog-remb", "ccm fir", "nack", "nack pli");

    private final TransportRoles roles;
    private final OwnMedia own;
    private final LocalTransport local;
    private final StringBuilder sdp = new StringBuilder(2048);

    private AnswerBuilder(TransportRoles roles, OwnMedia own, LocalTransport local) {
        this.roles = roles;
        this.own = own;
        this.local = local;
    }

    static String build(List<AnsweredSection> sections, boolean bundled, TransportRoles roles, OwnMedia own,
            LocalTransport local) {
        AnswerBuilder builder = new AnswerBuilder(roles, own, local);
        builder.line("v=0");
        builder.line("o=- 1 1 IN IP4 127.0.0.1");
        builder.line("s=-");
        builder.line("t=0 0");
        if (bundled) {
            builder.line("a=group:BUNDLE " + sections.stream().map(section -> section.offered().mid())
                    .collect(Collectors.joining(" ")));
        }
        builder.line("a=msid-semantic: WMS *");
        for (AnsweredSection section : sections) {
            builder.section(section);
            if (section == sections.get(0)) {
                builder.candidates();
            }
        }
        return builder.sdp.toString();
    }

    private void section(AnsweredSection section) {
        OfferedSection offered = section.offered();
        StringBuilder formats = new StringBuilder();
        for (int payloadType : section.payloadTypes()) {
            int repair = offered.said.rtxPayloadType(payloadType);
            formats.append(' ').append(payloadType).append(repair < 0 ? "" : " " + repair);
        }
        int red = section.plays().isEmpty() ? 0 : section.plays().get(0).redPayloadType();
        formats.append(red > 0 ? " " + red : "");
        line("m=" + offered.kind.text() + " 9 " + offered.section.protocol() + formats);
        line("c=IN IP4 0.0.0.0");
        if (offered.kind == MediaKind.VIDEO && section.plays().isEmpty()) {
            OfferBuilder.bandwidth(own.videoBitRateKbps()).forEach(this::line);
        }
        if (!offered.mid().isEmpty()) {
            line("a=mid:" + offered.mid());
        }
        line("a=ice-ufrag:" + local.iceUfrag());
        line("a=ice-pwd:" + local.icePassword());
        line("a=fingerprint:sha-256 " + local.fingerprint());
        line("a=setup:" + (roles.awaitsDtls() ? "active" : "passive"));
        line("a=" + section.direction());
        line("a=rtcp-mux");
        if (offered.section.attributes().has("rtcp-rsize")) {
            line("a=rtcp-rsize");
        }
        if (offered.section.attributes().has("extmap-allow-mixed")) {
            line("a=extmap-allow-mixed");
        }
        section.extensions().forEach((extension, id) -> line("a=extmap:" + id + " " + extension.uri()));
        section.payloadTypes().forEach(payloadType -> codec(section, payloadType));
        if (red > 0) {
            OfferBuilder.redundancy(red, section.payloadType()).forEach(this::line);
        }
        encodings(section.encodings());
        if (!section.plays().isEmpty()) {
            PlayedSection.lines(section.plays()).forEach(this::line);
        }
    }

    /** Parameters of sound are wishes of the receiver, which are ours; those of a picture tell what it is, which is the client's. */
    private void codec(AnsweredSection section, int payloadType) {
        OfferedSection offered = section.offered();
        line("a=rtpmap:" + payloadType + " " + offered.encoding(payloadType));
        String parameters = offered.kind == MediaKind.VIDEO
                ? offered.parameters(payloadType)
                : section.format().map(CodecFormat::parameters).orElse("");
        if (!parameters.isEmpty()) {
            line("a=fmtp:" + payloadType + " " + parameters);
        }
        FEEDBACK.stream().filter(feedback -> offered.said.hasFeedback(payloadType, feedback))
                .forEach(feedback -> line("a=rtcp-fb:" + payloadType + " " + feedback));
        int repair = offered.said.rtxPayloadType(payloadType);
        if (repair >= 0) {
            line("a=rtpmap:" + repair + " rtx/" + offered.encoding(payloadType).split("/", 3)[1]);
            line("a=fmtp:" + repair + " apt=" + payloadType);
        }
    }

    private void encodings(OfferedEncodings encodings) {
        if (encodings.areSeveral()) {
            encodings.accepted().forEach(rid -> line("a=rid:" + rid + " recv"));
            line("a=simulcast:recv " + String.join(";", encodings.accepted()));
        }
    }

    /** FFmpeg takes the first and knows IPv4 only. */
    private void candidates() {
        inOrder(local.candidates()).forEach(this::line);
    }

    static List<String> inOrder(List<InetSocketAddress> candidates) {
        return OfferBuilder.candidates(candidates.stream()
                .sorted(Comparator.comparing(candidate -> !(candidate.getAddress() instanceof Inet4Address))).toList(),
                List.of());
    }

    private void line(String line) {
        sdp.append(line).append("\r\n");
    }
}
