package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.NegotiatedMedia;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;

/** A client of the TURN server over TCP gets into another network: its connection is dead, and it makes another one. */
@Tag("slow")
class MovingTcpClientTest {
    private static final ChannelId CHANNEL = new ChannelId("room");
    private static final int KBPS = 10_000;

    private EventLoopMediaNode node;

    /** The second connection takes the place of the first. */
    private static final class Changing implements Wire {
        private final LocalTransport offered;
        private final Wire first;
        private volatile Wire present;

        Changing(LocalTransport offered) throws IOException {
            this.offered = offered;
            this.first = connect();
            this.present = first;
        }

        private Wire connect() throws IOException {
            int port = Integer.parseInt(offered.turnUrls().get(1).replaceAll(".*:(\\d+)\\?transport=tcp", "$1"));
            return new Wire.SlowTcp(offered, new InetSocketAddress(offered.candidates().get(0).getAddress(), port),
                    KBPS);
        }

        void change(boolean closes) throws IOException {
            present = connect();
            if (closes) {
                first.close();
            }
        }

        @Override
        public void send(byte[] b, int off, int len) throws IOException {
            present.send(b, off, len);
        }

        @Override
        public int receive(byte[] b) throws IOException {
            Wire from = present;
            try {
                int length = from.receive(b);
                return from == present ? length : 0;
            } catch (IOException e) {
                if (from == present) {
                    throw e;
                }
                return 0;
            }
        }

        @Override
        public void close() throws IOException {
            first.close();
            present.close();
        }
    }

    @BeforeEach
    void open() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        node = EventLoopMediaNode.start(new EngineSettings(loopback, loopback, 1, 0, true, "starling",
                IceTimers.DEFAULT, TimeUnit.SECONDS.toNanos(60), Optional.empty(), Optional.empty(),
                SenderLimits.STANDARD,
                Optional.of(new TurnTcpSettings(true, 0, true, 0, false, Optional.empty(), 443))),
                InstantSource.system());
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static void await(BooleanSupplier condition, String what) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, what + " within a minute");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** The old one may be closed in good order, or only be heard of no more. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGoOnOverTheNextConnection(boolean closes) throws IOException {
        Changing[] wire = new Changing[1];
        try (SocketClient sender = new SocketClient(node, 1, CHANNEL);
                SocketClient receiver = new SocketClient(node, 1, CHANNEL,
                        offered -> wire[0] = new Changing(offered))) {
            await(() -> sender.isSecured() && receiver.isSecured(), "connected");
            node.negotiate(sender.id, new NegotiatedMedia(List.of(Tracks.sent(Codec.OPUS)), List.of()));
            node.negotiate(receiver.id, new NegotiatedMedia(List.of(),
                    List.of(Tracks.received(sender.id, Codec.OPUS, 1_000))));
            int[] sound = new int[1];
            BooleanSupplier heard = () -> {
                sender.enqueue(Tracks.opus(sound[0]++));
                return !receiver.received.isEmpty();
            };
            await(heard, "heard");

            wire[0].change(closes);
            receiver.received.clear();

            await(heard, "heard again");
        }
    }
}
