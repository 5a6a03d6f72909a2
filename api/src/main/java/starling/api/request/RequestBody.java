package starling.api.request;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import starling.core.json.ForeignJson;
import starling.core.text.SavedText;

/** The JSON of a request, with the bounds that hostile input needs. Numbers that are passed on keep every digit. */
public final class RequestBody {
    private static final int MAX_DEPTH = 64;
    private static final int MAX_NUMBER_LENGTH = 100;
    private static final int MAX_NAME_LENGTH = 1000;
    private static final JsonMapper MAPPER = JsonMapper
            .builder(ForeignJson.factory()
                    .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH)
                            .maxNumberLength(MAX_NUMBER_LENGTH).maxNameLength(MAX_NAME_LENGTH).build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();

    private RequestBody() {}

    /** Why {@link #parse} finds none, for who has sent it. */
    public static String problem(byte[] body) {
        try {
            MAPPER.readTree(SavedText.of(body));
            return "no value";
        } catch (JsonProcessingException e) {
            return ForeignJson.place(e);
        } catch (SavedText.NoTextException e) {
            return e.getMessage();
        }
    }

    /** Empty: no JSON, no text, a name twice in one object, or beyond a bound. */
    public static Optional<JsonNode> parse(byte[] body) {
        try {
            JsonNode json = MAPPER.readTree(SavedText.of(body));
            return json == null || json.isMissingNode() ? Optional.empty() : Optional.of(json);
        } catch (JsonProcessingException | CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
