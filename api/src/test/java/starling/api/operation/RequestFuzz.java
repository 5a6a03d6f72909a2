package starling.api.operation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import starling.api.request.ApiTarget;

/** For the fuzzer ({@code docs/testing.md}): a call of the API: which operation, a line, and the body behind it. */
public final class RequestFuzz {
    private static final Catalogue CATALOGUE = new Catalogue();

    private RequestFuzz() {}

    public static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (Operation operation : CATALOGUE.operations) {
            String body = operation.parameters().members().isEmpty()
                    ? ""
                    : CatalogueTest.complete(operation).toString();
            seeds.add((operation.target() + "\n" + body).getBytes(StandardCharsets.UTF_8));
        }
        return seeds;
    }

    public static void fuzzerTestOneInput(byte[] input) {
        int end = 0;
        while (end < input.length && input[end] != '\n') {
            end++;
        }
        String target = new String(input, 0, end, StandardCharsets.ISO_8859_1);
        if (ApiTarget.parse(target).isEmpty()) {
            return;
        }
        Optional<byte[]> body = end + 1 >= input.length
                ? Optional.empty()
                : Optional.of(Arrays.copyOfRange(input, end + 1, input.length));
        if (CATALOGUE.dispatcher.call(target, body).toCompletableFuture().join().status() >= 500) {
            throw new AssertionError("see API-OPERATION-FAILED above");
        }
    }
}
