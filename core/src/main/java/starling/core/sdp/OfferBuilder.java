package starling.core.sdp;

import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import starling.core.datachannel.DataChannels;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;
import starling.core.media.MediaOptions.SenderRed;

/** Writes offers: one BUNDLE, rtcp-mux, ICE and fingerprint on session level (RFC 8829; {@code docs/signaling.md}, "SDP"). */
final class OfferBuilder {
    /** The preference of the type, and below it the highest local one. */
    private static final long UDP_PREFERENCE = 126L << 16 | 65_535;
    /** A lower type, and the direction "passive" (RFC 6544 section 4.2). */
    private static final long TCP_PREFERENCE = 90L << 16 | 4 << 13 | 8_191;
    /** Larger offers would outgrow a data channel message with the lines of the optional features. */
    private static final int MAX_SECTIONS_WITH_OPTIONS = 300;

    private final LocalTransport transport;
    private final PayloadTypes payloadTypes;
    private final OwnMedia own;
    private final MediaOptions options;
    private final StringBuilder sdp = new StringBuilder(4096);

    private OfferBuilder(LocalTransport transport, PayloadTypes payloadTypes, OwnMedia own, MediaOptions options) {
        this.options = options;
        this.transport = transport;
        this.payloadTypes = payloadTypes;
        this.own = own;
    }

    /**
     * @param sessionId and {@code version}: of the {@code o=} line; the version grows with each offer
     */
    static String build(LocalTransport transport, List<String> candidates, PayloadTypes payloadTypes,
            OwnMedia own, List<Section> sections,
            long sessionId, long version) {
        OfferBuilder builder = new OfferBuilder(transport, payloadTypes, own,
                sections.size() > MAX_SECTIONS_WITH_OPTIONS ? MediaOptions.NONE : own.options());
        builder.session(sections, sessionId, version);
        boolean first = true;
        for (Section section : sections) {
            boolean carriesTransport = first && section.use != Section.Use.STOPPED;
            if (section.kind == null) {
                builder.dataChannels(section);
            } else {
                builder.media(section);
            }
            // GStreamer takes no offer that says it once for all sections.
            builder.line("a=setup:actpass");
            if (carriesTransport) {
                candidates.forEach(builder::line);
            }
            first &= !carriesTransport;
        }
        return builder.sdp.toString();
    }

    private void session(List<Section> sections, long sessionId, long version) {
        line("v=0");
        line("o=- " + sessionId + " " + version + " IN IP4 127.0.0.1");
        line("s=-");
        line("t=0 0");
        StringBuilder bundle = new StringBuilder("a=group:BUNDLE");
        for (Section section : sections) {
            if (section.use != Section.Use.STOPPED) {
                bundle.append(' ').append(section.mid);
            }
        }
        line(bundle.toString());
        // The dependency descriptor of a key frame can outgrow the one-byte form (RFC 8285 section 4.1.2).
        line("a=extmap-allow-mixed");
        line("a=msid-semantic: WMS *");
        line("a=ice-options:trickle");
        line("a=ice-ufrag:" + transport.iceUfrag());
        line("a=ice-pwd:" + transport.icePassword());
        line("a=fingerprint:sha-256 " + transport.fingerprint());
    }

    /** RFC 8841. */
    private void dataChannels(Section section) {
        line("m=application " + (section.use == Section.Use.STOPPED ? 0 : 9)
                + " UDP/DTLS/SCTP webrtc-datachannel");
        line("c=IN IP4 0.0.0.0");
        line("a=mid:" + section.mid);
        line("a=sctp-port:" + DataChannels.LOCAL_PORT);
        line("a=max-message-size:" + DataChannels.MAX_MESSAGE_BYTES);
    }

