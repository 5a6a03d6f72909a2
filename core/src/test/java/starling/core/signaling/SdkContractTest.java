package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.id.BundleId;
import starling.core.id.RecordingId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.ConnectRules;
import starling.core.member.FocusedMember;
import starling.core.member.Member;
import starling.core.member.MemberNames;
import starling.core.member.ModerationNotify;
import starling.core.member.Notify;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpeechMessages;
import starling.core.rights.Rights;
import starling.core.rights.Standing;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.Overrides;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;

/** Checks the messages of a real session against the rules of {@link SdkDecoder}. */
@NullMarked
class SdkContractTest {
    /** A cluster node that moves calls. */
    private static final SignalingSettings SETTINGS = new SignalingSettings("2026.1.0", ClientDefaults.STANDARD,
            ConnectRules.STANDARD, true, SignalingSettings.NOTIFY_AUDIENCE, false, true, true, true, false,
            KeepAliveSettings.STANDARD, SignalingLimits.STANDARD, MemberNames.USUAL);
    private static final String DATA_CHANNELS = ",'data_channel_signaling':true,'ignore_disconnect_websocket':true";
    private static final String RPC = ",'rpc_methods':['2025.2.0/PutSignalingNotifyMetadata']";

    @ParameterizedTest
    @EnumSource
    void shouldSendOnlyWhatTheSdkDecodes(SdkDecoder sdk) {
        List<Effect.Send> sent = new ArrayList<>(call(sdk, "{'name':'Anna'}"));
        Conversation redirected = connect(sdk, "sendrecv", "");
        redirected
                .note(redirected.session.onPlaced(new Placement.RedirectTo("wss://node-02/signaling"), redirected.now));
        sent.addAll(redirected.all(Effect.Send.class));

        assertDecoded(sdk, sent);
        assertEquals(Set.of("redirect", "offer", "re-offer", "ping", "switched", "req-stats", "notify", "push", "rpc",
                "close"), sent.stream().map(SdkDecoder::type).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendDecodableOffersForEveryRoleAndMode(SdkDecoder sdk) {
        for (String role : List.of("sendrecv", "sendonly", "recvonly")) {
            for (String mode : List.of("", ",'simulcast':true", ",'spotlight':true", ",'audio':{'bit_rate':64}",
                    DATA_CHANNELS
                            + ",'audio':false,'video':false,'data_channels':[{'label':'#a','direction':'recvonly',"
                            + "'max_retransmits':0,'header':[{'type':'sender_connection_id'}]}]")) {
                assertDecoded(sdk, offer(connect(sdk, role, mode), "", Sdps.transport()).all(Effect.Send.class));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendADecodableOfferWithoutTurnUrls(SdkDecoder sdk) {
        LocalTransport turn = Sdps.transport();
        LocalTransport direct = new LocalTransport(turn.iceUfrag(), turn.icePassword(), turn.fingerprint(),
                turn.candidates(), List.of(), "", "");

        assertDecoded(sdk, offer(connect(sdk, "sendrecv", ""), "", direct).all(Effect.Send.class));
    }

    /** Backends write unset fields as null, and computed bit rates as floats. */
    @ParameterizedTest
    @EnumSource
    void shouldMakeTheWebhooksEncodingsDecodable(SdkDecoder sdk) {
        Conversation client = offer(connect(sdk, "sendonly", ",'simulcast':true"), """
                ,'simulcast_encodings':[
                  {'rid':'r0','active':null,'maxBitrate':null,'scaleResolutionDownTo':null,'scalabilityMode':null},
                  {'rid':'r1','minBitrate':3e4,'maxBitrate':500000.0,'maxFramerate':7.5,
                   'scaleResolutionDownTo':{'maxWidth':640.0,'maxHeight':360.0}}]""", Sdps.transport());

        assertDecoded(sdk, client.all(Effect.Send.class));
        assertEquals(json("[{'rid':'r0'},{'rid':'r1','minBitrate':30000,'maxBitrate':500000,'maxFramerate':7.5,"
                + "'scaleResolutionDownTo':{'maxWidth':640,'maxHeight':360}}]"),
                client.last().get("encodings").toString());
    }

    /** JavaScript writes half of a surrogate pair when an application cuts a name inside an emoji. */
    @ParameterizedTest
    @EnumSource
    void shouldMakeForwardedJsonDecodable(SdkDecoder sdk) {
        assertDecoded(sdk,
                call(sdk, "{'name':'\\ud83d\\ude00\\ud83d','deep':" + "[".repeat(40) + "]".repeat(40) + "}"));
    }

    @ParameterizedTest
    @CsvSource({"Sora iOS SDK 2025.2.0, relay, RELAY_ONLY", "Sora iOS SDK 2026.2.0-canary.5, relay, RELAY_ONLY",
            "Sora Unity SDK 2025.2.0 (abc1234), all, READY", "Sora Flutter SDK 2023.1.0, all, READY",
            "Sora JavaScript SDK 2025.2.0, all, READY"})
    void shouldKeepOnlyTheIosSdkOnItsTurnServer(String soraClient, String policy, Mobility mobility) {
        Conversation client = offer(
                connect(soraClient, "sendrecv", DATA_CHANNELS + ",'environment':'iPhone; iOS 18.1'"),
                "", Sdps.transport()).answers();
        client.note(client.session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        client.note(client.session.onDataChannelsOpened(client.now));

        assertEquals(policy, client.last().at("/config/iceTransportPolicy").textValue());
        assertEquals(mobility, client.session.mobility());
    }

    /** The iOS and Android SDKs drop members that they do not know. Of those they keep, {@code current_state} is a free string. */
    @Test
    void shouldGiveMobileAppsTheStateOfEveryModerationEvent() {
        Member member = connect(SdkDecoder.ANDROID, "sendrecv", "").enters(Overrides.NONE).only(Effect.Open.class)
                .member();
        Standing muted = new Standing(Rights.USUAL, Map.of(MediaKind.AUDIO, true, MediaKind.VIDEO, false));
        List<String> events = new ArrayList<>(ModerationNotify.mutes(member, Standing.USUAL, muted, Instant.EPOCH));
        events.addAll(ModerationNotify.mutes(member, muted, Standing.USUAL, Instant.EPOCH));
        List.of(true, false).forEach(locked -> events.add(ModerationNotify.lock(locked, Instant.EPOCH)));
        List.of(Rights.USUAL, new Rights(false, false, false, true, true),
                new Rights(false, false, false, false, false))
                .forEach(rights -> events.add(ModerationNotify.rights(member, rights, Instant.EPOCH)));

        assertEquals(
                List.of("muted", "force_muted", "unmuted", "unmuted", "locked", "unlocked",
                        "send_audio send_video send_messages", "moderate hidden", ""),
                events.stream().map(event -> Json.readValue(event).orElseThrow().path("current_state").textValue())
                        .toList());
    }

    /** Everything that a client is sent during a call in which {@code metadata} is forwarded wherever it can be. */
    private static List<Effect.Send> call(SdkDecoder sdk, String metadata) {
        Conversation client = offer(
                connect(sdk, "sendrecv", DATA_CHANNELS + ",'signaling_notify_metadata':" + metadata),
                RPC + ",'metadata':" + metadata, Sdps.transport()).answers();
        SignalingSession session = client.session;
        JsonText forwarded = JsonText.parse(json(metadata)).orElseThrow();
        client.note(session.onMediaConnected(TransportKind.TURN_UDP, client.now));
        client.waits(5_000).note(session.onDataChannelsOpened(client.now));
        client.sees(Conversation.track(Sdps.ALICE, Codec.VP8)).waits(100).answers();
        events(client.only(Effect.Open.class).member())
                .forEach(event -> client.note(session.onNotify(event, client.now)));
        client.note(session.onPush(SpeechMessages.result(Sdps.ALICE, forwarded), client.now));
        for (String method : List.of("2025.2.0/PutSignalingNotifyMetadata", "Unknown")) {
            client.note(session.onDataChannelText(Label.RPC, json("{'jsonrpc':'2.0','id':1,'method':'" + method + "'}"),
                    client.now));
        }
        client.note(session.onCalled(client.only(Effect.Call.class), new RpcResult.Done(forwarded.tree()), client.now));
        session.askForStats(client.now);
        client.waits(5_000).note(session.onEnded(CloseReason.DISCONNECTED_API, "DISCONNECTED-API", client.now));
        return client.all(Effect.Send.class);
    }

    /** One event from every builder of notify messages. */
    private static List<String> events(Member member) {
        Instant now = Instant.EPOCH;
        ChannelCounts counts = new ChannelCounts(1, 2, 3);
        Member other = new Member(
                new Member.Ids(Sdps.ALICE, member.clientId(), new BundleId("other"), member.channelId()),
                Role.RECVONLY, true, true, List.of(), Member.Metadata.NONE, "", Optional.empty());
        return List.of(Notify.created(member, Conversation.SESSION, TransportKind.TURN_UDP, counts, now),
                Notify.createdForNewcomer(other, Conversation.SESSION, TransportKind.TURN_UDP, counts, List.of(member),
                        now),
                Notify.updated(member, Conversation.SESSION, TransportKind.TURN_UDP, counts, 1, now),
                Notify.destroyed(member, Conversation.SESSION, TransportKind.TURN_UDP, counts, 1, now),
                Notify.iceConnectionState("connected", "checking", now),
                Notify.recording("recording.started", Conversation.SESSION, RecordingId.random(new Random(1)), now),
                Notify.focus(new FocusedMember(member, true, false, 1), Conversation.SESSION, now),
                Notify.networkStatus(3, now), Notify.trackRefused(Sdps.ALICE, Codec.H265, now),
                Notify.simulcastSwitched(SimulcastTerms.STANDARD, Sdps.ALICE, 0, 1, 2, true, true, now),
                ModerationNotify
                        .mutes(member, Standing.USUAL, new Standing(Rights.USUAL, Map.of(MediaKind.AUDIO, true)), now)
                        .get(0),
                ModerationNotify.rights(member, Rights.USUAL, now), ModerationNotify.lock(true, now),
                SpeechMessages.failed(Sdps.ALICE, now));
    }

    private static Conversation connect(SdkDecoder sdk, String role, String fields) {
        return connect(sdk.soraClient, role, fields);
    }

    private static Conversation connect(String soraClient, String role, String fields) {
        return new Conversation(SETTINGS).says(json(
                "{'type':'connect','channel_id':'sora','role':'" + role + "','sora_client':'" + soraClient + "'"
                        + fields + "}"));
    }

    private static Conversation offer(Conversation client, String authFields, LocalTransport transport) {
        AuthVerdict verdict = AuthAnswer.read(json("{'allowed':true" + authFields + "}")).verdict();
        client.enters(((AuthVerdict.Allowed) verdict).overrides());
        client.note(client.session.onOpened(transport, Conversation.SESSION, client.now));
        assertEquals(List.of("offer"), client.sentTypes());
        return client;
    }

    private static void assertDecoded(SdkDecoder sdk, List<Effect.Send> sent) {
        assertEquals(List.of(), sent.stream().flatMap(send -> sdk.violations(send).stream()).distinct().toList());
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
