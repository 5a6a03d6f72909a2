package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.client.ClientQuirks;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Negotiation;
import starling.core.sdp.OfferedEncoding;
import starling.core.sdp.OwnMedia;

/** Offers and answers alone, without a node: what the browser makes of our SDP, and we of its. */
@Tag("slow")
@Order(0) // needs no start cache, which CI may still be training
class NegotiationTest {
    private static final long SEED = 5;
    private static final LocalTransport TRANSPORT = new LocalTransport("ufrag", "password-of-at-least-22-characters",
            "AB:".repeat(31) + "AB", List.of(new InetSocketAddress("127.0.0.1", 40_000)),
            List.of("turn:127.0.0.1:40000?transport=udp"), "user", "secret");
    private static Driver driver;
    private static Page chromium;
    private static Page firefox;
    private static PageServer pages;

    private Page page;
    private final Random random = new Random(SEED);

    @BeforeAll
    static void start() throws Exception {
        driver = Driver.start();
        pages = PageServer.start();
        chromium = Browser.launch(driver, Browser.Kind.CHROMIUM, "negotiation").open(pages.url());
    }

    @AfterAll
    static void stop() throws Exception {
        driver.close();
        pages.close();
    }

    @BeforeEach
    void open() {
        open(chromium);
    }

    private void open(Page in) {
        page = in;
        page.call("() => { window.pc = new RTCPeerConnection(); window.streams = [];"
                + " pc.ontrack = (e) => streams.push(e.streams[0].id); }");
    }

    @AfterEach
    void close() {
        page.call("() => { pc.getSenders().forEach(({ track }) => track?.stop()); pc.close(); }");
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = {"VP8", "VP9", "AV1", "H264"})
    void shouldAgreeWithSenderOverManyChangesOfTheOthers(Codec own) {
        OwnMedia media = new OwnMedia(List.of(CodecFormat.standard(Codec.OPUS), CodecFormat.standard(own)), true, true,
                500);
        Negotiation negotiation = new Negotiation(TRANSPORT, media, ClientQuirks.UNKNOWN, random);
        NegotiatedMedia first = exchange(negotiation, true);
        assertEquals(2, first.receives().size(), "tracks the client sends");
        assertEquals(0, first.sends().size());

        List<Codec> codecs = List.of(Codec.VP8, Codec.VP9, Codec.AV1, Codec.H264);
        Map<TrackKey, CodecFormat> wanted = new LinkedHashMap<>();
        for (int round = 0; round < 20; round++) {
            if (wanted.isEmpty() || random.nextInt(3) > 0) {
                ConnectionId joining = ConnectionId.random(random, 0);
                wanted.put(new TrackKey(joining, MediaKind.AUDIO), CodecFormat.standard(Codec.OPUS));
                wanted.put(new TrackKey(joining, MediaKind.VIDEO),
                        CodecFormat.standard(codecs.get(random.nextInt(codecs.size()))));
            } else {
                ConnectionId leaving = new ArrayList<>(wanted.keySet()).get(random.nextInt(wanted.size())).connection();
                wanted.keySet().removeIf(k -> k.connection().equals(leaving));
            }
            negotiation.update(wanted);

            NegotiatedMedia agreed = exchange(negotiation, false);

            assertEquals(2, agreed.receives().size(), "seed " + SEED + " round " + round);
            assertEquals(wanted.size(), agreed.sends().size(), "seed " + SEED + " round " + round);
            assertEquals(wanted.keySet().stream().map(TrackKey::trackId).sorted().toList(), liveTracks(),
                    "seed " + SEED + " round " + round);
        }
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = {"VP8", "VP9", "AV1", "H264"})
    void shouldNameTheFirstTracksOfAViewerAfterTheirSender(Codec codec) {
        Negotiation negotiation = new Negotiation(TRANSPORT, new OwnMedia(List.of(), true, true, 500),
                ClientQuirks.UNKNOWN, random);
        exchange(negotiation, false);
        ConnectionId sender = ConnectionId.random(random, 0);
        negotiation.update(Map.of(new TrackKey(sender, MediaKind.AUDIO), CodecFormat.standard(Codec.OPUS),
                new TrackKey(sender, MediaKind.VIDEO), CodecFormat.standard(codec)));

        NegotiatedMedia agreed = exchange(negotiation, false);

        assertEquals(2, agreed.sends().size());
        assertEquals(4, page.call("() => pc.getTransceivers().length").intValue());
        assertEquals(List.of(sender + "-audio", sender + "-video"), liveTracks());
        assertEquals(sender.value(), page.call("() => [...new Set(streams)].join()").textValue(), "stream ids");
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = {"VP8", "VP9", "AV1", "H264"})
    void shouldAgreeOnThreeEncodingsAgainAndAgain(Codec own) {
        List<OfferedEncoding> encodings = List.of(new OfferedEncoding("r0", true, false),
                new OfferedEncoding("r1", true, false), new OfferedEncoding("r2", false, false));
        Negotiation negotiation = new Negotiation(TRANSPORT, new OwnMedia(
                List.of(CodecFormat.standard(Codec.OPUS), CodecFormat.standard(own)), true, true, 2500, false,
                encodings), ClientQuirks.UNKNOWN, random);

        NegotiatedMedia first = exchange(negotiation, true);
        negotiation.update(Map.of(new TrackKey(ConnectionId.random(random, 0), MediaKind.VIDEO),
                CodecFormat.standard(Codec.VP8)));
        NegotiatedMedia second = exchange(negotiation, false);

        assertEquals(List.of("r0", "r1", "r2"), first.receives().get(1).rids());
        assertEquals(first.receives(), second.receives());
    }

