package starling.media.engine.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageLabel;
import starling.core.sctp.MessageBytes;
import starling.core.settings.SenderLimits;
import starling.media.engine.LabelCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopCounters;
import starling.media.engine.loop.LoopTools;

class LoopMessagesTest {
    private static final MessageLabel CHAT = new MessageLabel(new ChannelId("room"), "#chat");
    /** Of which one sender may have 100,000. */
    private static final int MAX_WAITING = 800_000;

    private final Random random = new Random(1);
    private final MessageRoutes routes = new MessageRoutes(MAX_WAITING);
    private final LoopCounters counters = new LoopCounters();
    private final LoopTools tools = new LoopTools(0, Thread.currentThread(), counters, () -> {}, 0);
    private final LoopMessages loop = loop(tools, routes);
    private ConnectionId client = ConnectionId.random(random, 1);
    private int refused;

    private static LoopMessages loop(LoopTools tools, MessageRoutes routes) {
        return new LoopMessages(tools, routes, new UnreadMessages(tools, new SharedBudget(1 << 20), () -> false));
    }

    private MessageSender sender(int kilobitsPerSecond, int messagesPerSecond) {
        SenderLimits limits = new SenderLimits(kilobitsPerSecond, messagesPerSecond, true, true, 0, false, 8);
        return loop.sender(client, new BundleId("sender"), limits, () -> refused++);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Somebody who receives the label there. */
    private static final class Reader implements MessageReader {
        final List<byte[]> taken = new ArrayList<>();
        ConnectionId id = ConnectionId.random(new Random(2), 1);
        private final MessageForm form;

        Reader(LoopMessages loop, MessageForm form) {
            this.form = form;
            loop.add(CHAT, this);
        }

        @Override
        public ConnectionId connection() {
            return id;
        }

        @Override
        public BundleId bundle() {
            return new BundleId("reader");
        }

        @Override
        public MessageForm form() {
            return form;
        }

        @Override
        public void take(ClientMessage said, MessageBytes message) {
            taken.add(message.bytes());
        }

        List<String> texts() {
            return taken.stream().map(message -> new String(message, StandardCharsets.UTF_8)).toList();
        }
    }

    @Test
    void shouldGiveAllReadersOfAllLoopsTheSameBytes() {
        LoopTools otherTools = new LoopTools(1, Thread.currentThread(), counters, () -> {}, 0);
        LoopMessages other = loop(otherTools, routes);
        List<Reader> readers = List.of(new Reader(loop, MessageForm.NAMED), new Reader(loop, MessageForm.NAMED),
                new Reader(other, MessageForm.NAMED));

        loop.send(sender(1_000, 100), CHAT, false, utf8("hello"));
        loop.handOut();
        assertTrue(routes.waitingBytes() > 0, "the other loop has not handed it out");
        otherTools.commands().run();
        other.handOut();

        assertEquals(List.of(client + "hello"), readers.get(0).texts());
        assertSame(readers.get(0).taken.get(0), readers.get(1).taken.get(0));
        assertSame(readers.get(0).taken.get(0), readers.get(2).taken.get(0));
        assertEquals(0, routes.waitingBytes());
    }

    @Test
    void shouldFindWhoIsListedOnAnotherLoopAndCountTheListAgainstTheSendersLimit() {
        LoopTools otherTools = new LoopTools(1, Thread.currentThread(), counters, () -> {}, 0);
        LoopMessages other = loop(otherTools, routes);
        Reader here = new Reader(loop, MessageForm.PLAIN);
        Reader there = new Reader(other, MessageForm.PLAIN);
        there.id = ConnectionId.random(random, 1);
        MessageSender sender = sender(8, 1_000);

        for (int i = 0; i < 20; i++) {
            loop.sendToListed(sender, CHAT, false, utf8((char) 100 + there.id.value().repeat(100) + "x"));
        }
        loop.handOut();
        otherTools.commands().run();
        other.handOut();

        assertEquals(List.of(), here.texts());
        assertEquals("x", there.texts().get(0));
        assertEquals(20, refused + there.taken.size());
        assertTrue(refused > 0, "52,000 bytes at once, of 1,000 in a second");
        assertEquals(0, routes.waitingBytes());
    }

    @Test
    void shouldHandOutInPortionsAndKeepTheOrder() {
        List<Reader> readers = new ArrayList<>();
        for (int i = 0; i < 5 * LoopMessages.PORTION; i++) {
            readers.add(new Reader(loop, MessageForm.PLAIN));
        }
        MessageSender sender = sender(1_000, 100);
        loop.send(sender, CHAT, false, utf8("1"));
        loop.send(sender, CHAT, false, utf8("2"));

        int turns = 0;
        long before = 0;
        while (loop.handOut() > 0) {
            long taken = readers.stream().mapToLong(reader -> reader.taken.size()).sum();
            assertTrue(taken - before <= LoopMessages.PORTION, taken - before + " in one turn");
            before = taken;
            turns++;
        }

        assertTrue(turns >= 10, turns + " turns");
        readers.forEach(reader -> assertEquals(List.of("1", "2"), reader.texts()));
    }

    /** One reader hears of the other sender before all others have heard the first one. */
    @Test
    void shouldLetSendersTakeTurns() {
        List<Reader> readers = new ArrayList<>();
        for (int i = 0; i < 5 * LoopMessages.PORTION; i++) {
            readers.add(new Reader(loop, MessageForm.PLAIN));
        }
        MessageSender busy = sender(1_000, 100);
        for (int i = 0; i < 50; i++) {
            loop.send(busy, CHAT, false, utf8("busy"));
        }
        client = ConnectionId.random(random, 1);
        loop.send(sender(1_000, 100), CHAT, false, utf8("other"));

        for (int turn = 0; turn < 20; turn++) {
            loop.handOut();
        }

        readers.forEach(reader -> assertTrue(reader.texts().contains("other"), "the other sender waits"));
    }

    @Test
    void shouldRefuseWhatThereIsNoRoomFor() {
        Reader reader = new Reader(loop, MessageForm.PLAIN);
        MessageSender sender = sender(100_000, 1_000);

        for (int i = 0; i < 5; i++) {
            loop.send(sender, CHAT, false, new byte[30_000]);
        }
        while (loop.handOut() > 0) {
            // until nothing waits
        }

        assertEquals("3 2 2", reader.taken.size() + " " + refused + " "
                + counters.get(LoopCounter.MESSAGES_NOT_FORWARDED));
        assertEquals(0, routes.waitingBytes());
    }

    @Test
    void shouldCountUnderTheirLabelWhatThereIsNoRoomFor() {
        LoopMessages other = loop(new LoopTools(1, Thread.currentThread(), counters, () -> {}, 0), routes);
        MessageSender sender = sender(100_000, 1_000);
        loop.send(sender, CHAT, false, new byte[MAX_WAITING]);
        assertEquals(List.of(), routes.labels().stats(Optional.empty()));

        routes.labels().enter(CHAT, other, true, false);
        loop.send(sender, CHAT, false, new byte[MAX_WAITING]);
        loop.accept(
                new ClientMessage(CHAT, ConnectionId.random(random, 2), new BundleId("far"), new byte[MAX_WAITING]));

        assertEquals(2, routes.labels().stats(Optional.of(CHAT.channel())).get(0).count(LabelCounter.REFUSED_MESSAGE));
        assertEquals(List.of(), routes.labels().stats(Optional.of(new ChannelId("other"))));
    }

    @Test
    void shouldForwardNoMoreThanAClientMaySay() {
        Reader reader = new Reader(loop, MessageForm.PLAIN);
        MessageSender sender = sender(1_000, 10);

        for (int i = 0; i < 15; i++) {
            loop.send(sender, CHAT, false, utf8("x"));
        }
        loop.handOut();
        assertEquals("10 5", reader.taken.size() + " " + refused);
        tools.begin(TimeUnit.SECONDS.toNanos(1));
        loop.send(sender, CHAT, false, utf8("later"));
        loop.handOut();

        assertEquals(11, reader.taken.size());
    }

    /** Each costs as much as the largest message, whatever its length. */
    @Test
    void shouldExpandLittleOfWhoCompressesWrongly() {
        MessageSender sender = sender(10_000, 1_000);

        for (int i = 0; i < 10; i++) {
            loop.send(sender, CHAT, true, utf8("not compressed"));
        }
        while (loop.handOut() > 0) {
            // until nothing waits
        }

        assertEquals(10, refused);
        assertTrue(!sender.limit().admits(0), "more may come");
    }

    /** A compressed message of so many blocks that hold nothing, and take longer than any others. */
    private static byte[] nothing(int blocks) {
        ByteBuffer nothing = ByteBuffer.allocate(2 + 5 * blocks + 4).putShort((short) 0x7801);
        for (int i = 1; i <= blocks; i++) {
            nothing.put((byte) (i == blocks ? 1 : 0)).putInt(0xFFFF);
        }
        return nothing.putInt(1).array();
    }

    /** Where each step of expanding a message takes ten milliseconds. */
    private LoopMessages slow() {
        long[] nanos = {0};
        return new LoopMessages(tools, routes, new UnreadMessages(tools, new SharedBudget(1 << 20), () -> false),
                () -> nanos[0] += TimeUnit.MILLISECONDS.toNanos(10));
    }

    @Test
    void shouldExpandLittleOfWhatTakesLong() {
        LoopMessages slow = slow();
        MessageSender sender = slow.sender(client, new BundleId("sender"),
                new SenderLimits(1_000, 1_000, true, true, 0, false, 8), () -> refused++);

        slow.send(sender, CHAT, true, nothing(4_000));
        slow.send(sender, CHAT, true, nothing(4_000));
        while (slow.handOut() > 0) {
            // until nothing waits
        }

        assertEquals(1, refused);
    }

    /** Other messages do, and keep their order. */
    @Test
    void shouldLetMediaNotWaitForWhatTakesLong() {
        LoopMessages slow = slow();
        Reader reader = new Reader(slow, MessageForm.PLAIN);
        SenderLimits limits = new SenderLimits(100_000, 1_000, true, true, 0, false, 8);
        MessageSender hostile = slow.sender(client, new BundleId("hostile"), limits, () -> refused++);

        slow.send(hostile, CHAT, true, nothing(4_000));
        slow.send(hostile, CHAT, false, utf8("plain"));
        slow.send(hostile, CHAT, true, HexFormat.of().parseHex("7801cb48cdc9c90700062c0215"));
        int turns = 0;
        while (slow.handOut() > 0) {
            turns++;
        }

        assertEquals(List.of("", "plain", "hello"), reader.texts());
        assertTrue(turns >= 10, "in turns: " + turns);
    }

    /** Each loop has clients that speak to those of both. */
    @Test
    void shouldKeepTheOrderBetweenLoopsOnThreadsOfTheirOwn() throws Exception {
        int count = 20_000;
        MessageRoutes shared = new MessageRoutes(1L << 30);
        List<RunningLoop> loops = List.of(new RunningLoop(1, shared, count), new RunningLoop(2, shared, count));

        List<Thread> threads = loops.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(60));
        }

