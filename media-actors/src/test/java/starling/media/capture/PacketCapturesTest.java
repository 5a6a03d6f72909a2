package starling.media.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;
import starling.media.engine.DatagramTap;
import starling.media.engine.MediaNode;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturedPart;
import starling.media.members.CapturedPart.State;
import starling.media.members.ListedConnection;
import starling.media.move.Belonging;
import starling.media.port.Clocks;
import starling.media.port.MovedConnection;

/** Captures whose loop, clock and callers are the test. */
class PacketCapturesTest {
    private static final long SECOND = 1_000_000_000;
    private static final int SECTION = 0x0A0D0D0A;
    private static final int PACKET = 6;
    private static final DatagramTap.Way WAY = new DatagramTap.Way(TransportKind.TURN_TCP,
            new InetSocketAddress("192.0.2.1", 443), new InetSocketAddress("203.0.113.9", 50_000));

    private final List<ConnectionId> ids = new Random(1).ints(6, 0, 1 << 20)
            .mapToObj(seed -> ConnectionId.random(new Random(seed), 1)).toList();
    private final Set<ConnectionId> established = new HashSet<>(ids);
    private final Map<ConnectionId, DatagramTap> taps = new HashMap<>();
    private final Deque<Runnable> later = new ArrayDeque<>();
    private boolean keepsUp = true;
    private boolean mayDecrypt;
    private long nowNanos = -5 * SECOND;

    private final MediaNode media = (MediaNode) Proxy.newProxyInstance(MediaNode.class.getClassLoader(),
            new Class<?>[]{MediaNode.class},
            (proxy, method, arguments) -> tap((ConnectionId) arguments[0], (Optional<?>) arguments[1]));

    private boolean tap(ConnectionId connection, Optional<?> to) {
        if (keepsUp) {
            taps.put(connection, (DatagramTap) to.orElse(null));
        }
        return keepsUp;
    }

    private PacketCaptures captures() {
        return new PacketCaptures(media, id -> Optional.of(listed(id)).filter(one -> established.contains(id)),
                new PacketCaptures.Node("node-01@192.0.2.1", "2026.1.0", mayDecrypt),
                new Clocks(() -> nowNanos, () -> Instant.ofEpochSecond(1_798_000_000).plusNanos(nowNanos)),
                later::add);
    }

    private static ListedConnection listed(ConnectionId id) {
        return new ListedConnection(new ChannelId("room"), new SessionId("0000000000000000000000002G"),
                new ClientId("alice"), new BundleId("b"), id, Role.SENDONLY,
                new ListedConnection.Media(true, false, Optional.empty(), Optional.empty(), false, false),
                Instant.EPOCH, "");
    }

    private CaptureOrder order(int connection, int seconds) {
        return new CaptureOrder(ids.get(connection), "c" + connection, seconds, false, "the test");
    }

    private CapturedPart next(PacketCaptures captures, int connection) {
        return captures.next(ids.get(connection), "c" + connection, false);
    }