    @ParameterizedTest
    @EnumSource
    void shouldShowAViewerOfVideoAloneWhomTheBrowserCanPlay(Browser.Kind kind) {
        openWithoutH265(kind);
        Negotiation negotiation = new Negotiation(TRANSPORT, new OwnMedia(List.of(), false, true, 500),
                ClientQuirks.UNKNOWN, random);
        exchange(negotiation, false);
        Map<TrackKey, CodecFormat> wanted = new LinkedHashMap<>();
        wanted.put(new TrackKey(ConnectionId.random(random, 0), MediaKind.VIDEO), CodecFormat.standard(Codec.H265));
        negotiation.update(wanted);
        assertEquals(List.of(), exchange(negotiation, false).sends());
        TrackKey second = new TrackKey(ConnectionId.random(random, 0), MediaKind.VIDEO);
        wanted.put(second, CodecFormat.standard(Codec.VP8));
        negotiation.update(wanted);

        NegotiatedMedia agreed = exchange(negotiation, false);

        assertEquals(List.of(second), agreed.sends().stream().map(SendTrack::source).toList());
        // Browsers announce the first one, too, before they find that they cannot play it.
        assertEquals(second.connection().value(), page.call("() => streams.at(-1)").textValue(), "stream id");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepASenderWhoseCodecTheBrowserLacks(Browser.Kind kind) {
        openWithoutH265(kind);
        Negotiation negotiation = new Negotiation(TRANSPORT,
                new OwnMedia(List.of(CodecFormat.standard(Codec.H265)), false, true, 500), ClientQuirks.UNKNOWN,
                random);
        assertEquals(List.of(), exchange(negotiation, false).receives());
        negotiation.update(Map.of(new TrackKey(ConnectionId.random(random, 0), MediaKind.VIDEO),
                CodecFormat.standard(Codec.VP8)));

        assertEquals(1, exchange(negotiation, false).sends().size());
    }

    /** Where no hardware knows H.265, no browser does. */
    private void openWithoutH265(Browser.Kind kind) {
        if (kind == Browser.Kind.FIREFOX) {
            assumeTrue(Files.isExecutable(kind.executable()), "Firefox is not installed");
            close();
            firefox = firefox == null ? Browser.launch(driver, kind, "negotiation-firefox").open(pages.url()) : firefox;
            open(firefox);
        }
        assumeTrue(page.call("() => RTCRtpReceiver.getCapabilities('video').codecs"
                + ".every((codec) => codec.mimeType.toUpperCase() !== 'VIDEO/H265')").booleanValue(), "it has H.265");
    }

    /** Does with an offer what the SDK does, and reads the answer. */
    private NegotiatedMedia exchange(Negotiation negotiation, boolean sends) {
        String offer = negotiation.offer();
        JsonNode answer = page.call(
                """
                        async ({ sdp, sends, mids }) => {
                          await pc.setRemoteDescription({ type: 'offer', sdp });
                          if (sends) {
                            const stream = await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: false }, video: { frameRate: 5 } });
                            stream.getTracks().forEach((track) => pc.addTrack(track, stream));
                          }
                          for (const transceiver of pc.getTransceivers()) {
                            if (mids.includes(transceiver.mid) && transceiver.direction === 'recvonly') {
                              transceiver.direction = 'sendrecv';
                            }
                          }
                          await pc.setLocalDescription(await pc.createAnswer());
                          return pc.localDescription.sdp;
                        }""",
                offerParameters(negotiation, offer, sends));
        return negotiation.answer(answer.textValue())
                .orElseThrow(() -> new AssertionError("refused\n" + answer.textValue() + "\nto\n" + offer)).media();
    }

    private static JsonNode offerParameters(Negotiation negotiation, String offer, boolean sends) {
        var parameters = Driver.parameters().put("sdp", offer).put("sends", sends);
        var mids = parameters.putArray("mids");
        for (MediaKind kind : MediaKind.values()) {
            negotiation.ownMid(kind).ifPresent(mids::add);
        }
        return parameters;
    }

    /** The tracks the browser expects media of. */
    private List<String> liveTracks() {
        List<String> tracks = new ArrayList<>();
        page.call("() => pc.getTransceivers().filter((t) => t.currentDirection === 'recvonly')"
                + ".map((t) => t.receiver.track.id)")
                .forEach(t -> tracks.add(t.textValue()));
        tracks.sort(null);
        return tracks;
    }
}
