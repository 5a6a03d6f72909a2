package starling.cluster.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Framing;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.cluster.link.LinkException.Reason;
import starling.cluster.node.NodeName;
import starling.cluster.trust.ClusterTrust;
import starling.core.settings.ClusterSecretSettings;
import starling.partition.FreePorts;

/** Two nodes on addresses of this machine. */
@Tag("slow")
class TcpNodeLinkTest {
    private static final ActorTestKit KIT = ActorTestKit.create("links",
            ConfigFactory.parseResources("starling-node.conf").withFallback(ConfigFactory.load()));
    private static final ClusterTrust TRUST = ClusterTrust.of(List.of("the-secret-of-the-test"), new SecureRandom());
    private static final NodeName A = new NodeName("a@127.0.0.1");
    private static final NodeName B = new NodeName("b@127.0.0.2");
    private static final NodeName C = new NodeName("c@127.0.0.3");
    private static final Duration LONG = Duration.ofSeconds(20);
    /** Long enough for a busy machine to have a connection by then. */
    private static final Duration SHORT = Duration.ofSeconds(3);

    private int port;
    private TcpNodeLink a;
    private TcpNodeLink b;

    @BeforeEach
    void bind() {
        port = FreePorts.freePorts(1, 2);
        a = TcpNodeLink.bind(KIT.system(), TRUST, A, port, 1);
        b = TcpNodeLink.bind(KIT.system(), TRUST, B, port, 2);
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
    }

    @AfterAll
    static void end() {
        KIT.shutdownTestKit();
    }

    @Test
    void shouldAnswerWhoeverAsks() throws Exception {
        b.serve(LinkService.LEDGER, (from, request) -> answer(from.value().getBytes()));
        b.serve(LinkService.MEMBERSHIP, (from, request) -> answer(request));

        assertArrayEquals("a@127.0.0.1".getBytes(), ask(a, B, LinkService.LEDGER, new byte[0], LONG));
        byte[] large = new byte[LinkFrames.MAX_PAYLOAD_BYTES];
        large[large.length - 1] = 7;
        assertArrayEquals(large, ask(a, B, LinkService.MEMBERSHIP, large, LONG));
        a.serve(LinkService.LEDGER, (from, request) -> answer(new byte[]{3}));
        assertArrayEquals(new byte[]{3}, ask(b, A, LinkService.LEDGER, new byte[0], LONG));
        assertArrayEquals(new byte[]{3}, ask(a, A, LinkService.LEDGER, new byte[0], LONG));
    }

