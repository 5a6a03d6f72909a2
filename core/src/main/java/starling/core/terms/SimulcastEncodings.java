package starling.core.terms;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.Rid;
import starling.core.media.SourceKey;
import starling.core.sdp.OfferedEncoding;

/**
 * In which sizes a client is to send its video.
 *
 * @param json {@code encodings} of its offer, which SDKs hand to the browser as they are
 * @param offered the same as the SDP needs it, the smallest first
 */
public record SimulcastEncodings(JsonText json, List<OfferedEncoding> offered) {
    private static final String MODE_KEY = "scalabilityMode";
    /** Of the whole list: unknown keys are sent to the client, too. */
    private static final int MAX_BYTES = 4096;
    private static final int MAX_FACTOR = 1000;
    /** Scalability modes of the W3C's Scalable Video Coding (SVC) Extension for WebRTC. */
    private static final Pattern MODE = Pattern.compile("[LS][1-3]T[1-3]h?(_KEY(_SHIFT)?)?");

    public SimulcastEncodings {
        offered = List.copyOf(offered);
    }

    /** Those in a webhook's answer or a file. What no client could do is blamed here: in the client it would end the call. */
    public static Optional<SimulcastEncodings> read(Fields answer, String key) {
        JsonText json = answer.json(key, MAX_BYTES);
        if (json.isNothing()) {
            return Optional.empty();
        }
        List<Fields> encodings = answer.objects(key);
        if (encodings.size() > SourceKey.ENCODINGS) {
            answer.blame(key, "more than " + SourceKey.ENCODINGS);
            return Optional.empty();
        }
        List<OfferedEncoding> offered = IntStream.range(0, encodings.size())
                .mapToObj(encoding -> offered(encodings.get(encoding), Rid.of(encoding))).toList();
        if (offered.stream().noneMatch(OfferedEncoding::active)) {
            answer.blame(key, "none is active");
        }
        SimulcastEncodings given = new SimulcastEncodings(normalize(encodings, json), offered);
        return Optional.of(offered.size() == 1 ? given.withInactiveSecond() : given);
    }

    /**
     * libwebrtc drops the rid of a single encoding and then rejects the SDK's parameters, while native SDKs require a rid. An inactive second
     * encoding satisfies both. The first needs a scale then, or it would get half the width.
     */
    private SimulcastEncodings withInactiveSecond() {
        ArrayNode encodings = Json.object().arrayNode();
        for (JsonText given : json.objects(1)) {
            ObjectNode first = given.members();
            if (!first.has("scaleResolutionDownBy") && !first.has("scaleResolutionDownTo")) {
                first.put("scaleResolutionDownBy", 1.0);
            }
            encodings.add(first).add(first.deepCopy().put("rid", Rid.of(1)).put("active", false));
        }
        return new SimulcastEncodings(JsonText.of(encodings),
                List.of(offered.get(0), new OfferedEncoding(Rid.of(1), false, false)));
    }

    /** The C++ and Rust SDKs reject an offer with a null field here. Rust also rejects an integer written as {@code 500000.0}. */
    private static JsonText normalize(List<Fields> encodings, JsonText json) {
        ArrayNode normalized = Json.object().arrayNode();
        List<JsonText> given = json.objects(encodings.size());
        for (int i = 0; i < given.size(); i++) {
            ObjectNode encoding = given.get(i).members();
            encoding.removeIf(value -> JsonText.of(value).isNothing());
            copyIntegers(encodings.get(i), encoding, "minBitrate", "maxBitrate");
            encodings.get(i).object("scaleResolutionDownTo").ifPresent(
                    size -> copyIntegers(size, encoding.putObject("scaleResolutionDownTo"), "maxWidth", "maxHeight"));
            normalized.add(encoding);
        }
        return JsonText.of(normalized);
    }

    private static void copyIntegers(Fields from, ObjectNode to, String... keys) {
        for (String key : keys) {
            from.number(key, 0, Integer.MAX_VALUE).ifPresent(value -> to.put(key, value));
        }
    }

    private static OfferedEncoding offered(Fields encoding, String rid) {
        if (!encoding.text("rid").equals(Optional.of(rid))) {
            encoding.blame("rid", "must be " + rid);
        }
        int min = encoding.number("minBitrate", 0, Integer.MAX_VALUE).orElse(0);
        if (encoding.number("maxBitrate", 1, Integer.MAX_VALUE).orElse(Integer.MAX_VALUE) < min) {
            encoding.blame("maxBitrate", "less than minBitrate");
        }
        encoding.decimal("maxFramerate", 1, MAX_FACTOR);
        encoding.decimal("scaleResolutionDownBy", 1, MAX_FACTOR);
        encoding.object("scaleResolutionDownTo").ifPresent(size -> {
            for (String side : List.of("maxWidth", "maxHeight")) {
                if (size.number(side, 1, 65_535).isEmpty()) {
                    size.blame(side);
                }
            }
        });
        encoding.flag("adaptivePtime", false);
        String mode = encoding.text(MODE_KEY, text -> MODE.matcher(text).matches()).orElse("L1T1");
        return new OfferedEncoding(rid, encoding.flag("active", true), mode.charAt(1) != '1');
    }

    boolean hasLayers() {
        return json.objects(offered.size()).stream()
                .anyMatch(encoding -> !encoding.tree().path(MODE_KEY).asText("L1T1").equals("L1T1"));
    }

    /** Gives temporal layers to the encodings that name no mode. */
    SimulcastEncodings withDefault(ScalabilityMode mode) {
        if (mode == ScalabilityMode.L1T1) {
            return this;
        }
        ArrayNode encodings = Json.object().arrayNode();
        for (JsonText given : json.objects(offered.size())) {
            ObjectNode encoding = given.members();
            encodings.add(encoding.has(MODE_KEY) ? encoding : encoding.put(MODE_KEY, mode.name()));
        }
        return new SimulcastEncodings(JsonText.of(encodings), offered);
    }

    /**
     * A quarter, half and all of the width. Even {@code L1T1} is named: without a mode VP9 and AV1 would be one stream with spatial layers.
     *
     * @param withLargest false switches the largest off, for spotlight: there hardly anybody gets it
     */
    static SimulcastEncodings standard(boolean withLargest, ScalabilityMode mode) {
        int active = SourceKey.ENCODINGS - (withLargest ? 0 : 1);
        String json = IntStream.range(0, SourceKey.ENCODINGS)
                .mapToObj(encoding -> "{\"rid\":\"" + Rid.of(encoding) + "\",\"active\":" + (encoding < active)
                        + ",\"scaleResolutionDownBy\":"
                        + (double) (1 << SourceKey.ENCODINGS - 1 - encoding) + ",\"scalabilityMode\":\"" + mode + "\"}")
                .collect(Collectors.joining(",", "[", "]"));
        return new SimulcastEncodings(JsonText.parse(json).orElseThrow(), IntStream.range(0, SourceKey.ENCODINGS)
                .mapToObj(encoding -> new OfferedEncoding(Rid.of(encoding), encoding < active, false)).toList());
    }
}