        for (RunningLoop each : loops) {
            for (String name : List.of("1:", "2:")) {
                List<String> expected = IntStream.range(0, count).mapToObj(i -> name + i).toList();
                assertEquals(expected, each.reader.texts().stream().filter(text -> text.startsWith(name)).toList());
            }
        }
        assertEquals(0, shared.waitingBytes());
    }

    /** Turns until its reader has got what the clients of two loops say. */
    private final class RunningLoop implements Runnable {
        final Reader reader;
        private final int number;
        private final int count;
        private final LoopTools tools;
        private final LoopMessages messages;
        private final MessageSender sender;

        RunningLoop(int number, MessageRoutes shared, int count) {
            this.number = number;
            this.count = count;
            tools = new LoopTools(number, Thread.currentThread(), new LoopCounters(), () -> {}, 0);
            messages = loop(tools, shared);
            reader = new Reader(messages, MessageForm.PLAIN);
            sender = messages.sender(ConnectionId.random(random, number), new BundleId("sender"),
                    new SenderLimits(1_000_000, 1_000_000, true, true, 0, false, 8), () -> refused++);
        }

        @Override
        public void run() {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
            int said = 0;
            while (reader.taken.size() < 2 * count && System.nanoTime() < end) {
                tools.commands().run();
                if (said < count) {
                    messages.send(sender, CHAT, false, utf8(number + ":" + said++));
                }
                messages.handOut();
            }
        }
    }

    @Test
    void shouldExchangeMessagesWithOtherNodes() {
        List<ClientMessage> sent = new ArrayList<>();
        List<String> read = new ArrayList<>();
        routes.relay(new MessageRelay() {
            @Override
            public boolean send(ClientMessage message, long nowNanos) {
                return sent.add(message);
            }

            @Override
            public void onReaders(MessageLabel label, boolean any) {
                read.add(label.text() + " " + any);
            }
        });
        Reader reader = new Reader(loop, MessageForm.PLAIN);
        Reader other = new Reader(loop, MessageForm.NAMED);
        loop.remove(CHAT, other);
        assertEquals(List.of("#chat true"), read);

        loop.send(sender(1_000, 10), CHAT, false, utf8("to all"));
        loop.accept(new ClientMessage(CHAT, ConnectionId.random(random, 2), new BundleId("far"), utf8("from far")));
        loop.handOut();

        assertEquals(List.of("to all", "from far"), reader.texts());
        assertEquals(1, sent.size());
        assertEquals(client, sent.get(0).sender());
        assertEquals("to all", new String(sent.get(0).bytes(), StandardCharsets.UTF_8));
        loop.remove(CHAT, reader);
        assertEquals(List.of("#chat true", "#chat false"), read);
    }
}
