package starling.api.webhook;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import starling.core.json.ForeignJson;

/** The form of a webhook on disk: its body as JSON. The headers follow from the body. */
final class StoredBodies {
    /** {@code event_metadata} keeps its digits. */
    private static final JsonMapper MAPPER = JsonMapper.builder(ForeignJson.factory().build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();

    private StoredBodies() {}

    /** Empty if the bytes are damaged. */
    static Optional<ObjectNode> read(byte[] written) {
        try {
            return Optional.ofNullable(MAPPER.readValue(written, ObjectNode.class));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