    /** A node that does not answer in time loses its majority, however busy it is otherwise. */
    @Test
    void shouldAnswerWhileTheNodeHasNoThreadForAnythingElse() throws Exception {
        b.serve(LinkService.MEMBERSHIP,
                (from, request) -> answer(new byte[]{(byte) Thread.currentThread().getPriority()}));
        CountDownLatch over = new CountDownLatch(1);
        for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors() + 4; i++) {
            KIT.system().executionContext().execute(() -> {
                try {
                    over.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
        try {
            assertArrayEquals(new byte[]{ContactThreads.PRIORITY},
                    ask(a, B, LinkService.MEMBERSHIP, new byte[0], Duration.ofSeconds(10)));
        } finally {
            over.countDown();
        }
    }

    @Test
    void shouldAnswerInAnyOrder() throws Exception {
        CompletableFuture<byte[]> late = new CompletableFuture<>();
        b.serve(LinkService.LEDGER, (from, request) -> request[0] == 1 ? late : answer(request));
        ask(a, B, LinkService.LEDGER, new byte[]{2}, LONG);

        CompletionStage<byte[]> first = a.ask(B, LinkService.LEDGER, new byte[]{1}, LONG);
        assertArrayEquals(new byte[]{2}, ask(a, B, LinkService.LEDGER, new byte[]{2}, LONG));
        late.complete(new byte[]{9});

        assertArrayEquals(new byte[]{9}, first.toCompletableFuture().get(20, TimeUnit.SECONDS));
    }

    @Test
    void shouldSayWhyThereIsNoAnswer() throws Exception {
        b.serve(LinkService.MEMBERSHIP, (from, request) -> {
            throw new IllegalStateException("a fault");
        });

        for (LinkService service : List.of(LinkService.LEDGER, LinkService.MEMBERSHIP)) {
            assertEquals(Reason.REFUSED,
                    reason(assertThrows(ExecutionException.class, () -> ask(a, B, service, new byte[0], LONG))));
        }
        assertEquals(Reason.UNREACHABLE,
                reason(a.ask(new NodeName("c@127.0.0.3"), LinkService.LEDGER, new byte[0], LONG)));
        assertEquals(Reason.UNREACHABLE,
                reason(a.ask(new NodeName("x@127.0.0.2"), LinkService.LEDGER, new byte[0], LONG)));
        assertEquals(Reason.OVERLOADED, reason(
                a.ask(B, LinkService.LEDGER, new byte[LinkFrames.MAX_PAYLOAD_BYTES + 1], LONG)));
    }

    @Test
    void shouldBoundWhatIsUnderWay() throws Exception {
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));
        ask(a, B, LinkService.LEDGER, new byte[0], LONG);
        List<CompletableFuture<byte[]>> held = new ArrayList<>();
        b.serve(LinkService.LEDGER, (from, request) -> {
            CompletableFuture<byte[]> never = new CompletableFuture<>();
            synchronized (held) {
                held.add(never);
            }
            return never;
        });
        List<CompletionStage<byte[]>> asked = new ArrayList<>();
        for (int i = 0; i < OutgoingLink.MAX_OUTSTANDING; i++) {
            asked.add(a.ask(B, LinkService.LEDGER, new byte[0], LONG));
        }

        assertEquals(Reason.OVERLOADED, reason(a.ask(B, LinkService.LEDGER, new byte[0], LONG)));
        b.serve(LinkService.MEMBERSHIP, (from, request) -> answer(request));
        assertArrayEquals(new byte[]{1}, ask(a, B, LinkService.MEMBERSHIP, new byte[]{1}, LONG));
        a.close();

        for (CompletionStage<byte[]> waiting : asked) {
            assertEquals(Reason.UNREACHABLE, reason(waiting));
        }
    }

    @Test
    void shouldReplaceAConnectionThatStalls() throws Exception {
        b.close();
        try (ServerSocket server = new ServerSocket(port, 5, InetAddress.getByName("127.0.0.2"))) {
            server.setSoTimeout(20_000);
            CompletionStage<byte[]> asked = a.ask(B, LinkService.LEDGER, new byte[0], SHORT);
            try (Socket stalled = server.accept()) {
                assertEquals(Reason.TIMEOUT, reason(asked));
                stalled.setSoTimeout(10_000);
                assertTrue(ends(stalled));
            }
        }
        b = TcpNodeLink.bind(KIT.system(), TRUST, B, port, 3);
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));

