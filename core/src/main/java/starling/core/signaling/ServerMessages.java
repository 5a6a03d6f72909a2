package starling.core.signaling;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.member.Capabilities;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.sdp.Negotiation;
import starling.core.terms.DeclaredChannels;
import starling.core.terms.ScalabilityMode;
import starling.core.terms.SignalingSettings;
import starling.core.terms.SimulcastEncodings;
import starling.core.terms.Terms;

/** What the server says, except {@link Notify}. */
final class ServerMessages {
    private static final String PING = Json.write(message("ping").put("stats", false));
    private static final String PING_FOR_STATS = Json.write(message("ping").put("stats", true));

    private ServerMessages() {}

    static String offer(Terms terms, Member member, SessionId session, LocalTransport transport,
            Negotiation negotiation, String sdp, SignalingSettings settings) {
        MediaTerms media = terms.request().media();
        ObjectNode offer = message("offer");
        offer.put("sdp", sdp);
        offer.put("version", settings.version());
        offer.put("channel_id", member.channelId().value());
        offer.put("session_id", session.value());
        offer.put("client_id", member.clientId().value());
        offer.put("bundle_id", member.bundleId().value());
        offer.put("connection_id", member.connectionId().value());
        terms.overrides().metadata().offer().putInto(offer, "metadata");
        ObjectNode config = config(member, transport);
        if (Mobility.of(terms, member, settings) == Mobility.READY) {
            // SDKs keep their TURN servers for the whole call, so these lead to no other node.
            config.put("iceTransportPolicy", "all");
        }
        offer.set("config", config);
        ObjectNode mid = offer.putObject("mid");
        for (MediaKind kind : MediaKind.values()) {
            negotiation.ownMid(kind).ifPresent(value -> mid.put(kind.text(), value));
        }
        offer.put("audio", member.audio());
        if (member.audio()) {
            offer.put("audio_codec_type", Codec.OPUS.name());
            if (media.audioBitRate() > 0) {
                offer.put("audio_bit_rate", media.audioBitRate());
            }
        }
        offer.put("video", member.video());
        if (member.video()) {
            offer.put("video_codec_type", media.videoCodec().name());
            offer.put("video_bit_rate", media.videoBitRate());
        }
        Optional<SimulcastEncodings> encodings = terms.encodings(member, settings);
        ScalabilityMode mode = terms.scalabilityMode(member, settings);
        if (encodings.isPresent()) {
            encodings.get().json().putInto(offer, "encodings");
        } else if (mode != ScalabilityMode.L1T1) {
            offer.putArray("encodings").addObject().put("active", true).put("scalabilityMode", mode.name());
        } else if (member.video() && member.role().sends()
                && member.quirks().isWebPage()) {
            // Versions before 2024.2 that were started with simulcast apply these even if told that it is off, and fail
            // without. Other SDKs want a rid in each.
            offer.putArray("encodings").addObject().put("active", true);
        }
        Capabilities capabilities = member.capabilities();
        // The SDK applies encodings only if this is true. The SDP still has a single encoding.
        offer.put("simulcast", capabilities.simulcast() || mode != ScalabilityMode.L1T1);
        offer.put("simulcast_multicodec", capabilities.simulcastMulticodec());
        offer.put("spotlight", capabilities.spotlight());
        offer.put("data_channel_signaling", capabilities.dataChannelSignaling());
        offer.put("ignore_disconnect_websocket", capabilities.ignoreDisconnectWebSocket());
        ArrayNode channels = offer.putArray(DeclaredChannels.KEY);
        if (capabilities.dataChannelSignaling()) {
            Label.dataChannels().forEach(label -> channels.addObject().put("label", label.text())
                    .put("direction", label.direction()).put("compress", true));
            terms.messaging(settings).ifPresent(messaging -> messaging.channels()
                    .forEach(channel -> channels.add(DeclaredChannels.offered(channel))));
            terms.overrides().dataChannels().rpcMethods().forEach(offer.putArray("rpc_methods")::add);
        }
        return Json.write(offer);
    }

    static String agentConnected(Terms terms, Member member, SessionId session) {
        ObjectNode connected = message("connected").put("channel_id", member.channelId().value())
                .put("session_id", session.value()).put("client_id", member.clientId().value())
                .put("connection_id", member.connectionId().value());
        terms.overrides().metadata().offer().putInto(connected, "metadata");
        return Json.write(connected);
    }

    /** To a client's own offer. */
    static String answer(Member member, SessionId session, LocalTransport transport, String sdp) {
        ObjectNode answer = message("answer").put("sdp", sdp).put("channel_id", member.channelId().value())
                .put("session_id", session.value()).put("connection_id", member.connectionId().value());
        answer.set("config", config(member, transport));
        return Json.write(answer);
    }

    /** @param status of the HTTP response */
    static String refused(int status, String reason) {
        return Json.write(message("refused").put("status", status).put("reason", reason));
    }

    /**
     * To what a client has told of ICE after its offer.
     *
     * @param status of the HTTP response
     * @param sdp empty: there is nothing to tell
     */
    static String ice(int status, String sdp) {
        return Json.write(message("ice").put("status", status).put("sdp", sdp));
    }

    private static ObjectNode config(Member member, LocalTransport transport) {
        ObjectNode config = Json.object();
        ArrayNode servers = config.putArray("iceServers");
        if (transport.turnUrls().isEmpty()) {
            return config.put("iceTransportPolicy", member.quirks().isRelayOnly() ? "relay" : "all");
        }
        ObjectNode server = servers.addObject();
        ArrayNode urls = server.putArray("urls");
        transport.turnUrls().forEach(urls::add);
        server.put("username", transport.turnUsername());
        server.put("credential", transport.turnPassword());
        config.put("iceTransportPolicy", "relay");
        return config;
    }

    static String reOffer(String sdp) {
        return Json.write(message("re-offer").put("sdp", sdp));
    }

    static String ping(boolean stats) {
        return stats ? PING_FOR_STATS : PING;
    }

    /** From now on messages go over data channels. */
    static String switched(boolean ignoreDisconnectWebSocket) {
        return Json.write(message("switched").put("ignore_disconnect_websocket", ignoreDisconnectWebSocket));
    }

    static String requestStats() {
        return Json.write(message("req-stats"));
    }

    /** Why the connection ends, for a client that may have no WebSocket any more. */
    static String close(int code, String reason) {
        return Json.write(message("close").put("code", code).put("reason", reason));
    }

    static String redirect(String location) {
        return Json.write(message("redirect").put("location", location));
    }

    private static ObjectNode message(String type) {
        return Json.object().put("type", type);
    }
}
