package starling.media.move;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ConnectionId;

/** Bodies of any length cross in messages of a bounded one. */
class MoveStepsTest {
    private static final ConnectionId ID = ConnectionId.random(new Random(1), 7);

    private final MoveBodies bodies = new MoveBodies();
    private final List<MoveRequest> asked = new ArrayList<>();
    private final List<byte[]> whole = new ArrayList<>();
    private MoveAnswer answer = MoveAnswer.DONE;
    private final MoveSteps steps = new MoveSteps(new MoveTarget() {
        @Override
        public String node() {
            return "b";
        }

        @Override
        public CompletionStage<MoveAnswer> ask(MoveRequest request, Duration patience) {
            asked.add(request);
            bodies.add(request).ifPresent(whole::add);
            return CompletableFuture.completedStage(answer);
        }
    }, ID, 1);

    private static MoveRequest part(int number) {
        return new MoveRequest(ID, 1, MoveRequest.Step.PART, number, new byte[1]);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "200000, 1", "200001, 2", "600000, 3"})
    void shouldPutTogetherWhatWasCut(int length, int messages) {
        byte[] body = new byte[length];
        new Random(1).nextBytes(body);
        bodies.add(part(0)); // of an attempt that was given up

        steps.take(MoveRequest.Step.HOLD, body, Duration.ZERO).toCompletableFuture().join();

        assertEquals(messages, asked.size());
        assertEquals(MoveRequest.Step.HOLD, asked.get(messages - 1).step());
        assertEquals(1, whole.size());
        assertArrayEquals(body, whole.get(0));
    }

    @Test
    void shouldSendNothingMoreAfterARefusal() {
        answer = MoveAnswer.refused("no");

        CompletableFuture<byte[]> taken = steps.take(MoveRequest.Step.GO, new byte[600_000], Duration.ZERO)
                .toCompletableFuture();

        assertInstanceOf(MoveSteps.RefusedException.class,
                assertThrows(CompletionException.class, taken::join).getCause());
        assertEquals(List.of(MoveRequest.Step.PART), asked.stream().map(MoveRequest::step).toList());
    }

    @Test
    void shouldRefuseAGapAndPartsWithoutEnd() {
        bodies.add(part(0));
        assertThrows(IllegalArgumentException.class, () -> bodies.add(part(2)));

        for (int i = 0; i < MoveBodies.MAX_PARTS; i++) {
            bodies.add(part(i));
        }
        assertThrows(IllegalArgumentException.class, () -> bodies.add(part(MoveBodies.MAX_PARTS)));
    }
}
