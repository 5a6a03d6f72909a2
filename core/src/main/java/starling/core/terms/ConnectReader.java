package starling.core.terms;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.member.Capabilities;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpeechTerms;
import starling.core.member.SpotlightTerms;
import starling.core.member.VideoParameters;
import starling.core.messaging.MessagingChannel;
import starling.core.sdp.OpusParameters;

/** Reads and checks {@code connect} ({@code docs/signaling.md}, "What is supported"). */
public final class ConnectReader {
    private static final String METADATA = "metadata";
    private static final String NOTIFY_METADATA = "signaling_notify_metadata";
    /** Members of {@code connect} that are only passed on. */
    public static final Set<String> PASSED_ON = Set.of(METADATA, NOTIFY_METADATA);
    private static final int MAX_VIDEO_KBPS = 50_000;
    /** RFC 7587 section 6.1, maxaveragebitrate. */
    private static final int MIN_AUDIO_KBPS = 6;
    private static final int MAX_AUDIO_KBPS = 510;
    private static final int MAX_OPUS_MILLIS = 120;
    /** In all filters of a client: more than connection ids fit. Each is kept, and many short ones take thirty times their text. */
    private static final int MAX_FILTER_VALUES = 600;
    private static final List<String> VIDEO_CODECS = List.of("VP8", "VP9", "AV1", "H264", "H265");

    private final Fields connect;
    private final SignalingSettings settings;

    public ConnectReader(Fields connect, SignalingSettings settings) {
        this.connect = connect;
        this.settings = settings;
    }

    /** The request, or empty if {@link Fields#blamed} names a field. */
    public Optional<ConnectRequest> read(ConnectionId id) {
        Optional<Role> role = connect.text("role").flatMap(Role::of);
        if (role.isEmpty()) {
            connect.blame("role");
        }
        Optional<String> channelId = connect.text("channel_id", ChannelId::isValid);
        if (channelId.isEmpty()) {
            connect.blame("channel_id");
        }
        String clientId = connect.text("client_id", ClientId::isValid).orElse(id.value());
        String bundleId = connect.text("bundle_id", BundleId::isValid).filter(text -> settings.connect().bundleId())
                .orElse(id.value());
        boolean redirected = connect.flag("redirect", false);
        SoraClient soraClient = SoraClient.read(connect);
        connect.text("sdp");

        Optional<Fields> audio = detail("audio");
        audio.ifPresent(fields -> fields.word("codec_type", List.of("OPUS")));
        int audioBitRate = audio.flatMap(fields -> audioBitRate(fields, "bit_rate"))
                .orElse(settings.defaults().audioBitRate());
        OpusParameters opus = audio.flatMap(fields -> fields.object("opus_params")).map(ConnectReader::opus)
                .orElse(OpusParameters.STANDARD).withBitRate(audioBitRate);
        Optional<Fields> video = detail("video");
        int videoBitRate = video.flatMap(fields -> videoBitRate(fields, "bit_rate"))
                .orElse(settings.defaults().videoBitRate());
        Codec videoCodec = video.flatMap(fields -> videoCodec(fields, "codec_type"))
                .orElse(settings.defaults().videoCodec());
        VideoParameters parameters = video.map(fields -> VideoParameters.read(fields, "").allowedBy(settings.connect()))
                .orElse(VideoParameters.NONE);

        // Nothing here needs it, but a client is to learn of its mistake.
        connect.flag("multistream", true);
        ForwardingFilters filters = FilterReader.read(connect).orElse(ForwardingFilters.NONE);
        if (filters.values() > MAX_FILTER_VALUES) {
            connect.blame(connect.has(FilterReader.MANY) ? FilterReader.MANY : FilterReader.ONE,
                    "more than " + MAX_FILTER_VALUES + " values");
        }
        List<MessagingChannel> messaging = DeclaredChannels.read(connect).orElse(List.of());
        MediaTerms media = new MediaTerms(isOn("audio"), opus, isOn("video"), videoCodec, parameters, videoBitRate);
        Capabilities capabilities = capabilities().withSpeech(connect.text(SpeechTerms.LANGUAGE), Optional.empty());
        SimulcastTerms simulcast = SimulcastTerms.read(connect, settings.defaults().simulcastEncoding());
        SpotlightTerms spotlight = SpotlightTerms.read(connect, settings.defaults().spotlight());
        if (!media.audio() && !media.video() && !capabilities.dataChannelSignaling()) {
            // Nothing would be left to negotiate: there is no transport without a section.
            connect.blame("audio", "false, as are video and data_channel_signaling");
        }
        JsonText metadata = connect.json(METADATA, settings.connect().maxMetadataBytes());
        JsonText notifyMetadata = connect.json(NOTIFY_METADATA, settings.connect().maxMetadataBytes());
        boolean encrypted = EncryptionMark.of(notifyMetadata) != EncryptionMark.NONE;
        if (encrypted && !settings.connect().e2ee()) {
            connect.blame(EncryptionMark.KEY,
                    "end-to-end encryption is turned off: set e2ee_allowed = true in sora.conf");
        }
        if (connect.blamed().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new ConnectRequest(role.orElseThrow(), new ChannelId(channelId.orElseThrow()),
                new ClientId(clientId), new BundleId(bundleId), redirected, media,
                capabilities.withE2ee(encrypted).withAllKinds(settings.defaults().sendrecvReceivesAll()), simulcast,
                spotlight,
                metadata,
                notifyMetadata, soraClient, filters, messaging));
    }

