package starling.load.client;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.cert.Fingerprint;
import starling.core.ice.IceCredentials;
import starling.core.media.HeaderExtension;
import starling.core.sdp.SdpAttributes;
import starling.core.sdp.SdpDescription;
import starling.core.sdp.SdpParser;
import starling.core.sdp.SdpSection;

/**
 * What a client has to know of a server's offer (RFC 8829). The first value of each transport attribute counts: everything is
 * bundled.
 *
 * @param candidates host candidates over UDP, in the order of the offer, without those of a standby
 * @param sctpPort where data channels are offered (RFC 8841 section 5); 0 = they are not
 */
record OfferSdp(IceCredentials ice, Fingerprint fingerprint, List<InetSocketAddress> candidates,
        Optional<Standby> standby, int sctpPort, List<Section> sections) {
    private static final int MAX_CHECKED = 4;
    private static final Pattern CANDIDATE = Pattern.compile("(\\S+) 1 (?i:udp) \\d+ (\\S+) (\\d+) typ host.*");
    private static final Map<String, HeaderExtension> EXTENSIONS = Stream.of(HeaderExtension.values())
            .collect(Collectors.toUnmodifiableMap(HeaderExtension::uri, extension -> extension));

    /** The first candidate of a standby node. Each appointment has a new foundation, also on the same node. */
    record Standby(String foundation, InetSocketAddress candidate) {}

    /**
     * One payload type.
     *
     * @param attributes its rtpmap, fmtp and rtcp-fb, to be repeated in the answer
     */
    record Format(int payloadType, List<String> attributes) {
        static final Format NONE = new Format(-1, List.of());

        private static Format of(int payloadType, SdpAttributes section) {
            String value = ":" + payloadType + " ";
            List<String> attributes = new ArrayList<>();
            for (String line : section.lines()) {
                if ((line.startsWith("rtpmap:") || line.startsWith("fmtp:") || line.startsWith("rtcp-fb:"))
                        && line.startsWith(value, line.indexOf(':'))) {
                    attributes.add(line);
                }
            }
            return new Format(payloadType, List.copyOf(attributes));
        }
    }

    /**
     * One m-section.
     *
     * @param kind {@code audio}, {@code video}, ...
     * @param direction as offered: {@code recvonly} is ours to send on
     * @param codec its first one
     * @param repair what repeats that codec's packets (RFC 4588); may be {@link Format#NONE}
     * @param formats all that are offered, in their order
     * @param extensions offered ids
     * @param rids of the simulcast encodings that the server takes, in its order, with a tilde before those that are to pause (RFC 8853)
     */
    record Section(String kind, int port, String protocol, String mid, String direction, Format codec, Format repair,
            List<Format> formats, Map<HeaderExtension, Integer> extensions, List<String> rids) {

        private static Section of(SdpSection section) {
            SdpAttributes attributes = section.attributes();
            boolean isRtp = section.protocol().endsWith("SAVPF");
            List<Format> formats = isRtp
                    ? section.formats().stream().map(type -> Format.of(Integer.parseInt(type), attributes)).toList()
                    : List.of(new Format(0, List.of()));
            Format codec = formats.get(0);
            Format repair = attributes.all("fmtp").stream().map(line -> line.split(" "))
                    .filter(words -> words.length == 2 && words[1].equals("apt=" + codec.payloadType())).findFirst()
                    .map(words -> Format.of(Integer.parseInt(words[0]), attributes)).orElse(Format.NONE);
            String direction = Stream.of("sendonly", "recvonly", "inactive").filter(attributes::has).findFirst()
                    .orElse("sendrecv");
            return new Section(section.media(), section.port(), section.protocol(), attributes.first("mid").orElse(""),
                    direction, codec, repair, formats, extensions(attributes),
                    attributes.first("simulcast").filter(text -> text.startsWith("recv "))
                            .map(text -> List.of(text.substring(5).split(";"))).orElse(List.of()));
        }

        private static Map<HeaderExtension, Integer> extensions(SdpAttributes section) {
            Map<HeaderExtension, Integer> extensions = new EnumMap<>(HeaderExtension.class);
            for (String line : section.all("extmap")) {
                String[] words = line.split(" ");
                HeaderExtension extension = words.length < 2 ? null : EXTENSIONS.get(words[1]);
                if (extension != null) {
                    extensions.putIfAbsent(extension, Integer.parseInt(words[0].split("/")[0]));
                }
            }
            return extensions;
        }

        /** Rejected, or left by a participant: nothing is negotiated on it. */
        boolean unused() {
            return port == 0;
        }

        /** Whether it is the one for data channels. */
        boolean isSctp() {
            return protocol.endsWith("/SCTP");
        }
    }

    /** @throws IllegalArgumentException naming what is missing or wrong */
    static OfferSdp parse(String sdp) {
        SdpDescription offer = SdpParser.parse(sdp)
                .orElseThrow(() -> new IllegalArgumentException("offer without SDP"));
        SdpAttributes all = new SdpAttributes(Stream.concat(Stream.of(offer.attributes()),
                offer.sections().stream().map(SdpSection::attributes)).flatMap(part -> part.lines().stream()).toList());
        String[] fingerprint = value(all, "fingerprint").split(" ");
        if (fingerprint.length != 2) {
            throw new IllegalArgumentException("a=fingerprint: " + fingerprint.length + " words (expected: 2)");
        }
        List<Matcher> candidates = all.all("candidate").stream().map(CANDIDATE::matcher).filter(Matcher::matches)
                .toList();
        return new OfferSdp(new IceCredentials(value(all, "ice-ufrag"), value(all, "ice-pwd")),
                new Fingerprint(fingerprint[0], fingerprint[1]),
                candidates.stream().filter(m -> !isStandby(m)).map(OfferSdp::address).toList(),
                candidates.stream().filter(OfferSdp::isStandby).findFirst()
                        .map(m -> new Standby(m.group(1), address(m))),
                all.first("sctp-port").map(Integer::parseInt).orElse(0),
                offer.sections().stream().map(Section::of).toList());
    }

    /** @throws IllegalArgumentException if there is none */
    InetSocketAddress firstCandidate() {
        return candidates.stream().findFirst()
                .orElseThrow(() -> new IllegalArgumentException("offer without a=candidate"));
    }

    /**
     * Those of the first one's address family, a few at most. An offer that moves a connection has one of each node: the present one
     * answers if the move fails.
     *
     * @throws IllegalArgumentException if there is none
     */
    List<InetSocketAddress> candidatesLikeFirst() {
        boolean ipv6 = firstCandidate().getAddress() instanceof Inet6Address;
        return candidates.stream().filter(candidate -> (candidate.getAddress() instanceof Inet6Address) == ipv6)
                .distinct().limit(MAX_CHECKED).toList();
    }

    private static boolean isStandby(Matcher candidate) {
        return candidate.group(1).startsWith("standby");
    }

    private static InetSocketAddress address(Matcher candidate) {
        return new InetSocketAddress(candidate.group(2), Integer.parseInt(candidate.group(3)));
    }

    private static String value(SdpAttributes attributes, String name) {
        return attributes.first(name)
                .orElseThrow(() -> new IllegalArgumentException("offer without a=" + name + ":"));
    }
}