    private void send(int connection, String said) {
        byte[] bytes = said.getBytes(StandardCharsets.UTF_8);
        taps.get(ids.get(connection)).onDatagram(WAY, true, bytes, 0, bytes.length);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowNanos += SECOND;
            List<Runnable> due = List.copyOf(later);
            later.clear();
            due.forEach(Runnable::run);
        }
    }

    /** What each block of this type holds, as text. */
    private static List<String> blocks(byte[] pcapng, int type) {
        List<String> found = new ArrayList<>();
        ByteBuffer b = ByteBuffer.wrap(pcapng);
        while (b.hasRemaining()) {
            int start = b.position();
            int length = b.getInt(start + 4);
            if (b.getInt(start) == type) {
                found.add(new String(pcapng, start, length, StandardCharsets.ISO_8859_1));
            }
            b.position(start + length);
        }
        return found;
    }

    private static boolean each(List<String> blocks, String... texts) {
        assertEquals(texts.length, blocks.size());
        for (int i = 0; i < texts.length; i++) {
            assertTrue(blocks.get(i).contains(texts[i]), blocks.get(i));
        }
        return true;
    }

    @Test
    void shouldGiveAFileInParts() {
        PacketCaptures captures = captures();

        CapturedPart first = captures.start(order(0, 10));
        send(0, "one");
        send(0, "two");
        CapturedPart second = next(captures, 0);
        send(0, "three");
        CapturedPart third = next(captures, 0);

        each(blocks(first.pcapng(), SECTION), "connection_id=" + ids.get(0) + "\nchannel_id=room\n"
                + "session_id=0000000000000000000000002G\nclient_id=alice\nnode_name=node-01@192.0.2.1\nversion=2026.1.0");
        each(blocks(second.pcapng(), PACKET), "one", "two");
        each(blocks(third.pcapng(), PACKET), "three");
        assertEquals(new CapturedPart(State.RUNNING, 443, third.pcapng(), 3, 0), third);
    }

    /** And the loop is told, so that nothing more is copied. */
    @Test
    void shouldEndWhenItsTimeIsOver() {
        PacketCaptures captures = captures();
        captures.start(order(0, 2));
        send(0, "in time");
        nowNanos += 2 * SECOND;
        send(0, "too late");

        CapturedPart last = next(captures, 0);

        each(blocks(last.pcapng(), PACKET), "in time");
        assertEquals(State.TIME_OVER, last.state());
        assertEquals(null, taps.get(ids.get(0)));
        assertEquals(State.NO_CAPTURE, next(captures, 0).state());
    }

    @Test
    void shouldEndWhenItIsToldTo() {
        PacketCaptures captures = captures();
        captures.start(order(0, 600));
        send(0, "one");

        assertEquals(State.NO_CAPTURE, captures.next(ids.get(0), "another", true).state());
        CapturedPart last = captures.next(ids.get(0), "c0", true);

        each(blocks(last.pcapng(), PACKET), "one");
        assertEquals(State.STOPPED, last.state());
    }

    @Test
    void shouldEndWithItsConnection() {
        PacketCaptures captures = captures();
        captures.start(order(0, 600));
        send(0, "goodbye");
        established.clear();

        CapturedPart last = next(captures, 0);

        each(blocks(last.pcapng(), PACKET), "goodbye");
        assertEquals(State.CONNECTION_ENDED, last.state());
    }

    /** Whatever its loop says to that. */
    @Test
    void shouldEndByItselfOnceNobodyAsksForIt() {
        PacketCaptures captures = captures();
        captures.start(order(0, 600));
        captures.start(order(1, 600));
        pass(5);
        next(captures, 0);
        keepsUp = false;
        pass(6);
        keepsUp = true;
        pass(1);

        assertEquals(null, taps.get(ids.get(1)));
        assertEquals(State.NO_CAPTURE, next(captures, 1).state());
        assertEquals(State.RUNNING, next(captures, 0).state());
        pass(10);
        assertEquals(State.NO_CAPTURE, next(captures, 0).state());
        assertEquals(0, later.size());
    }

    @Test
    void shouldRefuseWhatCannotBe() {
        PacketCaptures captures = captures();
        for (int i = 0; i < PacketCaptures.MAX_AT_ONCE; i++) {
            assertEquals(State.RUNNING, captures.start(order(i, 600)).state());
        }

        assertEquals(State.CAPTURED, captures.start(order(0, 600)).state());
        assertEquals(State.TOO_MANY, captures.start(order(4, 600)).state());
        captures.next(ids.get(0), "c0", true);
        assertEquals(State.RUNNING, captures.start(order(4, 600)).state());
        established.remove(ids.get(5));
        assertEquals(State.NO_CONNECTION, captures.start(order(5, 600)).state());
    }

    @Test
    void shouldShowDecryptedMediaOnlyWhereThatIsAllowed() {
        CaptureOrder order = new CaptureOrder(ids.get(0), "c0", 10, true, "the test");

        assertEquals(State.ENCRYPTED_ONLY, captures().start(order).state());
        assertEquals(0, taps.size());
        mayDecrypt = true;
        each(blocks(captures().start(order).pcapng(), SECTION), "RTP and RTCP are decrypted");
        assertTrue(taps.get(ids.get(0)).decrypted());
    }

    /** 8 MiB wait for who asks; he is told how many packets he has missed, and where. */
    @Test
    void shouldDropWhatNobodyTakes() {
        PacketCaptures captures = captures();
        captures.start(order(0, 600));
        String full = "x".repeat(1_000);
        for (int i = 0; i < 10_000; i++) {
            send(0, full);
        }

        CapturedPart part = next(captures, 0);
        long dropped = part.dropped();
        int most = part.pcapng().length;
        while (!blocks(part.pcapng(), PACKET).isEmpty()) {
            part = next(captures, 0);
            most = Math.max(most, part.pcapng().length);
        }
        send(0, "behind the gap");
        String behind = blocks(next(captures, 0).pcapng(), PACKET).get(0);

        assertEquals(10_000, part.packets() + dropped);
        assertEquals(8_388_608 / 1_052.0, part.packets(), 200);
        assertTrue(most < 210_000, "a part has " + most + " bytes");
        assertEquals(dropped, ByteBuffer.wrap(behind.getBytes(StandardCharsets.ISO_8859_1)).getLong(
                behind.length() - 16));
    }

    /** Pages are used again, by two threads. */
    @Test
    void shouldLoseNothingBetweenTwoThreads() throws InterruptedException {
        PacketCaptures captures = captures();
        captures.start(order(0, 600));
        Thread loop = new Thread(() -> {
            for (int i = 0; i < 50_000; i++) {
                send(0, "packet " + i + ".");
            }
        });
        loop.start();
        int expected = 0;
        long dropped = 0;
        while (expected < 50_000 - dropped) {
            CapturedPart part = next(captures, 0);
            dropped = part.dropped();
            for (String packet : blocks(part.pcapng(), PACKET)) {
                assertTrue(dropped > 0 || packet.contains("packet " + expected + "."), packet);
                expected++;
            }
        }
        loop.join();

        assertEquals(0, dropped);
    }

    private static MovedConnection moved(ConnectionId id) {
        Member member = new Member(new Member.Ids(id, new ClientId("alice"), new BundleId("b"), new ChannelId("room")),
                Role.SENDONLY, true, false, List.of(CodecFormat.standard(Codec.OPUS)), Member.Metadata.NONE, "",
                Optional.empty());
        return new MovedConnection(member,
                new Belonging("a@192.0.2.1", 1, new SessionId("0000000000000000000000002G"), 5_000, Map.of()),
                "b@192.0.2.2", TransportKind.TURN_UDP);
    }

    /** The second one was missed before anybody said where it is. */
    @Test
    void shouldEndWhenItsConnectionMovesAway() {
        PacketCaptures captures = captures();
        captures.start(order(0, 600));
        captures.start(order(1, 600));
        send(0, "last");
        established.remove(ids.get(1));
        pass(1);

        captures.connectionMovedAway(moved(ids.get(0)));
        captures.connectionMovedAway(moved(ids.get(1)));

        assertEquals(null, taps.get(ids.get(0)));
        CapturedPart last = next(captures, 0);
        each(blocks(last.pcapng(), PACKET), "last");
        assertEquals(State.CONNECTION_MOVED, last.state());
        assertEquals(State.CONNECTION_MOVED, next(captures, 1).state());
    }
}
