package starling.core.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a client's software needs or cannot do. All decisions by SDK or browser are made here. An unknown client gets standard WebRTC and no
 * optional feature that only some clients survive.
 *
 * @param rust whether it is the Rust SDK, which statistics count as unknown
 * @param firefox known from the first answer on
 */
@NullMarked
public record ClientQuirks(SoraClientType sdk, boolean rust, boolean firefox) {
    public static final ClientQuirks UNKNOWN = of("");

    /** @param soraClient {@code sora_client} of the {@code connect} message; may be empty */
    public static ClientQuirks of(String soraClient) {
        return new ClientQuirks(SoraClientType.of(soraClient), soraClient.startsWith("Sora Rust SDK"), false);
    }

    /** The SDP's {@code o=} line names the engine, also when the user agent is disguised or absent. */
    public ClientQuirks withOrigin(String origin) {
        return origin.startsWith("mozilla") ? inFirefox() : this;
    }

    public ClientQuirks inFirefox() {
        return new ClientQuirks(sdk, rust, true);
    }

    /** Only web pages are known to resume an inactive section, and to answer re-offers when they only send. */
    public boolean isWebPage() {
        return sdk == SoraClientType.SORA_JS_SDK;
    }

    /**
     * In Firefox the JavaScript SDK changes port 0 to 9. The section is then alive outside the BUNDLE, its transport fails after 5 s, and the SDK
     * disconnects.
     */
    public boolean canStopSections() {
        return !firefox;
    }

    /** Firefox never sends to a second candidate. */
    public boolean canUseStandby() {
        return !firefox;
    }

    /** Firefox never retransmits a consent check, and counts only the response to its latest one as a sign of life. */
    public boolean sendsChecksOnce() {
        return firefox;
    }

    /** Browsers and libwebrtc answer an ICE restart with new credentials. Others may keep theirs. */
    public boolean renewsIceCredentials() {
        return firefox || rust || (sdk != SoraClientType.UNKNOWN && sdk != SoraClientType.SORA_C_SDK);
    }

    /** Momo writes new candidates to its WebSocket, and crashes if it has closed that. */
    public boolean needsWebSocketForIceRestart() {
        return sdk == SoraClientType.WEBRTC_NATIVE_CLIENT_MOMO;
    }

    /** The iOS SDK drops an offer whose {@code iceTransportPolicy} is missing or is not {@code relay}. */
    public boolean isRelayOnly() {
        return sdk == SoraClientType.SORA_IOS_SDK;
    }

    /** How long it can wait for its offer and still connect within its default timeout. Empty for the C++ SDK's family, which has no such timeout. */
    public Optional<Duration> offerWait() {
        return limitsJsonDepth() ? Optional.empty() : Optional.of(Duration.ofSeconds(switch (sdk) {
            case SORA_JS_SDK -> 55;
            case SORA_ANDROID_SDK -> 7;
            default -> 25;
        }));
    }

    /** These clients parse with Boost.JSON, or did so in some versions. */
    public boolean limitsJsonDepth() {
        return switch (sdk) {
            case SORA_CPP_SDK, SORA_FLUTTER_SDK, SORA_PYTHON_SDK, SORA_UNITY_SDK, WEBRTC_LOAD_TESTING_TOOL_ZAKURO,
                    WEBRTC_NATIVE_CLIENT_MOMO ->
                true;
            default -> false;
        };
    }

    public boolean rejectsEscapedSurrogates() {
        return limitsJsonDepth() || sdk == SoraClientType.SORA_IOS_SDK || rust;
    }
}
