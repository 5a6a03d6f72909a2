package starling.media.move;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import starling.core.ice.IceCredentials;
import starling.core.json.JsonText;
import starling.core.media.LocalTransport;
import starling.core.media.ParameterSets;
import starling.core.media.TransportKind;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.core.srtp.SrtpState;
import starling.core.terms.ReachOverrides;

/**
 * How the bodies of a move's steps are written: as JSON, a member for each component of their records. A member that a version does not know is
 * passed over, so they may grow like all messages between nodes. Thread safe.
 */
public final class MoveForm<T> {
    private static final ObjectMapper JSON = JsonMapper.builder().addModule(new Jdk8Module()).addModule(values())
            .addMixIn(SrtpState.class, OptionalSkips.class)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .disable(SerializationFeature.FAIL_ON_ORDER_MAP_BY_INCOMPARABLE_KEY)
            .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE).build();

    // All are looked into now, which takes its time: not while a client hears nothing.
    public static final MoveForm<Preparation> PREPARATION = new MoveForm<>(Preparation.class);
    public static final MoveForm<LocalTransport> TRANSPORT = new MoveForm<>(LocalTransport.class);
    public static final MoveForm<IceCredentials> CLIENT = new MoveForm<>(IceCredentials.class);
    public static final MoveForm<TransportKind> PATH = new MoveForm<>(TransportKind.class);
    public static final MoveForm<Handover> HANDOVER = new MoveForm<>(Handover.class);
    public static final MoveForm<Late> LATE = new MoveForm<>(Late.class);
    public static final MoveForm<StandbyRequest.Opening> OPENING = new MoveForm<>(StandbyRequest.Opening.class);
    public static final MoveForm<StandbyRequest.Checkpoint> CHECKPOINT = new MoveForm<>(
            StandbyRequest.Checkpoint.class);

    private static final int MAX_INFLATED_BYTES = 16 << 20;

    /** Only a takeover fills this member, and the core has no JSON annotations. */
    private interface OptionalSkips {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @SuppressWarnings("UnusedMethod") // Jackson reads its annotation
        Map<Integer, Long> skippedRtp();
    }

    private final Class<T> type;
    private final ObjectWriter writer;
    private final ObjectReader reader;

    private MoveForm(Class<T> type) {
        this.type = type;
        this.writer = JSON.writerFor(type);
        this.reader = JSON.readerFor(type);
    }

    /** Has all of them made, for a node that would rather not do it during its first move. */
    public static void warmUp() {
        LATE.read(LATE.write(new Late(List.of(), Optional.empty())));
    }

    public byte[] write(T value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(type.getSimpleName() + " cannot be written", e);
        }
    }

    /** @throws IllegalArgumentException if it is none; says nothing of the body, which may hold secrets */
    public T read(byte[] body) {
        try {
            return Optional.ofNullable(reader.<T>readValue(body))
                    .orElseThrow(() -> new IllegalArgumentException(type.getSimpleName() + " is missing"));
        } catch (IOException e) {
            String where = e instanceof JsonMappingException wrong ? " at " + wrong.getPathReference() : "";
            throw new IllegalArgumentException(type.getSimpleName() + " cannot be read" + where);
        }
    }

    /** For what is kept long and seldom read. */
    public byte[] compress(T value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(write(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Reverses {@link #compress}, and fails as {@link #read} does. */
    public T decompress(byte[] body) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(body))) {
            return read(in.readNBytes(MAX_INFLATED_BYTES));
        } catch (IOException e) {
            throw new IllegalArgumentException(type.getSimpleName() + " cannot be decompressed", e);
        }
    }

    /** Those that are no records, or have a text of their own. */
    private static SimpleModule values() {
        SimpleModule module = new SimpleModule();
        asText(module, JsonText.class, JsonText::toString,
                text -> text.isEmpty() ? JsonText.NONE : JsonText.parse(text).orElseThrow());
        asText(module, ForwardingFilters.class, ForwardingFilters::text,
                text -> FilterReader.parse(text).orElseThrow());
        // Only clients that offer tell any.
        asText(module, ParameterSets.class, none -> "", none -> ParameterSets.NONE);
        // Without names, which the other node would have to look up.
        asText(module, InetAddress.class, InetAddress::getHostAddress, MoveForm::address);
        asText(module, InetSocketAddress.class, at -> at.getAddress().getHostAddress() + " " + at.getPort(),
                text -> new InetSocketAddress(address(text.substring(0, text.indexOf(' '))),
                        Integer.parseInt(text.substring(text.indexOf(' ') + 1))));
        return module;
    }

    private static InetAddress address(String text) {
        return ReachOverrides.address(text.replaceFirst("%.*", "")).orElseThrow();
    }

    private static <V> void asText(SimpleModule module, Class<V> type, Function<V, String> write,
            Function<String, V> read) {
        module.addSerializer(type, new JsonSerializer<>() {
            @Override
            public void serialize(V value, JsonGenerator out, SerializerProvider all) throws IOException {
                out.writeString(write.apply(value));
            }
        });
        module.addDeserializer(type, new JsonDeserializer<>() {
            @Override
            public V deserialize(JsonParser in, DeserializationContext all) throws IOException {
                return read.apply(in.getText());
            }
        });
    }
}
