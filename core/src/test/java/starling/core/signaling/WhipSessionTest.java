package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.signaling.Conversation.ID;
import static starling.core.signaling.Conversation.SESSION;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.RemoteTrack;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswer;

class WhipSessionTest {
    private final WhipSession session = new WhipSession(Conversation.settings(), ID, new Random(7), 0);
    private final List<Effect> effects = new ArrayList<>();

    private static String connect(String client) throws IOException {
        try (InputStream in = Sdps.class.getResourceAsStream("offer-" + client + ".sdp")) {
            String sdp = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            ObjectNode connect = Json.object().put("type", "connect").put("role", "sendonly").put("channel_id", "sora")
                    .put("sdp", sdp);
            connect.putObject("metadata").put("access_token", "secret");
            return Json.write(connect);
        }
    }

    private WhipSessionTest says(String text) {
        effects.addAll(session.onText(text, 0));
        return this;
    }

    private WhipSessionTest enters(String webhook) {
        effects.addAll(session.onPlaced(new Placement.Here(Optional.of(SESSION), ChannelCounts.NONE), 0));
        effects.addAll(session.onAuthorized(AuthAnswer.read(webhook).verdict(), 0));
        return this;
    }

    private <T extends Effect> T last(Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).reduce((a, b) -> b).orElseThrow();
    }

    private JsonNode told() {
        return Json.readObject(last(Effect.Send.class).json()).orElseThrow();
    }

    @Test
    void shouldAskTheWebhookLikeForOthers() throws IOException {
        says(connect("obs")).enters("{\"allowed\":true}");

        JsonNode question = last(Effect.Authorize.class).question().fields();
        assertEquals("{\"access_token\":\"secret\"}", question.get("metadata").toString());
        assertEquals("sendonly", question.get("role").textValue());
        assertEquals(List.of("true", ""), List.of(question.path("whip").asText(), question.path("whep").asText()));
        assertEquals("H264", question.get("video_codec_type").textValue());
        assertEquals(List.of(Codec.OPUS, Codec.H264),
                last(Effect.Open.class).member().formats().stream().map(format -> format.codec()).toList());
    }

    @Test
    void shouldAnswerOnceTheMediaIsOpen() throws IOException {
        says(connect("obs")).enters("{\"allowed\":true,\"video_bit_rate\":3000}");

        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));

        assertEquals("answer", told().get("type").textValue());
        assertTrue(told().get("sdp").textValue().contains("b=AS:2625\r\n"), told().toString());
        assertEquals("turn:127.0.0.1:40000?transport=udp", told().at("/config/iceServers/0/urls/0").textValue());
        assertTrue(last(Effect.Connect.class).remote().roles().controls());
        assertEquals(2, last(Effect.Negotiate.class).media().receives().size());
        assertEquals(TransportKind.DIRECT_UDP,
                ((Effect.Connected) session.onMediaConnected(TransportKind.DIRECT_UDP, 0).get(0)).transport());
    }

    @Test
    void shouldNotHeedAVerdictThatComesTwice() throws IOException {
        says(connect("obs")).enters("{\"allowed\":true}");
        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));

        assertEquals(List.of(), session.onAuthorized(AuthAnswer.read("{\"allowed\":true}").verdict(), 0));
    }

    /** Sora's clients would be asked for VP9, which is the usual codec here. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"chromium | {\"allowed\":true} | VP9",
            "chromium | {\"allowed\":true,\"video_codec_type\":\"AV1\"} | AV1", "gstreamer | {\"allowed\":true} | VP8"})
    void shouldHaveTheWebhookChooseTheCodec(String client, String webhook, Codec expected) throws IOException {
        says(connect(client)).enters(webhook);

        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));

        assertTrue(last(Effect.Negotiate.class).media().receives().stream()
                .anyMatch(track -> track.codec() == expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"allowed\":false,\"reason\":\"no\"} | 403 | no",
            "{} | 502 | AUTH-WEBHOOK-ERROR",
            "{\"allowed\":true,\"video_codec_type\":\"VP9\"} | 406 | INVALID-CONNECT video"})
    void shouldTellWhyTheClientDoesNotComeIn(String webhook, int status, String reason) throws IOException {
        says(connect("obs")).enters(webhook);

        assertEquals("refused", told().get("type").textValue());
        assertEquals(status, told().get("status").intValue());
        assertEquals(reason, told().get("reason").textValue());
        assertEquals(reason, last(Effect.Close.class).reason());
        assertEquals(List.of(), session.onPlaced(new Placement.Here(), 0));
    }

    @ParameterizedTest
    @CsvSource({"v=0, v=1, 400", "a=sendonly, a=recvonly, 406", "H264/90000, H263/90000, 406"})
    void shouldRefuseAnOfferBeforeAnybodyIsAsked(String from, String to, int status) throws IOException {
        says(connect("obs").replace(from, to));

        assertEquals(status, told().get("status").intValue());
        assertEquals(2, effects.size());
    }

    @Test
    void shouldRedirectWithoutARefusal() throws IOException {
        says(connect("obs"));

        effects.addAll(session.onPlaced(new Placement.RedirectTo("wss://b.example/signaling"), 0));

        assertEquals("redirect", told().get("type").textValue());
        assertEquals(CloseReason.REDIRECTED, last(Effect.Close.class).cause());
    }

    /** There is no second offer: who comes before the publisher gets its tracks at once, and media later. */
    @Test
    void shouldLetAPlayerComeBeforeThePublisher() {
        says(Json.write(Json.object().put("type", "connect").put("role", "recvonly").put("channel_id", "sora")
                .put("sdp", Sdps.player(Codec.OPUS, Codec.VP8)))).enters("{\"allowed\":true}");
        assertEquals("{\"whep\":true}",
                Json.write(last(Effect.Authorize.class).question().fields().retain("whip", "whep")));
        assertEquals(List.of(), session.onPeersChanged(List.of(), 0));
        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));
        List<SendTrack> waiting = last(Effect.Negotiate.class).media().sends();
        assertEquals("answer", told().get("type").textValue());
        assertEquals(List.of(ID, ID), waiting.stream().map(track -> track.source().connection()).toList());

        TrackKey source = new TrackKey(Sdps.BOB, MediaKind.VIDEO);
        effects.addAll(session.onPeersChanged(List.of(new RemoteTrack(source, CodecFormat.standard(Codec.VP8))), 0));

        assertEquals(List.of(waiting.get(0), waiting.get(1).from(source)),
                last(Effect.Negotiate.class).media().sends());
        assertEquals(1, effects.stream().filter(Effect.Send.class::isInstance).count());
        assertEquals(List.of(new Effect.Probe(List.of(source))), session.onSenderActivity(Sdps.BOB, false));
        assertEquals(List.of(new Effect.Probe(List.of())), session.onSenderActivity(Sdps.BOB, true));
    }

    /** Webhooks that name a number to everybody do not mean that the client has asked for spotlight. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"allowed\":true,\"spotlight_number\":4} | -1",
            "{\"allowed\":true,\"spotlight\":true,\"spotlight_number\":4} | 4"})
    void shouldTakeAnySessionUnlessTheWebhookSaysWhich(String webhook, int number) throws IOException {
        says(connect("obs")).enters(webhook);

        assertEquals(number, last(Effect.Open.class).member().spotlight().number());
    }

    /** Who publishes must not be taken for a player, nor the other way round. */
    @Test
    void shouldRefuseAPlayerThatWouldSend() throws IOException {
        says(connect("obs").replace("\"sendonly\"", "\"recvonly\""));

        assertEquals(406, told().get("status").intValue());
    }

    @Test
    void shouldEndAClientThatNeverSendsAnything() throws IOException {
        says(connect("obs")).enters("{\"allowed\":true}");
        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));

        while (session.nextDeadlineNanos() != Long.MAX_VALUE) {
            effects.addAll(session.onDeadline(session.nextDeadlineNanos()));
        }

        assertEquals(CloseReason.MEDIA_NOT_REACHED, last(Effect.Close.class).cause());
        assertEquals("answer", told().get("type").textValue(), "it has its answer, nobody listens any more");
    }

    @Test
    void shouldLeaveWhenItSaysSo() throws IOException {
        says(connect("obs")).enters("{\"allowed\":true}");
        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));

        says("{\"type\":\"disconnect\"}");

        assertEquals(CloseReason.TYPE_DISCONNECT, last(Effect.Close.class).cause());
    }

    @Test
    void shouldLetTheClientBeginIceAnew() throws IOException {
        says(connect("obs")).enters("{\"allowed\":true}");
        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));
        String renewed = "a=ice-ufrag:anew\\na=ice-pwd:0123456789abcdefghijkl";

        says("{\"type\":\"ice\",\"sdp\":\"" + renewed + "\"}");

        Effect.Restart restart = last(Effect.Restart.class);
        assertEquals("anew", restart.client().ufrag());
        assertEquals(200, told().get("status").intValue());
        assertTrue(told().get("sdp").textValue().contains("a=ice-pwd:" + restart.own().password() + "\r\n"));
        assertNotEquals(Sdps.transport().iceUfrag(), restart.own().ufrag());

        says("{\"type\":\"ice\",\"sdp\":\"" + renewed + "\"}");
        assertEquals(204, told().get("status").intValue(), "nothing new");
    }

    @ParameterizedTest
    @CsvSource({"a=end-of-candidates, 204", "v=0, 400"})
    void shouldTakeCandidatesWithoutNeedingThem(String fragment, int status) throws IOException {
        says(connect("obs")).enters("{\"allowed\":true}");
        effects.addAll(session.onOpened(Sdps.transport(), SESSION, 0));

        says("{\"type\":\"ice\",\"sdp\":\"" + fragment + "\"}");

        assertEquals(status, told().get("status").intValue());
        assertTrue(effects.stream().noneMatch(Effect.Restart.class::isInstance));
    }
}
