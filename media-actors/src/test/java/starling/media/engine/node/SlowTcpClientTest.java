package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.NegotiatedMedia;
import starling.core.rtp.RtpHeader;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;

/**
 * Somebody takes 200 kbit/s over TCP, which loses nothing: what is sent too early makes all that follows late. How late in milliseconds depends on
 * how busy the machine is, too. So bytes are counted: a client that gets no time to read still has no more in front of its sound than the server
 * let out.
 */
@Tag("trial")
@Tag("network")
class SlowTcpClientTest {
    private static final int SLOW_KBPS = 200;
    private static final int SECONDS = 12;
    private static final int FROM_SECOND = 5;
    private static final int PICTURE_MILLIS = 40;
    private static final int SOUND_MILLIS = 20;
    private static final int KEY_FRAME_MILLIS = 2_000;
    private static final int KEY_FRAME_PACKETS = 15;
    private static final int PACKET_BYTES = 1_000;
    /** The kernel holds 15 to 25 KB on both sides of the connection; a server that does not care lets out 70 KB and more. */
    private static final int MOST_IN_FRONT = 45_000;
    private static final ChannelId CHANNEL = new ChannelId("room");

    private EventLoopMediaNode node;
    private final List<SocketClient> clients = new ArrayList<>();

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
        clients.forEach(SocketClient::close);
        node.close();
    }

    private SocketClient join(SocketClient.Way way) throws IOException {
        SocketClient client = new SocketClient(node, 1, CHANNEL, way);
        clients.add(client);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!client.isSecured()) {
            assertTrue(System.nanoTime() < end, "not connected within a minute");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
        return client;
    }

    /** Who reports when packets came is sent no more than the line takes; for others only the socket tells. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotLetSoundWaitBehindPictures(boolean reports) throws IOException {
        SocketClient sender = join(offered -> Wire.udp(offered.candidates().get(0)));
        SocketClient slow = join(
                offered -> new Wire.SlowTcp(offered, Wire.server(offered.turnUrls().get(1)), SLOW_KBPS));
        node.negotiate(sender.id, new NegotiatedMedia(List.of(Tracks.sent(Codec.OPUS), Tracks.sent(Codec.VP8)),
                List.of()));
        node.negotiate(slow.id, new NegotiatedMedia(List.of(), List.of(Tracks.received(sender.id, Codec.OPUS, 1_000),
                reports
                        ? Tracks.numbered(sender.id, Codec.VP8, 1_002)
                        : Tracks.received(sender.id, Codec.VP8, 1_002))));

        long began = System.nanoTime();
        int sound = 0;
        int video = 0;
        byte[] last = null;
        for (int millis = 0; millis < SECONDS * 1_000; millis += SOUND_MILLIS) {
            last = packet(Codec.OPUS, sound++, millis, false, 80);
            sender.enqueue(last);
            boolean keyFrame = millis % KEY_FRAME_MILLIS == 0;
            for (int i = 0; millis % PICTURE_MILLIS == 0 && i < (keyFrame ? KEY_FRAME_PACKETS : 3); i++) {
                sender.enqueue(packet(Codec.VP8, video++, millis, i == 0 && keyFrame, PACKET_BYTES));
            }
            LockSupport.parkNanos(began + (millis + SOUND_MILLIS) * 1_000_000L - System.nanoTime());
        }
        await(slow, sentNanos(last));

        long from = began + TimeUnit.SECONDS.toNanos(FROM_SECOND);
        List<SocketClient.Arrival> arrivals = slow.arrivals.stream().filter(a -> sentNanos(a.packet()) > from).toList();
        int[] inFront = arrivals.stream().filter(SlowTcpClientTest::isSound)
                .mapToInt(a -> picturesInFront(slow, a)).sorted().toArray();
        int pictures = arrivals.size() - inFront.length;
        int mostly = inFront[inFront.length * 3 / 4];
        String seen = "%d sounds, three of four behind at most %d bytes of pictures, all behind %d; %d packets of pictures"
                .formatted(inFront.length, mostly, inFront[inFront.length - 1], pictures);
        System.out.println(seen);
        assertTrue(inFront.length > (SECONDS - FROM_SECOND - 1) * 1_000 / SOUND_MILLIS, seen);
        assertTrue(mostly <= MOST_IN_FRONT, seen);
        assertTrue(pictures >= KEY_FRAME_PACKETS, seen);
    }

    /** Until that packet has come. */
    private static void await(SocketClient client, long sentNanos) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (client.arrivals.stream().noneMatch(a -> sentNanos(a.packet()) == sentNanos)) {
            assertTrue(System.nanoTime() < end, "the last sound has not come within a minute");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Bytes of pictures that the client had yet to read before this sound when it was sent. */
    private static int picturesInFront(SocketClient client, SocketClient.Arrival sound) {
        long sentNanos = sentNanos(sound.packet());
        return client.arrivals.stream().takeWhile(a -> a != sound).filter(a -> a.nanos() > sentNanos && !isSound(a))
                .mapToInt(a -> a.packet().length).sum();
    }

    private static boolean isSound(SocketClient.Arrival arrival) {
        return RtpHeader.payloadType(arrival.packet(), 0) == Tracks.AUDIO_PT;
    }

    private static long sentNanos(byte[] packet) {
        return ByteBuffer.wrap(packet).getLong(packet.length - Long.BYTES);
    }

    private static byte[] packet(Codec codec, int sequence, int millis, boolean keyFrame, int bytes) {
        byte[] packet = Tracks.packet(codec, sequence, keyFrame, codec == Codec.OPUS ? 7 : 5, bytes);
        RtpHeader.setTimestamp(packet, 0, millis * 90L);
        ByteBuffer.wrap(packet).putLong(bytes - Long.BYTES, System.nanoTime());
        return packet;
    }
}
