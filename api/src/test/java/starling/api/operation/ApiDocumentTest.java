package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.api.http.ClientDescription;
import starling.api.request.DispatchError;
import starling.cluster.node.ClusterError;

/** {@code docs/api.md} names every operation and every error; {@code docs/openapi.json} has what each one takes. */
class ApiDocumentTest {
    private static final Pattern TARGET = Pattern.compile("[A-Z][a-z]+_[0-9]{8}\\.[A-Za-z]+");

    private static String document;

    @BeforeAll
    static void read() throws IOException {
        document = Files.readString(Path.of("../docs/api.md"));
    }

    @Test
    void shouldNameEveryOperationAndNoOther() {
        Set<String> written = TARGET.matcher(document).results().map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> real = new Catalogue().operations.stream().map(Operation::target)
                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(real, written);
    }

    @Test
    void shouldDescribeEveryOperationForTools() throws IOException {
        assertWritten(Path.of("../docs/openapi.json"), OpenApiDocument.of(new Catalogue().operations));
    }

    @Test
    void shouldDescribeEveryOperationForGenerators() throws IOException {
        assertWritten(Path.of("../docs/openapi-client.json"),
                ClientDescription.of(OpenApiDocument.of(new Catalogue().operations)));
    }

    @Test
    void shouldGiveEachOperationAMethodNameOfItsOwn() {
        List<Operation> operations = new Catalogue().operations;

        JsonNode paths = ClientDescription.of(OpenApiDocument.of(operations)).path("paths");

        assertEquals(operations.size(), Set.copyOf(paths.findValuesAsText("operationId")).size());
        assertEquals(List.of("startRecording"),
                paths.path("/operations/Sora_20231220.StartRecording").findValuesAsText("operationId"));
    }

    /** With {@code STARLING_WRITE=1} in the environment it is written anew. */
    private static void assertWritten(Path file, JsonNode description) throws IOException {
        String described = new JsonMapper().writerWithDefaultPrettyPrinter().writeValueAsString(description) + "\n";
        if ("1".equals(System.getenv("STARLING_WRITE"))) {
            Files.writeString(file, described);
        }

        assertEquals(described, Files.readString(file), "STARLING_WRITE=1 writes it anew");
    }

    @Test
    void shouldNameEveryError() {
        Stream.of(Arrays.stream(DispatchError.values()).map(DispatchError::text),
                Arrays.stream(OperationError.values()).map(OperationError::text),
                Arrays.stream(ClusterError.values()).map(ClusterError::text)).flatMap(names -> names)
                .forEach(
                        name -> assertTrue(document.contains("`" + name + "`") || document.contains("\"" + name + "\""),
                                name));
    }
}
