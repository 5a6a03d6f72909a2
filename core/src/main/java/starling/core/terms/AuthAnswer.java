package starling.core.terms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.id.BundleId;
import starling.core.id.ClientId;
import starling.core.id.RegionName;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.member.FilterReader;
import starling.core.member.SpeechTerms;
import starling.core.member.SpotlightTerms;
import starling.core.member.VideoParameters;
import starling.core.rights.Rights;
import starling.core.rights.WaitTerms;
import starling.core.sdp.OpusParameters;

/**
 * Reads the answer of the auth webhook ({@code docs/webhooks.md}, "Auth webhook").
 *
 * @param problem why the answer is no answer; empty if it is one
 * @param ignored items that mean nothing here, our own words or the application's, at most {@link IgnoredItems#MAX}
 */
public record AuthAnswer(AuthVerdict verdict, String problem, List<String> ignored) {
    /** Of UTF-8, in the reason of a refusal. */
    public static final int MAX_REASON_BYTES = 100;
    /** Of each metadata in the answer, bytes: more than of a client, because the application knows what it does. */
    public static final int MAX_METADATA_BYTES = 65_536;
    private static final Set<String> METADATA = Set.of("metadata", "event_metadata", "signaling_notify_metadata",
            "signaling_notify_metadata_ext");
    private static final int MAX_LIFETIME_SECONDS = 10_000_000;
    private static final String INCOMING_LOSS = "rtp_packet_loss_simulator_incoming";
    private static final String OUTGOING_LOSS = "rtp_packet_loss_simulator_outgoing";
    public static final String SCALABILITY_MODE = "starling_scalability_mode";
    public static final String REGIONS = "starling_regions";
    public static final String REGIONS_EXPECTED = "expected a list of 1 to 32 names such as eu-west";
    private static final int MAX_REGIONS = 32;
    public static final Set<String> KNOWN = Set.of("allowed", "reason", "client_id", "bundle_id", "audio",
            "audio_codec_type", "audio_bit_rate", "audio_opus_params", "video", "video_codec_type", "video_bit_rate",
            "video_vp9_params", "video_av1_params", "video_h264_params", "video_h265_params", "metadata",
            "event_metadata", "signaling_notify_metadata", "signaling_notify_metadata_ext", "signaling_notify",
            "connection_lifetime", "ipv4_address", "ipv6_address", "turn_fqdn", "turn_tls_fqdn", "turn_tcp_only",
            "turn_tls_only", FilterReader.ONE, FilterReader.MANY, "rtc_stats", "cluster_affinity",
            "data_channel_signaling", "ignore_disconnect_websocket", "rpc_methods", DeclaredChannels.KEY,
            "signaling_notify_ice_connection_state", "simulcast", "simulcast_encodings", "simulcast_rid",
            "simulcast_request_rid", "simulcast_rpc_rids", "spotlight", SpotlightTerms.NUMBER, SpotlightTerms.FOCUS_RID,
            SpotlightTerms.UNFOCUS_RID, "spotlight_encodings", INCOMING_LOSS, OUTGOING_LOSS,
            "recording_block", "audio_streaming", SpeechTerms.LANGUAGE, Rights.KEY, SCALABILITY_MODE, REGIONS,
            EncryptionMark.KEY);
    /** Switches of what this version does not have: to switch it off is no news. */
    private static final Set<String> OFF_ANYWAY = Set.of("simulcast_multicodec", "stats_exporter");

    public AuthAnswer {
        ignored = List.copyOf(ignored);
    }

    /** @param body of a 2xx answer, text that should be JSON */
    public static AuthAnswer read(String body) {
        Optional<ObjectNode> object = Json.readMembers(body, METADATA::contains);
        if (object.isEmpty()) {
            return failed(Json.noObject(body));
        }
        Fields answer = new Fields(object.get());
        if (!answer.any("allowed").isBoolean()) {
            return failed("allowed is missing or no boolean");
        }
        if (!answer.flag("allowed", false)) {
            Optional<String> reason = answer.text("reason", text -> !text.isEmpty());
            return reason.isPresent()
                    ? new AuthAnswer(new AuthVerdict.Refused(CloseText.cut(reason.get(), MAX_REASON_BYTES)), "",
                            List.of())
                    : failed("allowed is false and reason is missing or no text");
        }
        Overrides overrides = overrides(answer);
        if (overrides.media().playoutDelay().isPresent()) {
            object.get().remove(PlayoutDelayReader.KEYS); // else they are listed as ignored
        }
        return answer.problem().map(AuthAnswer::failed)
                .orElseGet(() -> new AuthAnswer(new AuthVerdict.Allowed(overrides), "",
                        IgnoredItems.of(object.get(), KNOWN, OFF_ANYWAY)));
    }

    /** As it counts on a node without the notify-metadata extension. */
    public AuthAnswer withoutNotifyMetadataExt() {
        if (!(verdict instanceof AuthVerdict.Allowed allowed)
                || allowed.overrides().metadata().notifiedExt().isMissing()) {
            return this;
        }
        List<String> items = new ArrayList<>(ignored.subList(0, Math.min(ignored.size(), IgnoredItems.MAX - 1)));
        items.add("signaling_notify_metadata_ext");
        return new AuthAnswer(new AuthVerdict.Allowed(allowed.overrides().withoutNotifyMetadataExt()), problem, items);
    }

