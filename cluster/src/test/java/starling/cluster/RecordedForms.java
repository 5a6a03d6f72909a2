package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.SerializerWithStringManifest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import starling.cluster.node.TaggedMessage;

/**
 * What releases have written, for other nodes or for their own next start, a line for each message ({@code docs/adr/0042}). The
 * release before is beside this one while a cluster is upgraded, and after it if the upgrade is taken back: so what it wrote must be
 * read, and what it knows must be in what is written now. Lines are added, by {@code STARLING_WRITE=1}, and never changed.
 */
public final class RecordedForms {
    private static final boolean WRITE = "1".equals(System.getenv("STARLING_WRITE"));
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final CBORMapper CBOR = new CBORMapper();

    private final Path file;
    private final Language language;

    /** How messages of one family are written and read. */
    public interface Language {
        /** By which the reader finds the type. */
        String name(Object message);

        byte[] write(Object message) throws IOException;

        Object read(String name, byte[] written) throws IOException;

        /** Of what is written. */
        default ObjectMapper mapper() {
            return CBOR;
        }
    }

    /** @param name of the file */
    public RecordedForms(String name, Language language) {
        this.file = Path.of("src/test/resources/forms", name);
        this.language = language;
    }

    /** What Akka writes for itself and others, by the bindings of this system. */
    public static Language ofAkka(ActorSystem<?> system) {
        Serialization serialization = SerializationExtension.get(Adapter.toClassic(system));
        return new Language() {
            @Override
            public String name(Object message) {
                return ((SerializerWithStringManifest) serialization.findSerializerFor(message)).manifest(message);
            }

            @Override
            public byte[] write(Object message) {
                return serialization.serialize(message).get();
            }

            @Override
            public Object read(String name, byte[] written) throws IOException {
                try {
                    Class<?> type = name.startsWith("starling.") ? Class.forName(name) : TaggedMessage.class;
                    int serializer = serialization.serializerFor(type).identifier();
                    return serialization.deserialize(written, serializer, name).get();
                } catch (ClassNotFoundException e) {
                    throw new IOException("renamed, moved or removed", e);
                }
            }
        };
    }

    /** Everybody can read what is there, and all of the examples are. */
    public void check(List<?> examples) throws IOException {
        List<JsonNode> recorded = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            recorded.add(JSON.readTree(line));
        }
        for (JsonNode line : recorded) {
            assertEquals("", lost(line.get("form"), again(line), ""),
                    () -> "what is written now lacks something of " + line);
        }
        List<String> missing = new ArrayList<>();
        for (Object example : examples) {
            JsonNode line = line(example);
            if (!recorded.contains(line)) {
                missing.add(line.toString());
            }
        }
        if (WRITE) {
            Files.write(file, missing, StandardOpenOption.APPEND);
        } else {
            assertEquals(List.of(), missing, () -> "not in " + file + "; STARLING_WRITE=1 adds it");
        }
    }

    private JsonNode line(Object message) throws IOException {
        ObjectNode line = JSON.createObjectNode().put("name", language.name(message));
        line.set("form", form(language.write(message)));
        return JSON.readTree(line.toString());
    }

    private JsonNode form(byte[] written) throws IOException {
        return JSON.readTree(language.mapper().readTree(written).toString());
    }

    /** Read and written again. */
    private JsonNode again(JsonNode line) {
        try {
            return form(language.write(language.read(line.get("name").asText(),
                    language.mapper().writeValueAsBytes(line.get("form")))));
        } catch (IOException | RuntimeException e) { // a constructor may refuse what is missing
            throw new AssertionError("what a release has written cannot be read: " + line, e);
        }
    }

    /** Where something that was known before is missing now, or another; empty if it is all there. */
    private static String lost(JsonNode before, JsonNode now, String path) {
        if (before.isContainerNode() && (now == null || before.getNodeType() != now.getNodeType())
                || before.isArray() && before.size() != now.size()) {
            return path + " = " + now;
        }
        if (before.isArray()) {
            for (int i = 0; i < before.size(); i++) {
                String lost = lost(before.get(i), now.get(i), path + "/" + i);
                if (!lost.isEmpty()) {
                    return lost;
                }
            }
            return "";
        }
        if (before.isObject()) {
            for (var member : before.properties()) {
                String lost = lost(member.getValue(), now.get(member.getKey()), path + "/" + member.getKey());
                if (!lost.isEmpty()) {
                    return lost;
                }
            }
            return "";
        }
        return before.equals(now) ? "" : path + " = " + now;
    }
}
