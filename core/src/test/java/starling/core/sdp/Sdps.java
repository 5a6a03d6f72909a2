package starling.core.sdp;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import starling.core.client.ClientQuirks;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.Rid;
import starling.core.media.TrackKey;

/** Offers to look at and a client that answers them, for tests. */
public final class Sdps {
    public static final String FINGERPRINT = "00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD:EE:FF:"
            + "00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD:EE:FF";
    public static final ConnectionId ALICE = connection(1);
    public static final ConnectionId BOB = connection(2);
    public static final ConnectionId CAROL = connection(3);

    private Sdps() {}

    public static ConnectionId connection(int seed) {
        return ConnectionId.random(new Random(seed), 9);
    }

    public static LocalTransport transport() {
        try {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getByAddress(new byte[]{127, 0, 0, 1}),
                    40_000);
            return new LocalTransport("serv", "serverpassword0123456789", FINGERPRINT, List.of(address),
                    List.of("turn:127.0.0.1:40000?transport=udp"), "user", "secret");
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    /** What a browser offers that takes these codecs to play a channel: in the manner of {@code offer-chromium.sdp}. */
    public static String player(Codec... taken) {
        try (InputStream in = Sdps.class.getResourceAsStream("offer-chromium.sdp")) {
            String offer = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("a=sendonly", "a=recvonly")
                    .replaceAll("a=(msid|ssrc|rid|simulcast):.*\r\n", "");
            for (Codec codec : Codec.values()) {
                offer = List.of(taken).contains(codec) ? offer : offer.replace(" " + codec.encodingName() + "/", " x/");
            }
            return offer;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static Negotiation negotiation(OwnMedia own) {
        return new Negotiation(transport(), own, ClientQuirks.UNKNOWN, new Random(1));
    }

    static OwnMedia sender(Codec... codecs) {
        return new OwnMedia(List.of(codecs).stream().map(CodecFormat::standard).toList(), true, true, 500);
    }

    /** Opus and video in encodings r0, r1 and so on, which are active or not. */
    static OwnMedia simulcast(Codec codec, boolean... active) {
        return new OwnMedia(sender(Codec.OPUS, codec).formats(), true, true, 500, false,
                IntStream.range(0, active.length).mapToObj(i -> new OfferedEncoding(Rid.of(i), active[i], false))
                        .toList());
    }

    static OwnMedia receiver() {
        return new OwnMedia(List.of(), true, true, 500);
    }

    /** Tracks in order: connection, codec, connection, codec and so on. */
    static Map<TrackKey, CodecFormat> tracks(Object... connectionsAndCodecs) {
        Map<TrackKey, CodecFormat> tracks = new LinkedHashMap<>();
        for (int i = 0; i < connectionsAndCodecs.length; i += 2) {
            CodecFormat format = CodecFormat.standard((Codec) connectionsAndCodecs[i + 1]);
            tracks.put(new TrackKey((ConnectionId) connectionsAndCodecs[i], format.codec().kind()), format);
        }
        return tracks;
    }

    static List<SdpSection> sections(String sdp) {
        return SdpParser.parse(sdp).orElseThrow().sections();
    }

    /** {@code kind port direction mid} of every section. */
    public static List<String> outline(String sdp) {
        return sections(sdp).stream().map(section -> section.media() + " " + section.port() + " " + direction(section)
                + " " + section.attributes().first("mid").orElse("-")).toList();
    }

    private static String direction(SdpSection section) {
        return List.of("sendonly", "recvonly", "inactive", "sendrecv").stream()
                .filter(word -> section.attributes().has(word)).findFirst().orElse("-");
    }

    /**
     * The answer of a browser that lacks codecs: it refuses the sections that offer no other. The first carries the transport, so who
     * refuses that loses the connection (RFC 9143 section 7.3.3).
     */
    public static String answerWithout(String offer, Codec... lacking) {
        String[] parts = offer.split("(?m)^(?=m=)");
        if (lacks(parts[1], lacking)) {
            throw new AssertionError("refused, and the transport with it:\n" + parts[1]);
        }
        for (int i = 2; i < parts.length; i++) {
            parts[i] = lacks(parts[i], lacking) ? parts[i].replaceFirst(" 9 ", " 0 ") : parts[i];
        }
        return answer(String.join("", parts));
    }

    private static boolean lacks(String section, Codec... lacking) {
        List<String> known = section.lines().filter(line -> line.startsWith("a=rtpmap:") && !line.contains(" rtx/"))
                .filter(line -> Stream.of(lacking).noneMatch(codec -> line.contains(" " + codec.encodingName() + "/")))
                .toList();
        return known.isEmpty() && !section.startsWith("m=application");
    }

    /** The answer of a client that takes everything, in the manner of a browser. */
    public static String answer(String offer) {
        StringBuilder answer = new StringBuilder("v=0\r\no=- 1 2 IN IP4 127.0.0.1\r\ns=-\r\nt=0 0\r\n");
        long ssrc = 1000;
        for (SdpSection section : sections(offer)) {
            boolean media = !section.media().equals("application");
            answer.append("m=").append(section.media()).append(' ').append(section.port())
                    .append(' ').append(section.protocol())
                    .append(' ').append(String.join(" ", section.formats())).append("\r\n");
            if (section.port() > 0) {
                answer.append("a=ice-ufrag:clie\r\na=ice-pwd:clientpassword0123456789\r\na=fingerprint:sha-256 ")
                        .append(FINGERPRINT).append("\r\na=setup:active\r\n");
            }
            boolean sends = section.attributes().has("recvonly");
            for (String line : section.attributes().lines()) {
                if (line.matches("(mid|sctp-port|max-message-size|rtpmap|fmtp|rtcp-fb|extmap):.*")) {
                    answer.append("a=").append(line).append("\r\n");
                }
                if (line.startsWith("rid:") || line.startsWith("simulcast:")) {
                    answer.append("a=").append(line.replace("recv", "send")).append("\r\n");
                }
            }
            answer.append(!media
                    ? ""
                    : sends
                            ? "a=sendonly\r\n"
                            : section.attributes().has("sendonly") ? "a=recvonly\r\n" : "a=inactive\r\n");
            if (sends && section.formats().size() > 1) {
                answer.append("a=ssrc-group:FID ").append(ssrc).append(' ').append(ssrc + 1).append("\r\n");
            }
            if (sends) {
                answer.append("a=ssrc:").append(ssrc).append(" cname:c\r\n");
            }
            ssrc += 10;
        }
        return answer.toString();
    }
}