    private Capabilities capabilities() {
        ClientDefaults defaults = settings.defaults();
        // Very old clients send {"rid": "r0"}.
        boolean simulcast = Json.countsAsObject(connect.any("simulcast")) || connect.flag("simulcast", false);
        return Capabilities.NONE.withSimulcast(simulcast).withSpotlight(SpotlightTerms.asked(connect)).withDataChannels(
                connect.flag("data_channel_signaling", defaults.dataChannelSignaling()),
                connect.flag("ignore_disconnect_websocket", defaults.ignoreDisconnectWebSocket()));
    }

    private boolean isOn(String kind) {
        return !connect.has(kind) || !connect.any(kind).isBoolean() || connect.any(kind).booleanValue();
    }

    /** The object form of {@code audio} or {@code video}; the short form is a boolean. */
    private Optional<Fields> detail(String kind) {
        return connect.any(kind).isBoolean() ? Optional.empty() : connect.object(kind);
    }

    /** kbit/s. */
    static Optional<Integer> audioBitRate(Fields fields, String key) {
        return fields.optionalNumber(key, MIN_AUDIO_KBPS, MAX_AUDIO_KBPS);
    }

    /** kbit/s. */
    static Optional<Integer> videoBitRate(Fields fields, String key) {
        return fields.optionalNumber(key, 1, MAX_VIDEO_KBPS);
    }

    static Optional<Codec> videoCodec(Fields fields, String key) {
        return fields.word(key, VIDEO_CODECS).map(Codec::valueOf);
    }

    /** The parameters without a bit rate. */
    static OpusParameters opus(Fields opus) {
        OpusParameters standard = OpusParameters.STANDARD;
        opus.number("channels", 1, 255);
        opus.number("clock_rate", 1, Integer.MAX_VALUE);
        return new OpusParameters(opus.number("maxplaybackrate", 8000, 48_000).orElse(standard.maxPlaybackRate()),
                opus.flag("stereo", standard.stereo()), opus.flag("sprop_stereo", standard.spropStereo()),
                opus.number("minptime", 1, MAX_OPUS_MILLIS).orElse(standard.minPtime()),
                opus.number("ptime", 1, MAX_OPUS_MILLIS).orElse(standard.ptime()),
                opus.flag("useinbandfec", standard.useInbandFec()), opus.flag("usedtx", standard.useDtx()), 0);
    }
}