    /** Released versions took any value for the items of audio streaming, so none fails an answer; who may have meant no is not streamed. */
    private static Optional<Boolean> streaming(Fields answer) {
        return answer.has("audio_streaming")
                ? Optional.of(answer.any("audio_streaming").booleanValue())
                : Optional.empty();
    }

    private static Overrides overrides(Fields answer) {
        return new Overrides(answer.text("client_id", ClientId::isValid).map(ClientId::new),
                answer.text("bundle_id", BundleId::isValid).map(BundleId::new), media(answer),
                SimulcastOverrides.read(answer), SpotlightOverrides.read(answer),
                new GivenMetadata(metadata(answer, "metadata"), metadata(answer, "event_metadata"),
                        metadata(answer, "signaling_notify_metadata"),
                        metadata(answer, "signaling_notify_metadata_ext")),
                ReachOverrides.read(answer),
                new DataChannelOverrides(answer.flag("data_channel_signaling"),
                        answer.flag("ignore_disconnect_websocket"), rpcMethods(answer), DeclaredChannels.read(answer)),
                new ServiceOverrides(answer.flag("signaling_notify"),
                        answer.flag("signaling_notify_ice_connection_state"), answer.flag("rtc_stats"),
                        answer.flag("cluster_affinity"), seconds(answer), percent(answer, INCOMING_LOSS),
                        percent(answer, OUTGOING_LOSS), answer.flag("recording_block"),
                        streaming(answer), Optional.ofNullable(answer.any(SpeechTerms.LANGUAGE).textValue()),
                        regions(answer),
                        answer.flag(EncryptionMark.KEY)),
                FilterReader.read(answer), Rights.read(answer),
                answer.object(Rights.KEY).flatMap(rights -> rights.flag(WaitTerms.CLAIM)));
    }

    private static MediaOverrides media(Fields answer) {
        Optional<Fields> audio = nested(answer, "audio");
        Optional<Fields> video = nested(answer, "video");
        audio.ifPresent(fields -> fields.word("codec_type", List.of("OPUS")));
        answer.word("audio_codec_type", List.of("OPUS"));
        Optional<Integer> audioBitRate = ConnectReader.audioBitRate(answer, "audio_bit_rate")
                .or(() -> audio.flatMap(fields -> ConnectReader.audioBitRate(fields, "bit_rate")));
        Optional<OpusParameters> opus = answer.object("audio_opus_params")
                .or(() -> audio.flatMap(fields -> fields.object("opus_params"))).map(ConnectReader::opus);
        Optional<Codec> codec = ConnectReader.videoCodec(answer, "video_codec_type")
                .or(() -> video.flatMap(fields -> ConnectReader.videoCodec(fields, "codec_type")));
        Optional<Integer> videoBitRate = ConnectReader.videoBitRate(answer, "video_bit_rate")
                .or(() -> video.flatMap(fields -> ConnectReader.videoBitRate(fields, "bit_rate")));
        VideoParameters parameters = VideoParameters.read(answer, "video_")
                .or(video.map(fields -> VideoParameters.read(fields, "")).orElse(VideoParameters.NONE));
        return new MediaOverrides(isOn(answer, "audio"), opus, audioBitRate, isOn(answer, "video"), codec, parameters,
                videoBitRate, PlayoutDelayReader.read(answer),
                answer.word(SCALABILITY_MODE, ScalabilityMode.NAMES).map(ScalabilityMode::valueOf));
    }

    /** Those that do not exist here are left out: an answer made for a newer server lets the client in all the same. */
    private static List<String> rpcMethods(Fields answer) {
        List<String> methods = new ArrayList<>();
        for (JsonNode method : answer.array("rpc_methods")) {
            if (!method.isTextual()) {
                answer.blame("rpc_methods");
            } else if (RpcMethod.of(method.textValue()).isPresent() && !methods.contains(method.textValue())) {
                methods.add(method.textValue());
            }
        }
        if (answer.has(Rights.KEY)) {
            RpcMethod.withRights().filter(name -> !methods.contains(name)).forEach(methods::add);
        }
        return methods;
    }

    /** Null and an empty list are errors: a backend that found no region must not allow all. */
    private static List<String> regions(Fields answer) {
        List<String> names = new ArrayList<>();
        answer.array(REGIONS).forEach(name -> names.add(name.isTextual() ? name.textValue() : ""));
        if (!answer.any(REGIONS).isMissingNode()
                && (names.isEmpty() || names.size() > MAX_REGIONS || !names.stream().allMatch(RegionName::isValid))) {
            answer.blame(REGIONS, REGIONS_EXPECTED);
        }
        return names;
    }

    private static JsonText metadata(Fields answer, String key) {
        return answer.json(key, MAX_METADATA_BYTES);
    }

    /** The object form, of old releases; the form of today is a boolean and flat keys. */
    private static Optional<Fields> nested(Fields answer, String kind) {
        return answer.any(kind).isBoolean() ? Optional.empty() : answer.object(kind);
    }

    private static Optional<Boolean> isOn(Fields answer, String kind) {
        return Json.countsAsObject(answer.any(kind)) ? Optional.of(true) : answer.flag(kind);
    }

    private static Optional<Integer> seconds(Fields answer) {
        return answer.optionalNumber("connection_lifetime", 1, MAX_LIFETIME_SECONDS);
    }

    private static Optional<Integer> percent(Fields answer, String key) {
        return answer.optionalNumber(key, 0, 100);
    }

    private static AuthAnswer failed(String problem) {
        return new AuthAnswer(new AuthVerdict.Failed(), problem, List.of());
    }
}
