package starling.core.sdp;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.ExtensionIds;
import starling.core.media.HeaderExtension;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;
import starling.core.media.NegotiatedMedia;
import starling.core.media.ReceiveTrack;
import starling.core.media.RemoteTransport;
import starling.core.media.RtcpFeedback;
import starling.core.media.RtpStream;
import starling.core.media.TransportRoles;

/**
 * The offer of a client that speaks WHIP. It is answered once and for all, with the client's own mids, payload types and ids of header
 * extensions, and taken as a whole or not at all (RFC 9725 section 4.2). Immutable.
 */
public final class ClientOffer {
    /** Who offers controls (RFC 8445 section 6.1.1). */
    private static final TransportRoles WE_AWAIT_DTLS = new TransportRoles(true, false);
    private static final TransportRoles CLIENT_AWAITS_DTLS = new TransportRoles(true, true);

    /** Browsers with every codec there is need half of it. Each takes much more memory than its text, for as long as the webhook takes. */
    private static final int MOST_LINES = 1_000;

    private final RemoteTransport transport;
    private final List<OfferedSection> sections;
    private final boolean bundled;

    private ClientOffer(RemoteTransport transport, List<OfferedSection> sections, boolean bundled) {
        this.transport = transport;
        this.bundled = bundled;
        this.sections = List.copyOf(sections);
    }

    /** Empty if it is no session description, or a huge one, or does not say how to reach and to know the client. */
    public static Optional<ClientOffer> parse(String sdp) {
        return sdp.lines().limit(MOST_LINES + 1L).count() > MOST_LINES
                ? Optional.empty()
                : SdpParser.parse(sdp).flatMap(ClientOffer::of);
    }

    private static Optional<ClientOffer> of(SdpDescription offer) {
        TransportReader reader = new TransportReader(offer);
        boolean awaits = reader.attribute("setup").filter(setup -> setup.equals("passive")).isPresent();
        Optional<RemoteTransport> transport = reader.read(0, 0, awaits ? CLIENT_AWAITS_DTLS : WE_AWAIT_DTLS);
        List<OfferedSection> sections = new ArrayList<>();
        for (SdpSection section : offer.sections()) {
            MediaKind.of(section.media()).ifPresent(kind -> sections.add(new OfferedSection(section, kind)));
        }
        // What is neither sound nor picture could only be refused, and nothing is taken in part.
        List<OfferedSection> all = sections.size() == offer.sections().size() ? sections : List.of();
        boolean bundled = offer.attributes().all("group").stream().anyMatch(group -> group.startsWith("BUNDLE "));
        return transport.map(read -> new ClientOffer(read, all, bundled));
    }

    /** Whether it is about one audio track, one video track, or one of each on one transport, and the client sends them. */
    public boolean publishes() {
        return isUsable() && sections.stream().allMatch(section -> section.said.sends());
    }

    /** The same if the client receives them. */
    public boolean plays() {
        return isUsable() && sections.stream().allMatch(section -> section.said.receives());
    }

    private boolean isUsable() {
        long kinds = sections.stream().map(section -> section.kind).distinct().count();
        return kinds > 0 && kinds == sections.size() && (bundled || kinds == 1)
                && sections.stream().allMatch(section -> section.said.isOffered());
    }

    /** Those of a kind that we know, the client's favourite first; empty also if it offers nothing of that kind. */
    public List<Codec> codecs(MediaKind kind) {
        Optional<OfferedSection> section = section(kind);
        return section.isEmpty()
                ? List.of()
                : Stream.of(Codec.values()).filter(codec -> codec.kind() == kind)
                        .filter(codec -> section.get().payloadType(codec) >= 0)
                        .sorted((a, b) -> place(section.get(), a) - place(section.get(), b)).toList();
    }

    private static int place(OfferedSection section, Codec codec) {
        return section.section.formats().indexOf(Integer.toString(section.payloadType(codec)));
    }

    /** Whether it offers something of this kind. */
    public boolean has(MediaKind kind) {
        return section(kind).isPresent();
    }

    private Optional<OfferedSection> section(MediaKind kind) {
        return sections.stream().filter(section -> section.kind == kind).findFirst();
    }

    /** Whether the client would send its video in several sizes. */
    public boolean isSimulcast() {
        return sections.stream().anyMatch(section -> section.encodings().areSeveral());
    }

    /**
     * The answer to a client that sends.
     *
     * @param own what it may send: a kind that is not in it stays unused. With any encodings it sends all that it has offered
     * @return empty if it does not offer one of these codecs
     */
    public Optional<AnsweredOffer> answer(OwnMedia own, LocalTransport local) {
        Map<HeaderExtension, Integer> ids = new EnumMap<>(HeaderExtension.class);
        List<AnsweredSection> answered = new ArrayList<>();
        for (OfferedSection section : sections) {
            Optional<CodecFormat> format = own.formats().stream()
                    .filter(each -> each.codec().kind() == section.kind).findFirst();
            Optional<Codec> codec = format.map(CodecFormat::codec).or(() -> codecs(section.kind).stream().findFirst());
            int payloadType = codec.map(section::payloadType).orElse(-1);
            if (payloadType < 0) {
                return Optional.empty();
            }
            OfferedEncodings encodings = own.encodings().isEmpty() || !section.encodings().areSeveral()
                    ? OfferedEncodings.NONE
                    : section.encodings();
            Map<HeaderExtension, Integer> extensions = agree(section, wanted(codec.get(), encodings, own.options()),
                    ids);
            answered.add(new AnsweredSection(section, format, payloadType, extensions, encodings));
        }
        List<ReceiveTrack> receives = answered.stream().filter(section -> section.format().isPresent())
                .map(section -> track(section, own)).toList();
        return Optional.of(new AnsweredOffer(AnswerBuilder.build(answered, bundled, transport.roles(), own, local),
                new Answer(transport, new NegotiatedMedia(receives, List.of(), new ExtensionIds(ids)))));
    }