    private void media(Section section) {
        boolean stopped = section.use == Section.Use.STOPPED;
        StringBuilder formats = new StringBuilder();
        for (CodecFormat format : section.formats) {
            PayloadTypes.Pair pair = pair(format);
            formats.append(' ').append(pair.media());
            if (pair.rtx() >= 0) {
                formats.append(' ').append(pair.rtx());
            }
        }
        int red = red(section);
        if (red > 0) {
            formats.insert(section.prefersRed ? 0 : formats.length(), " " + red);
        }
        line("m=" + section.kind.text() + (stopped ? " 0" : " 9") + " UDP/TLS/RTP/SAVPF" + formats);
        line("c=IN IP4 0.0.0.0");
        if (section.use == Section.Use.OWN && section.kind == MediaKind.VIDEO) {
            bandwidth(own.videoBitRateKbps()).forEach(this::line);
        }
        line("a=mid:" + section.mid);
        line("a=" + switch (section.use) {
            case OWN -> section.paused ? "inactive" : "recvonly";
            case REMOTE -> "sendonly";
            case INACTIVE, STOPPED, DATA_CHANNELS -> "inactive";
        });
        line("a=rtcp-mux");
        line("a=rtcp-rsize");
        for (HeaderExtension extension : extensions(section)) {
            line("a=extmap:" + extension.id() + " " + extension.uri());
        }
        section.formats.forEach(format -> codec(format, section.use == Section.Use.OWN));
        if (red > 0) {
            redundancy(red, pair(section.format()).media()).forEach(this::line);
        }
        if (section.use == Section.Use.REMOTE) {
            track(section);
        } else if (isSimulcast(section)) {
            encodings();
        }
    }

    /** The payload type of RED in a section; 0: it is not offered there. */
    private int red(Section section) {
        boolean offered = section.use == Section.Use.OWN
                ? options.redFromSender() != SenderRed.NEVER
                : section.use == Section.Use.REMOTE && options.redToReceiver();
        return offered && section.kind == MediaKind.AUDIO ? payloadTypes.red(pair(section.format()).media()) : 0;
    }

    /** RFC 2198 section 5. */
    static List<String> redundancy(int red, int opus) {
        return List.of("a=rtpmap:" + red + " red/48000/2", "a=fmtp:" + red + " " + opus + "/" + opus);
    }

    /**
     * The ceiling of the client's video. What was asked for is the most that may travel, headers of RTP, SRTP and below
     * included (6 to 11 % of it), but Chromium takes either line as the target of the encoder alone, reaches it exactly
     * and exceeds it by a tenth for seconds; so it is told an eighth less. It obeys the last of the two lines, Firefox
     * prefers TIAS: they say the same.
     */
    static List<String> bandwidth(int videoBitRateKbps) {
        long bitsPerSecond = Math.max(1, videoBitRateKbps * 7 / 8) * 1000L;
        return List.of("b=AS:" + bitsPerSecond / 1000, "b=TIAS:" + bitsPerSecond);
    }

    private void codec(CodecFormat format, boolean own) {
        Codec codec = format.codec();
        int payloadType = pair(format).media();
        int rtx = pair(format).rtx();
        boolean video = codec.kind() == MediaKind.VIDEO;
        line("a=rtpmap:" + payloadType + " " + codec.encodingName() + "/" + codec.clockRate() + (video ? "" : "/2"));
        if (!format.parameters().isEmpty()) {
            line("a=fmtp:" + payloadType + " " + format.parameters());
        }
        if (own || video) {
            line("a=rtcp-fb:" + payloadType + " transport-cc");
        }
        if (!video) {
            if (options.audioNack()) {
                line("a=rtcp-fb:" + payloadType + " nack");
            }
            return;
        }
        line("a=rtcp-fb:" + payloadType + " goog-remb");
        line("a=rtcp-fb:" + payloadType + " ccm fir");
        line("a=rtcp-fb:" + payloadType + " nack");
        line("a=rtcp-fb:" + payloadType + " nack pli");
        line("a=rtpmap:" + rtx + " rtx/" + codec.clockRate());
        line("a=fmtp:" + rtx + " apt=" + payloadType);
    }

    private void track(Section section) {
        String connection = section.source.connection().value();
        line("a=msid:" + connection + " " + section.source.trackId());
        if (section.rtxSsrc >= 0) {
            line("a=ssrc-group:FID " + section.ssrc + " " + section.rtxSsrc);
        }
        line("a=ssrc:" + section.ssrc + " cname:" + connection);
        if (section.rtxSsrc >= 0) {
            line("a=ssrc:" + section.rtxSsrc + " cname:" + connection);
        }
    }

    /** One line for each, in this order. */
    static List<String> candidates(List<InetSocketAddress> udp, List<InetSocketAddress> tcp) {
        return candidates(udp, tcp, 0);
    }

    /** @param generation of the latest standby that has taken over; see {@link #standbyCandidates} */
    static List<String> candidates(List<InetSocketAddress> udp, List<InetSocketAddress> tcp, int generation) {
        List<String> lines = new ArrayList<>();
        udp.forEach(each -> lines
                .add(candidate(Integer.toString(lines.size() + 1), "udp", udpPreference(generation), each, udp)));
        tcp.forEach(
                each -> lines.add(candidate(Integer.toString(lines.size() + 1), "tcp", TCP_PREFERENCE, each, tcp)
                        + " tcptype passive"));
        lines.add("a=end-of-candidates");
        return lines;
    }

