package starling.core.signaling;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Json;

/**
 * What Sora's native SDKs require of a server message. Sources: {@code Signaling.swift} and {@code RPC.swift} of iOS 2026.2,
 * {@code Catalog.kt} and {@code SoraRpc.kt} of Android 2026.2, {@code sora_signaling.cpp} of C++ 2026.2, and {@code signaling_types.rs}
 * and {@code rpc.rs} of Rust 2026.1 (canary versions).
 */
@NullMarked
enum SdkDecoder {
    IOS("Sora iOS SDK 2025.2.0"), //
    ANDROID("Sora Android SDK 2026.1.0 (abc1234)"), //
    CPP("Sora C++ SDK 2026.1.0 (abc1234)"), //
    RUST("Sora Rust SDK 2026.1.0");

    /**
     * SDKs | message | type or allowed values | fields. {@code ?} marks a field that may be absent, and {@code *} is every element. No
     * field may be null: C++ and Rust fail on it. Fields inside an absent field are not checked.
     */
    private static final String RULES = """
            IOS ANDROID CPP RUST | offer    | string  | sdp config.iceServers.*.urls.*
            IOS ANDROID CPP RUST | offer    | array   | config.iceServers config.iceServers.*.urls encodings? data_channels?
            IOS ANDROID CPP RUST | offer    | string  | config.iceServers.*.username config.iceServers.*.credential
            IOS ANDROID CPP RUST | offer    | string  | data_channels.*.label encodings.*.rid encodings.*.scalabilityMode?
            IOS ANDROID CPP RUST | offer    | boolean | simulcast data_channels.*.compress encodings.*.active?
            IOS ANDROID CPP RUST | offer    | number  | encodings.*.maxFramerate? encodings.*.scaleResolutionDownBy?
            IOS ANDROID CPP RUST | offer    | object  | config encodings.*.scaleResolutionDownTo?
            IOS ANDROID CPP RUST | offer    | int     | encodings.*.maxBitrate? encodings.*.scaleResolutionDownTo.maxWidth
            IOS ANDROID CPP RUST | offer    | int     | encodings.*.scaleResolutionDownTo.maxHeight
            IOS ANDROID CPP      | offer    | string  | connection_id mid.*
            IOS ANDROID CPP      | offer    | object  | mid?
            IOS ANDROID CPP      | offer    | boolean | spotlight? multistream?
            IOS ANDROID          | offer    | string  | client_id bundle_id? channel_id? session_id? version? rpc_methods.*
            IOS ANDROID          | offer    | string  | audio_codec_type? video_codec_type? config.iceTransportPolicy
            IOS ANDROID          | offer    | boolean | audio? video? simulcast_multicodec?
            IOS ANDROID          | offer    | int     | audio_bit_rate? video_bit_rate?
            IOS ANDROID          | offer    | array   | rpc_methods?
            IOS                  | offer    | relay   | config.iceTransportPolicy
            CPP RUST             | offer    | int     | encodings.*.minBitrate?
            CPP RUST             | offer    | boolean | encodings.*.adaptivePtime?
            RUST                 | offer    | string  | data_channels.*.direction
            IOS ANDROID CPP RUST | re-offer | string  | sdp
            IOS ANDROID CPP RUST | redirect | string  | location
            IOS ANDROID CPP RUST | ping     | boolean | stats?
            IOS ANDROID CPP RUST | switched | boolean | ignore_disconnect_websocket
            IOS ANDROID CPP      | close    | int     | code
            IOS ANDROID CPP      | close    | string  | reason
            IOS ANDROID          | notify   | string  | event_type timestamp session_id? client_id? bundle_id? connection_id?
            IOS ANDROID          | notify   | string  | spotlight_id? turn_transport_type? kind? stream_id? current_state? previous_state?
            IOS ANDROID          | notify   | string  | source_connection_id? destination_connection_id? failed_connection_id?
            IOS ANDROID          | notify   | string  | recv_connection_id? send_connection_id?
            IOS ANDROID          | notify   | boolean | audio? video? fixed?
            IOS ANDROID          | notify   | int     | minutes? spotlight_number? unstable_level? channel_connections?
            IOS ANDROID          | notify   | int     | channel_sendrecv_connections? channel_sendonly_connections? channel_recvonly_connections?
            IOS ANDROID          | notify   | sendrecv sendonly recvonly | role?
            IOS                  | notify   | object  | data.*
            IOS ANDROID RUST     | rpc      | 2.0     | jsonrpc
            IOS ANDROID RUST     | rpc      | int     | id error.code
            IOS ANDROID RUST     | rpc      | string  | error.message
            """;
    /** Rust rejected even an escaped pair until nojson 0.3.14. The others reject only an unpaired half. */
    private static final Pattern ESCAPED_SURROGATE = Pattern.compile("(?i)\\\\ud[89a-f]");
    /** The default of Boost.JSON. */
    private static final int CPP_MAX_DEPTH = 32;

    final String soraClient;

    SdkDecoder(String soraClient) {
        this.soraClient = soraClient;
    }

    /** The message's {@code type}, or {@code rpc} for a JSON-RPC response. */
    static String type(Effect.Send send) {
        return send.label() == Label.RPC ? "rpc" : Conversation.type(send);
    }

    /** Why this SDK would reject the message; empty if it accepts it. */
    List<String> violations(Effect.Send send) {
        JsonNode message = Json.readValue(send.json()).orElseThrow();
        String type = type(send);
        List<String> violations = new ArrayList<>();
        RULES.lines().map(line -> line.split(" *\\| *"))
                .filter(rule -> rule[0].contains(name()) && rule[1].equals(type))
                .forEach(rule -> List.of(rule[3].split(" "))
                        .forEach(path -> check(message, path, rule[2], type + "." + path, violations)));
        if (this != ANDROID && ESCAPED_SURROGATE.matcher(send.json()).find()) {
            violations.add(type + ": escaped surrogate");
        }
        if (this == CPP && depth(message) > CPP_MAX_DEPTH) {
            violations.add(type + ": too deep");
        }
        return violations;
    }

    private static void check(JsonNode parent, String path, String expected, String name, List<String> violations) {
        String[] steps = path.split("\\.", 2);
        Iterable<JsonNode> values = steps[0].equals("*") ? parent : List.of(parent.path(steps[0].replace("?", "")));
        for (JsonNode value : values) {
            if (value.isMissingNode() && (steps.length > 1 || path.endsWith("?"))) {
                continue;
            }
            if (steps.length > 1) {
                check(value, steps[1], expected, name, violations);
            } else if (!matches(value, expected)) {
                violations.add(name + ": " + value + " (expected: " + expected + ")");
            }
        }
    }

    private static boolean matches(JsonNode value, String expected) {
        return switch (expected) {
            case "string" -> value.isTextual();
            case "boolean" -> value.isBoolean();
            case "int" -> value.isInt();
            case "number" -> value.isNumber();
            case "array" -> value.isArray();
            case "object" -> value.isObject();
            default -> value.isTextual() && List.of(expected.split(" ")).contains(value.textValue());
        };
    }

    private static int depth(JsonNode node) {
        return node.isContainerNode() ? 1 + node.valueStream().mapToInt(SdkDecoder::depth).max().orElse(0) : 0;
    }
}