        assertArrayEquals(new byte[]{1}, ask(a, B, LinkService.LEDGER, new byte[]{1}, LONG));
    }

    /** The node there is too busy to accept; its machine is not. */
    @Test
    void shouldReachTheMachineOfANodeThatDoesNotAnswer() throws Exception {
        b.close();
        try (ServerSocket server = new ServerSocket(port, 5, InetAddress.getByName("127.0.0.2"))) {
            assertTrue(a.reaches(B).toCompletableFuture().get(60, TimeUnit.SECONDS));
            server.setSoTimeout(10_000);
            try (Socket taken = server.accept()) {
                taken.setSoTimeout(10_000);
                assertEquals(-1, taken.getInputStream().read(), "nothing is left open");
            }
        }
        assertFalse(a.reaches(B).toCompletableFuture().get(60, TimeUnit.SECONDS));
    }

    @Test
    void shouldConnectAgainAfterARestart() throws Exception {
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));
        ask(a, B, LinkService.LEDGER, new byte[]{1}, LONG);
        b.close();
        b = TcpNodeLink.bind(KIT.system(), TRUST, B, port, 3);
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));

        byte[] answered = null;
        for (int attempt = 0; answered == null && attempt < 20; attempt++) {
            try {
                answered = ask(a, B, LinkService.LEDGER, new byte[]{2}, LONG);
            } catch (ExecutionException e) {
                assertInstanceOf(LinkException.class, e.getCause());
            }
        }

        assertArrayEquals(new byte[]{2}, answered);
    }

    @Test
    void shouldListenOnlyToTheNodeThatIsAtTheAddressOfItsName() throws Exception {
        a.serve(LinkService.LEDGER, (from, request) -> answer(request));
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));
        assertArrayEquals(new byte[]{1}, ask(a, B, LinkService.LEDGER, new byte[]{1}, LONG));

        assertEquals(Reason.UNREACHABLE, reason(asCopy(A, 99).ask(LinkService.LEDGER, new byte[0], LONG)));
        assertEquals(Reason.UNREACHABLE, reason(asCopy(B, 99).ask(LinkService.LEDGER, new byte[0], LONG)));
        assertEquals(Reason.UNREACHABLE, reason(
                asCopy(new NodeName("c@127.0.0.3"), 99).ask(LinkService.LEDGER, new byte[0], LONG)));
        assertArrayEquals(new byte[]{2}, ask(a, B, LinkService.LEDGER, new byte[]{2}, LONG));
        // This one is who it says, and takes the place of the connection above.
        assertArrayEquals(new byte[]{1}, asCopy(A, 1).ask(LinkService.LEDGER, new byte[]{1}, LONG)
                .toCompletableFuture().get(20, TimeUnit.SECONDS));
    }

    @Test
    void shouldPutANewConnectionInThePlaceOfTheOld() throws Exception {
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));
        b.serve(LinkService.MEMBERSHIP, (from, request) -> answer(request));
        ask(a, B, LinkService.MEMBERSHIP, new byte[0], LONG);
        OutgoingLink old = asCopy(A, 1);
        old.ask(LinkService.LEDGER, new byte[0], LONG).toCompletableFuture().get(20, TimeUnit.SECONDS);
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        b.serve(LinkService.LEDGER, (from, request) -> request.length == 0 ? never : answer(request));
        CompletionStage<byte[]> cutOff = old.ask(LinkService.LEDGER, new byte[0], LONG);

        OutgoingLink fresh = asCopy(A, 1);
        fresh.ask(LinkService.LEDGER, new byte[]{1}, LONG).toCompletableFuture().get(20, TimeUnit.SECONDS);
        never.complete(new byte[0]);

        assertTrue(fresh.isOpen());
        cutOff.toCompletableFuture().handle((answer, failure) -> true).get(20, TimeUnit.SECONDS);
        assertEquals(Reason.UNREACHABLE, reasonOnceEnded(old));
        assertArrayEquals(new byte[]{3}, ask(a, B, LinkService.MEMBERSHIP, new byte[]{3}, LONG));
    }

    private static Reason reasonOnceEnded(OutgoingLink link) throws Exception {
        for (int attempt = 0; attempt < 10_000; attempt++) {
            try {
                link.ask(LinkService.LEDGER, new byte[]{2}, LONG).toCompletableFuture().get(20, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                return assertInstanceOf(LinkException.class, e.getCause()).reason();
            }
        }
        throw new AssertionError("the old connection goes on beside the new one");
    }

    /** A connection to b from a node of this name and incarnation. */
    private OutgoingLink asCopy(NodeName name, long incarnation) {
        return OutgoingLink.open(new LinkFrames.Hello(name, B, incarnation, LinkService.LEDGER.code()),
                connection(TRUST), KIT.system(), System::nanoTime, ended -> {});
    }

    private Flow<ByteString, ByteString, ?> connection(ClusterTrust trust) {
        return Tcp.get(KIT.system()).outgoingConnectionWithTls(new InetSocketAddress("127.0.0.2", port), trust::client);
    }

    /** As a process leaves it that was killed: its connections are closed without a word, and nobody is at its port any more. */
    @Test
    void shouldTellThatAProcessHasEnded() throws Exception {
        CompletableFuture<Long> toldByAnswers = new CompletableFuture<>();
        CompletableFuture<Long> toldByRequests = new CompletableFuture<>();
        a.whenDead((node, incarnation) -> toldByAnswers.complete(node.equals(C) ? incarnation : 0));
        b.whenDead((node, incarnation) -> toldByRequests.complete(node.equals(C) ? incarnation : 0));
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));
        SharedKillSwitch kernel = KillSwitches.shared("kernel");
        Tcp.ServerBinding listening = Tcp.get(KIT.system()).bind("127.0.0.3", port)
                .to(Sink.foreach(connection -> LinkTls.session(TRUST::server)
                        .join(Flow.of(ByteString.class).via(kernel.flow()).via(connection.flow()).via(kernel.flow()))
                        .join(Framing.simpleFramingProtocol(LinkFrames.MAX_FRAME_BYTES).reversed()
                                .join(Flow.of(ByteString.class).map(TcpNodeLinkTest::answerAsC)))
                        .run(KIT.system())))
                .run(KIT.system()).toCompletableFuture().get(20, TimeUnit.SECONDS);
        OutgoingLink link = OutgoingLink.open(new LinkFrames.Hello(C, B, 3, LinkService.LEDGER.code()),
                LinkTls.session(TRUST::client).join(Flow.of(ByteString.class).via(kernel.flow())
                        .via(Tcp.get(KIT.system()).outgoingConnection("127.0.0.2", port)).via(kernel.flow())),
                KIT.system(), System::nanoTime, ended -> {});
        link.ask(LinkService.LEDGER, new byte[0], LONG).toCompletableFuture().get(20, TimeUnit.SECONDS);
        ask(a, C, LinkService.LEDGER, new byte[0], LONG);

        listening.unbind().toCompletableFuture().get(20, TimeUnit.SECONDS);
        kernel.shutdown();

        assertEquals(3, toldByAnswers.get(20, TimeUnit.SECONDS));
        assertEquals(3, toldByRequests.get(20, TimeUnit.SECONDS));
    }

    /** The queue of a paused node is full after a while; a port that a firewall hides looks the same. */
    @Test
    void shouldNotTakeSilenceForARefusal() throws Exception {
        b.close();
        InetSocketAddress address = new InetSocketAddress("127.0.0.2", port);
        CompletableFuture<String> concluded = new CompletableFuture<>();
        Deaths deaths = new Deaths(node -> Source.<ByteString>maybe()
                .via(Tcp.get(KIT.system()).outgoingConnection(address, Optional.empty(), List.of(), true,
                        Optional.of(Duration.ofMillis(100)), Optional.empty()))
                .runWith(Sink.head(), KIT.system()).thenApply(bytes -> 0L),
                again -> concluded.complete("nothing yet"));
        deaths.tell((node, incarnation) -> concluded.complete("dead"));
        List<SocketChannel> queued = new ArrayList<>();
        try (ServerSocket full = new ServerSocket()) {
            full.bind(address, 1);
            for (int i = 0; i < 4; i++) {
                queued.add(SocketChannel.open());
                queued.get(i).configureBlocking(false);
                queued.get(i).connect(address);
            }

            deaths.abandoned(B, 2);

            assertEquals("nothing yet", concluded.get(20, TimeUnit.SECONDS));
        } finally {
            for (SocketChannel connection : queued) {
                connection.close();
            }
        }
    }

    private static ByteString answerAsC(ByteString frame) {
        return LinkFrames.parseHello(frame).isPresent()
                ? LinkFrames.welcome(new LinkFrames.Welcome(3, ""))
                : LinkFrames.numbered(LinkFrames.parseNumbered(frame).orElseThrow().number(), LinkFrames.ANSWERED,
                        new byte[0]);
    }

    /** Settings of two nodes while the secret is changed, and before and after. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            old-old-old-old-old                      | old-old-old-old-old, new-new-new-new-new | true
            old-old-old-old-old, new-new-new-new-new | new-new-new-new-new, old-old-old-old-old | true
            new-new-new-new-new, old-old-old-old-old | new-new-new-new-new                      | true
            old-old-old-old-old                      | new-new-new-new-new                      | false
            old-old-old-old-old                      | ''                                       | false
            ''                                       | new-new-new-new-new                      | false
            ''                                       | ''                                       | true
            """)
    void shouldLetInWhoKnowsTheSecretAndNobodyElse(String own, String others, boolean welcome) throws Exception {
        b.close();
        b = TcpNodeLink.bind(KIT.system(), trust(own), B, port, 5);
        b.serve(LinkService.LEDGER, (from, request) -> answer(request));
        a.close();
        a = TcpNodeLink.bind(KIT.system(), trust(others), A, port, 6);

        if (welcome) {
            assertArrayEquals(new byte[]{1}, ask(a, B, LinkService.LEDGER, new byte[]{1}, LONG));
        } else {
            assertEquals(Reason.UNREACHABLE, reason(a.ask(B, LinkService.LEDGER, new byte[]{1}, LONG)));
        }
    }

    private static ClusterTrust trust(String secrets) {
        return ClusterTrust.of(
                secrets.isEmpty() ? List.of() : ClusterSecretSettings.parse(secrets).orElseThrow(), new SecureRandom());
    }

    @Test
    void shouldEndAConnectionThatSpeaksSomethingElse() throws Exception {
        try (Socket stranger = new Socket(InetAddress.getByName("127.0.0.2"), port)) {
            stranger.setSoTimeout(10_000);
            stranger.getOutputStream().write("GET / HTTP/1.1\r\nHost: 127.0.0.2\r\n\r\n".getBytes());
            stranger.getOutputStream().flush();

            assertTrue(ends(stranger));
        }
    }

    @Test
    void shouldSayThatThePortIsTaken() {
        CompletionException taken = assertThrows(CompletionException.class,
                () -> TcpNodeLink.bind(KIT.system(), TRUST, B, port, 4));

        boolean found = false;
        for (Throwable cause = taken; cause != null; cause = cause.getCause()) {
            found |= cause instanceof BindException;
        }
        assertTrue(found, String.valueOf(taken.getCause()));
    }

    private static boolean ends(Socket socket) {
        try {
            socket.getInputStream().readAllBytes();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    private static CompletionStage<byte[]> answer(byte[] bytes) {
        return CompletableFuture.completedFuture(bytes);
    }

    /**
     * Again as long as nobody is reached, as nodes do, too, with their next ping: the first time the one that is asked may be too
     * slow on a busy machine to see within two seconds who asks.
     */
    private static byte[] ask(NodeLink link, NodeName node, LinkService service, byte[] request, Duration timeout)
            throws Exception {
        long end = System.nanoTime() + LONG.toNanos();
        while (true) {
            try {
                return link.ask(node, service, request, timeout).toCompletableFuture().get(30, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                if (System.nanoTime() - end > 0 || reason(e) != Reason.UNREACHABLE) {
                    throw e;
                }
            }
        }
    }

    private static Reason reason(ExecutionException failed) {
        return assertInstanceOf(LinkException.class, failed.getCause()).reason();
    }

    private static Reason reason(CompletionStage<byte[]> asked) throws Exception {
        ExecutionException failed = assertThrows(ExecutionException.class,
                () -> asked.toCompletableFuture().get(30, TimeUnit.SECONDS));
        return reason(failed);
    }
}
