package starling.media.engine.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageLabel;
import starling.core.sctp.MessageBytes;
import starling.core.settings.SenderLimits;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopCounters;
import starling.media.engine.loop.LoopTools;

/** Fifty members of one channel say a thousand things a second each, which is many times what a loop can hand out. */
class CrowdedMessagesTest {
    private static final int MEMBERS = 50;
    private static final int SECONDS = 3;
    private static final int MAX_WAITING = 1 << 20;
    private static final int SIZE = 100;
    private static final MessageLabel CROWDED = new MessageLabel(new ChannelId("crowded"), "#chat");
    private static final MessageLabel QUIET = new MessageLabel(new ChannelId("quiet"), "#chat");

    private final Random random = new Random(50);
    private final MessageRoutes routes = new MessageRoutes(MAX_WAITING);
    private final LoopCounters counters = new LoopCounters();
    private final LoopTools tools = new LoopTools(0, Thread.currentThread(), counters, () -> {}, 0);
    private final LoopMessages loop = new LoopMessages(tools, routes,
            new UnreadMessages(tools, new SharedBudget(1 << 20), () -> false));
    private final List<Member> crowd = new ArrayList<>();

    /** Says numbers, and hears those of others. */
    private final class Member implements MessageReader {
        final ConnectionId id = ConnectionId.random(random, 1);
        final BundleId bundle = new BundleId(id.value());
        /** The last number of each. */
        final Map<Integer, Integer> last = new HashMap<>();
        final MessageLabel label;
        int heard;
        int refused;
        private final MessageSender sender = loop.sender(id, bundle, SenderLimits.STANDARD, () -> refused++);

        Member(MessageLabel label) {
            this.label = label;
            loop.add(label, this);
        }

        /** @param from another node: it comes from there */
        void say(int who, int number, boolean from) {
            byte[] message = ByteBuffer.allocate(SIZE).putInt(who).putInt(number).array();
            if (from) {
                loop.accept(new ClientMessage(label, id, bundle, message));
            } else {
                loop.send(sender, label, false, message);
            }
        }

        @Override
        public ConnectionId connection() {
            return id;
        }

        @Override
        public BundleId bundle() {
            return bundle;
        }

        @Override
        public MessageForm form() {
            return MessageForm.PLAIN;
        }

        @Override
        public void take(ClientMessage said, MessageBytes message) {
            ByteBuffer read = ByteBuffer.wrap(message.bytes());
            int who = read.getInt();
            int number = read.getInt();
            Integer before = last.put(who, number);
            assertTrue(before == null || before < number, () -> number + " of " + who + " after " + before);
            heard++;
        }
    }

    /** One turn of the loop each millisecond. */
    private void talk(boolean fromOtherNodes, Member quiet) {
        for (int millis = 0; millis < 1_000 * SECONDS; millis++) {
            tools.begin(TimeUnit.MILLISECONDS.toNanos(millis));
            for (int who = 0; who < crowd.size(); who++) {
                crowd.get(who).say(who, millis, fromOtherNodes);
            }
            if (millis % 100 == 0) {
                quiet.say(MEMBERS, millis, fromOtherNodes);
            }
            assertTrue(routes.waitingBytes() <= MAX_WAITING, routes.waitingBytes() + " bytes wait");
            assertTrue(loop.handOut() <= LoopMessages.PORTION + 1, "media waits");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveRoomForWhoSaysLittle(boolean fromOtherNodes) {
        IntStream.range(0, MEMBERS).forEach(who -> crowd.add(new Member(CROWDED)));
        Member reader = new Member(QUIET);

        talk(fromOtherNodes, new Member(QUIET));

        assertEquals(10 * SECONDS, reader.heard);
    }

    @Test
    void shouldServeAllAlikeAndCountWhatIsLost() {
        IntStream.range(0, MEMBERS).forEach(who -> crowd.add(new Member(CROWDED)));

        talk(false, new Member(QUIET));
        while (loop.handOut() > 0) {
            // until nothing waits
        }

        int said = 1_000 * SECONDS * MEMBERS;
        int refused = crowd.stream().mapToInt(member -> member.refused).sum();
        int heard = crowd.stream().mapToInt(member -> member.heard).sum();
        assertEquals(said - refused, heard / (MEMBERS - 1));
        assertEquals(refused, counters.get(LoopCounter.MESSAGES_NOT_FORWARDED));
        int least = crowd.stream().mapToInt(member -> 1_000 * SECONDS - member.refused).min().orElseThrow();
        int most = crowd.stream().mapToInt(member -> 1_000 * SECONDS - member.refused).max().orElseThrow();
        assertTrue(most <= 2 * least, "from " + least + " to " + most + " of each");
        assertEquals(0, routes.waitingBytes());
    }
}