    /**
     * The answer to a client that plays: one track of each kind, with every codec that it takes.
     *
     * @param own what it may receive: a kind that is not in it stays unused
     * @param player its id
     * @return empty if it takes no codec that we know
     */
    public Optional<PlayerAnswer> play(OwnMedia own, LocalTransport local, ConnectionId player) {
        Map<HeaderExtension, Integer> ids = new EnumMap<>(HeaderExtension.class);
        List<AnsweredSection> answered = new ArrayList<>();
        for (OfferedSection section : sections) {
            List<Codec> codecs = codecs(section.kind);
            if (codecs.isEmpty()) {
                return Optional.empty();
            }
            Map<HeaderExtension, Integer> extensions = agree(section, PlayedSection.wanted(section.kind, own.options()),
                    ids);
            boolean wanted = section.kind == MediaKind.AUDIO ? own.receivesAudio() : own.receivesVideo();
            answered.add(new AnsweredSection(section, Optional.empty(), section.payloadType(codecs.get(0)), extensions,
                    OfferedEncodings.NONE,
                    wanted
                            ? PlayedSection.tracks(section, codecs, extensions.keySet(), player, own.options())
                            : List.of()));
        }
        return Optional.of(new PlayerAnswer(AnswerBuilder.build(answered, bundled, transport.roles(), own, local),
                transport, answered.stream().flatMap(section -> section.plays().stream()).toList(),
                new ExtensionIds(ids)));
    }

    /**
     * The header extensions of a section. Within a BUNDLE an id has one meaning (RFC 9143 section 9.2).
     *
     * @param ids of the sections before; gets those of this one
     */
    private static Map<HeaderExtension, Integer> agree(OfferedSection section, Set<HeaderExtension> wanted,
            Map<HeaderExtension, Integer> ids) {
        Map<HeaderExtension, Integer> extensions = section.extensions(wanted);
        extensions.entrySet().removeIf(each -> contradicts(ids, each));
        ids.putAll(extensions);
        return extensions;
    }

    private static boolean contradicts(Map<HeaderExtension, Integer> ids, Map.Entry<HeaderExtension, Integer> one) {
        return ids.containsKey(one.getKey()) != ids.containsValue(one.getValue())
                || ids.containsKey(one.getKey()) && !ids.get(one.getKey()).equals(one.getValue());
    }

    private static Set<HeaderExtension> wanted(Codec codec, OfferedEncodings encodings, MediaOptions options) {
        Set<HeaderExtension> wanted = EnumSet.of(HeaderExtension.MID, HeaderExtension.ABS_SEND_TIME,
                HeaderExtension.TRANSPORT_CC);
        if (options.absCaptureTime()) {
            wanted.add(HeaderExtension.ABS_CAPTURE_TIME);
        }
        if (codec.kind() == MediaKind.AUDIO) {
            wanted.add(HeaderExtension.AUDIO_LEVEL);
        } else if (encodings.areSeveral()) {
            wanted.add(HeaderExtension.RTP_STREAM_ID);
            wanted.add(HeaderExtension.REPAIRED_RTP_STREAM_ID);
        } else if (codec == Codec.AV1) {
            wanted.add(HeaderExtension.DEPENDENCY_DESCRIPTOR);
        }
        return wanted;
    }

    private static ReceiveTrack track(AnsweredSection section, OwnMedia own) {
        ClientSection said = section.offered().said;
        int payloadType = section.payloadType();
        boolean single = !section.encodings().areSeveral();
        int repair = said.rtxPayloadType(payloadType);
        boolean transportCc = section.extensions().containsKey(HeaderExtension.TRANSPORT_CC)
                && said.hasFeedback(payloadType, "transport-cc");
        int bits = section.extensions().keySet().stream().mapToInt(HeaderExtension::bit).sum();
        return new ReceiveTrack(section.offered().mid(), section.format().orElseThrow().codec(),
                new RtpStream(payloadType, single ? said.ssrc() : -1),
                repair < 0 ? RtpStream.NONE : new RtpStream(repair, single ? said.rtxSsrc() : -1),
                new RtcpFeedback(said.hasFeedback(payloadType, "nack"), transportCc,
                        said.hasFeedback(payloadType, "goog-remb")),
                section.offered().kind == MediaKind.VIDEO ? own.videoBitRateKbps() * 1000L : 0, bits,
                section.encodings().forwarded(),
                SpropParameters.read(section.format().orElseThrow().codec(),
                        section.offered().parameters(payloadType)),
                0);
    }
}
