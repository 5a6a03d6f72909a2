package starling.api.invite;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import starling.core.settings.IpLiteral;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CheckQueueTest {
    private static final InetAddress STRANGER = IpLiteral.parse("192.0.2.1").orElseThrow();
    private static final InetAddress GUEST = IpLiteral.parse("192.0.2.2").orElseThrow();

    private final CheckQueue queue = new CheckQueue(3);

    @Test
    void shouldCheckOnItsOwnThreadAndMakeRoomForAGuestAmongAStrangersTokens() {
        CompletableFuture<String> begun = new CompletableFuture<>();
        CompletableFuture<String> go = new CompletableFuture<>();
        queue.inTurn(STRANGER, () -> {
            begun.complete("");
            return completedStage(go.join());
        }, () -> completedStage("busy"));
        begun.join();

        List<CompletableFuture<String>> results = Stream.of(STRANGER, STRANGER, STRANGER, STRANGER, GUEST)
                .map(client -> queue.inTurn(client, () -> completedStage(Thread.currentThread().getName()),
                        () -> completedStage("busy")).toCompletableFuture())
                .toList();
        go.complete("");

        assertEquals(List.of("invitations", "invitations", "busy", "busy", "invitations"),
                results.stream().map(CompletableFuture::join).toList());
    }
}
