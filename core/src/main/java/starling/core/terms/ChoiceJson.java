package starling.core.terms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.media.Choice;
import starling.core.media.Choice.Taken;
import starling.core.media.Rid;

/** A {@link Choice} as callers write it, and read it. */
public final class ChoiceJson {
    public static final String OTHERS = "others";
    public static final String SENDERS = "senders";

    private static final String CONNECTION_ID = "connection_id";
    private static final String AUDIO = "audio";
    private static final String VIDEO = "video";
    private static final String RID = "rid";
    private static final String PRIORITY = "priority";
    private static final String MAX_FRAME_RATE = "max_frame_rate";

    private ChoiceJson() {}

    /** What is wrong is blamed on the fields, with what is expected. */
    public static Choice read(Fields call) {
        Taken others = call.object(OTHERS).map(ChoiceJson::taken).orElse(Taken.ALL);
        int count = call.array(SENDERS).size();
        if (count > Choice.MAX_SENDERS) {
            call.blame(SENDERS, count + " entries (expected: <= " + Choice.MAX_SENDERS + "; say by " + OTHERS
                    + " what holds for most)");
            return Choice.ALL;
        }
        for (int i = 0; i < count; i++) {
            if (!call.array(SENDERS).get(i).isObject()) {
                call.blame(SENDERS + "[" + i + "]", "no object (expected: one with a " + CONNECTION_ID + ")");
            }
        }
        Map<ConnectionId, Taken> senders = new HashMap<>();
        for (Fields sender : call.objects(SENDERS)) {
            String id = sender.any(CONNECTION_ID).asText();
            if (!ConnectionId.isValid(id)) {
                sender.blame(CONNECTION_ID,
                        "no connection id (expected: its 26 characters, as notify events tell them)");
            } else if (senders.put(new ConnectionId(id), taken(sender)) != null) {
                sender.blame(CONNECTION_ID, id + " again (expected: one entry for a sender)");
            }
        }
        return new Choice(others, senders);
    }

    private static Taken taken(Fields of) {
        Optional<Integer> encoding = Rid.encoding(of.any(RID).asText()).stream().boxed().findFirst();
        expect(of, RID, encoding.isPresent(), "r0, r1 or r2; for no picture, video: false");
        JsonNode priority = of.any(PRIORITY);
        expect(of, PRIORITY,
                priority.canConvertToExactIntegral() && Math.abs(priority.asDouble()) <= Taken.MAX_PRIORITY,
                "a whole number from " + -Taken.MAX_PRIORITY + " to " + Taken.MAX_PRIORITY);
        JsonNode frameRate = of.any(MAX_FRAME_RATE);
        expect(of, MAX_FRAME_RATE,
                frameRate.canConvertToExactIntegral() && frameRate.asDouble() >= 1
                        && frameRate.asDouble() <= Taken.MAX_FRAME_RATE,
                "a whole number from 1 to " + Taken.MAX_FRAME_RATE + "; leave it out for the full frame rate");
        return new Taken(flag(of, AUDIO, true), flag(of, VIDEO, true), encoding, priority.asInt(), frameRate.asInt());
    }

    static boolean flag(Fields of, String key, boolean ifMissing) {
        expect(of, key, of.any(key).isBoolean(), "true or false");
        return of.any(key).asBoolean(ifMissing);
    }

    private static void expect(Fields of, String key, boolean fits, String expected) {
        if (of.has(key) && !fits) {
            of.blame(key, "a wrong type or value (expected: " + expected + ")");
        }
    }

    /** Senders are in the order of their ids. */
    public static ObjectNode write(Choice choice) {
        ObjectNode json = Json.object();
        write(choice.others(), json.putObject(OTHERS));
        ArrayNode senders = json.putArray(SENDERS);
        choice.senders().keySet().stream().sorted(Comparator.comparing(ConnectionId::value))
                .forEach(id -> write(choice.of(id), senders.addObject().put(CONNECTION_ID, id.value())));
        return json;
    }

    private static void write(Taken taken, ObjectNode json) {
        json.put(AUDIO, taken.audio()).put(VIDEO, taken.video());
        taken.encoding().ifPresent(encoding -> json.put(RID, Rid.of(encoding)));
        json.put(PRIORITY, taken.priority());
        if (taken.maxFrameRate() > 0) {
            json.put(MAX_FRAME_RATE, taken.maxFrameRate());
        }
    }
}
