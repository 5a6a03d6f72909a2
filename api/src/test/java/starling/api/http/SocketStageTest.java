package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.Await;

class SocketStageTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    /** Much more than the sockets' buffers hold. */
    private static final byte[] LARGE = new byte[2 << 20];
    private static ActorTestKit kit;
    private static SocketPoller poller;

    private final Socket client = new Socket();
    private SocketChannel accepted;

    @BeforeAll
    static void start() throws IOException {
        kit = ActorTestKit.create();
        poller = new SocketPoller("sockets-test");
        new Random(1).nextBytes(LARGE);
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
        poller.close();
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        awaitRelease();
    }

    private void awaitRelease() throws Exception {
        Await.await("the descriptor's release", LONG, () -> !accepted.isOpen() && !accepted.isRegistered());
    }

    private SocketStage connect(String first, Duration closeTimeout) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            client.setReceiveBufferSize(128 << 10);
            client.setSoTimeout(60_000);
            client.connect(server.getLocalAddress());
            accepted = server.accept().setOption(StandardSocketOptions.SO_SNDBUF, 128 << 10);
            accepted.configureBlocking(false);
            return new SocketStage(accepted, ByteString.fromString(first), poller, closeTimeout);
        }
    }

    @Test
    void shouldReadEverythingInOrderAndWriteEverythingBeforeItCloses() throws Exception {
        Flow.fromGraph(connect("a", LONG)).join(Flow.of(ByteString.class).reduce(ByteString::concat)).run(kit.system());

        client.getOutputStream().write(LARGE);
        client.shutdownOutput();

        assertEquals('a', client.getInputStream().read());
        assertArrayEquals(LARGE, client.getInputStream().readAllBytes());
    }

    @Test
    void shouldResetAClientThatDoesNotReadTheLastWrite() throws Exception {
        Source.single(ByteString.fromArray(LARGE)).via(connect("", Duration.ofMillis(50))).run(kit.system());

        awaitRelease();

        assertThrows(SocketException.class, client.getInputStream()::readAllBytes);
    }

    @Test
    void shouldResetTheConnectionWhenTheStreamFails() throws Exception {
        Source.<ByteString>failed(new IOException("test")).via(connect("", LONG)).run(kit.system());

        assertThrows(SocketException.class, client.getInputStream()::read);
    }

    @Test
    void shouldCloseWhenTheStreamCancels() throws Exception {
        Source.<ByteString>never().via(connect("", LONG)).runWith(Sink.cancelled(), kit.system());

        assertEquals(-1, client.getInputStream().read());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSeeTheClientLeaveWithoutDemand(boolean reset) throws Exception {
        Flow.fromGraph(connect("", LONG)).join(Flow.fromSinkAndSourceCoupled(Sink.never(), Source.never()))
                .run(kit.system());

        client.setSoLinger(reset, 0);
        client.close();

        awaitRelease();
    }

    @Test
    void shouldReadOnlyAfterALoanHasEnded() throws Exception {
        SocketStage stage = connect("a", LONG);
        ByteChannel lent = stage.begin();
        client.getOutputStream().write(new byte[]{'b', 'c'});
        Flow.fromGraph(stage).join(Flow.of(ByteString.class).map(bytes -> bytes)).run(kit.system());
        assertEquals('a', client.getInputStream().read());

        assertEquals(1, lent.read(ByteBuffer.allocate(1)));
        stage.end();

        assertEquals('c', client.getInputStream().read());
    }
}