    /** They rank above all earlier candidates, because libwebrtc does not check a pair that ranks below the one in use. Only a nomination selects them. */
    static List<String> standbyCandidates(LocalTransport standby, int generation) {
        List<String> lines = new ArrayList<>();
        long preference = udpPreference(generation);
        for (InetSocketAddress each : standby.candidates()) {
            lines.add(candidate("standby" + generation + "x" + lines.size(), "udp", preference, each,
                    standby.candidates()));
        }
        return lines;
    }

    private static long udpPreference(int generation) {
        return UDP_PREFERENCE + 8L * generation;
    }

    private static String candidate(String foundation, String protocol, long preference, InetSocketAddress candidate,
            List<InetSocketAddress> among) {
        // IPv6 before IPv4, and that close behind (RFC 8421 section 4).
        int rank = among.stream().sorted(Comparator.comparing(each -> each.getAddress() instanceof Inet4Address))
                .toList().indexOf(candidate);
        // RFC 8445 section 5.1.2.1: local preference by order, component 1.
        long priority = preference - rank << 8 | 255;
        return "a=candidate:" + foundation + " 1 " + protocol + " " + priority + " "
                + candidate.getAddress().getHostAddress() + " " + candidate.getPort() + " typ host";
    }

    private boolean isSimulcast(Section section) {
        return section.use == Section.Use.OWN && section.kind == MediaKind.VIDEO && !own.encodings().isEmpty();
    }

    /** RFC 8853 section 5.1: a paused one has a tilde. In every offer: some SDKs set their encodings anew each time. */
    private void encodings() {
        own.encodings().forEach(encoding -> line("a=rid:" + encoding.rid() + " recv"));
        line("a=simulcast:recv " + own.encodings().stream()
                .map(encoding -> (encoding.active() ? "" : "~") + encoding.rid()).collect(Collectors.joining(";")));
    }

    private Set<HeaderExtension> extensions(Section section) {
        Set<HeaderExtension> extensions = EnumSet.of(HeaderExtension.MID);
        // Not VIDEO_ORIENTATION: without it phones turn their pictures themselves, and recordings stand upright.
        if (section.kind == MediaKind.AUDIO) {
            extensions.add(HeaderExtension.AUDIO_LEVEL);
        }
        if (section.use == Section.Use.OWN) {
            extensions.add(HeaderExtension.ABS_SEND_TIME);
        }
        if (section.use == Section.Use.OWN || section.kind == MediaKind.VIDEO) {
            extensions.add(HeaderExtension.TRANSPORT_CC);
        }
        boolean receives = section.use == Section.Use.REMOTE;
        if (options.absCaptureTime() && (receives || section.use == Section.Use.OWN)) {
            extensions.add(HeaderExtension.ABS_CAPTURE_TIME);
        }
        if (options.playoutDelay().isPresent() && receives && section.kind == MediaKind.VIDEO) {
            extensions.add(HeaderExtension.PLAYOUT_DELAY);
        }
        if (isSimulcast(section)) {
            extensions.add(HeaderExtension.RTP_STREAM_ID);
            extensions.add(HeaderExtension.REPAIRED_RTP_STREAM_ID);
        }
        if (section.formats.stream().anyMatch(format -> needsDependencyDescriptor(section, format.codec()))) {
            extensions.add(HeaderExtension.DEPENDENCY_DESCRIPTOR);
        }
        return extensions;
    }

    /** It costs some bytes in each packet. VP8 and VP9 have their layers in the payload, and receivers of H.264 do without. */
    private boolean needsDependencyDescriptor(Section section, Codec codec) {
        if (codec == Codec.VP8) {
            return own.encrypted(); // the only codec whose key frame flag is in the frame itself
        }
        // A connection that has moved here from an older node has its layers only in its encodings.
        boolean layered = own.layered() || own.encodings().stream().anyMatch(OfferedEncoding::spatialLayers);
        return codec == Codec.AV1
                ? layered || !isSimulcast(section)
                : codec == Codec.H264 && own.layered() && section.use == Section.Use.OWN;
    }

    private PayloadTypes.Pair pair(CodecFormat format) {
        return payloadTypes.of(format)
                .orElseThrow(() -> new IllegalStateException("no payload type for " + format.codec()));
    }

    private void line(String line) {
        sdp.append(line).append("\r\n");
    }
}
