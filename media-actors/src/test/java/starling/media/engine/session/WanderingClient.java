package starling.media.engine.session;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.ClientChannels;
import starling.core.datachannel.DataChannels;
import starling.core.datachannel.DataChannelsState;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.limit.SharedBudget;
import starling.core.media.RemoteTransport;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.MessagingTerms;
import starling.core.rights.Sending;
import starling.core.sctp.SctpEnd;
import starling.core.settings.SenderLimits;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.MediaEvents;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.way.ConnectionCounters;
import starling.media.engine.way.Outbound;
import starling.media.engine.way.SessionTools;

/** A client with the label {@code #chat} whose data channels go from loop to loop. ICE and DTLS are taken out. */
public final class WanderingClient implements ClientChannels.Output, SessionTools.Session {
    private static final ChannelOffer CHAT = ChannelOffer.reliable("#chat");
    private static final List<ChannelOffer> OFFERS = List.of(ChannelOffer.reliable("signaling"), CHAT);
    private static final SenderLimits LIMITS = new SenderLimits(10_000_000, 1_000_000, true, true, 0, false, 8);

    /** What came under the label, and by signaling. */
    public final List<String> heard = new ArrayList<>();
    public final List<String> signaled = new ArrayList<>();
    /** Names of what the owners of all its sessions were told. */
    public final List<String> events = new ArrayList<>();
    public final ConnectionId id;
    private final boolean listsReceivers;
    private final ClientChannels channels;
    private final ArrayDeque<byte[]> up = new ArrayDeque<>();
    private final ArrayDeque<byte[]> down = new ArrayDeque<>();
    private final LoopTools clock;
    private SessionDataChannels here;
    private SessionDataChannels next;
    private DataChannelsState state;

    public WanderingClient(SessionTable table, ConnectionId id) {
        this(table, id, false);
    }

    public WanderingClient(SessionTable table, ConnectionId id, boolean listsReceivers) {
        this.id = id;
        this.listsReceivers = listsReceivers;
        this.clock = table.tools();
        this.channels = new ClientChannels(5000, 5000, new Random(1), new SharedBudget(1 << 26).open(id, () -> {}),
                this);
        this.here = open(table);
        here.connect(now());
    }

    private long now() {
        return clock.nowNanos();
    }

    private SessionDataChannels open(SessionTable table) {
        MediaEvents owner = (MediaEvents) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{MediaEvents.class}, (proxy, method, arguments) -> events.add(method.getName()));
        ConnectionCounters counters = new ConnectionCounters();
        SessionDataChannels opened = new SessionDataChannels(
                new SessionTools(id, new ChannelId("room"), LIMITS, table.tools(), owner, counters,
                        new Outbound(table.tools(), counters), this),
                (b, off, len) -> down.add(Arrays.copyOfRange(b, off, off + len)), new SessionDeadline(Long.MAX_VALUE),
                table.host().messages(), OFFERS,
                new RemoteTransport("u", "p", "sha-256", "00", 5000, DataChannels.MAX_MESSAGE_BYTES));
        opened.exchange(
                new MessagingTerms(new BundleId(id.value()),
                        List.of(new MessagingChannel(CHAT, true, true, false, false, listsReceivers))),
                table.messages(), table.host().messageRoutes().labels());
        return opened;
    }

    /** Packets arrive, and everybody does what is due. */
    public void onTime() {
        while (!up.isEmpty() || !down.isEmpty()) {
            for (byte[] packet = up.poll(); packet != null; packet = up.poll()) {
                here.onPacket(packet, 0, packet.length);
            }
            for (byte[] packet = down.poll(); packet != null; packet = down.poll()) {
                channels.onPacket(packet, 0, packet.length, now());
            }
        }
        here.onTimer(now());
        if (now() >= channels.nextDeadlineNanos()) {
            channels.onDeadline(now());
        }
    }

    public void say(String text) {
        assertTrue(channels.send(3, true, text.getBytes(StandardCharsets.UTF_8), now()));
    }

    /** Its node says something to it. */
    public void signal(String text) {
        assertTrue(here.send(0, true, text.getBytes(StandardCharsets.UTF_8), now()));
    }

    public void beginMove(SessionTable to) {
        here.prepareToLeave(now());
        next = open(to);
        next.expect(now());
    }

    public boolean isListening() {
        return next.isListening(now());
    }

    public void freeze() {
        assertTrue(here.canMove());
        state = here.freeze(now());
    }

    public void arrive() {
        next.resume(state, now());
        here.close();
        here = next;
    }

    public void stay() {
        next.close();
        here.thaw(now());
    }

    public void close() {
        here.close();
    }

    public long counted(ConnectionCounter counter) {
        Map<ConnectionCounter, Long> all = new EnumMap<>(ConnectionCounter.class);
        here.tally().forEach(all::put);
        return all.get(counter);
    }

    @Override
    public void send(byte[] b, int off, int len) {
        up.add(Arrays.copyOfRange(b, off, off + len));
    }

    @Override
    public void opened(int stream, ChannelOffer offer) {}

    @Override
    public void received(int stream, boolean text, byte[] message) {
        (stream == 1 ? signaled : heard).add(new String(message, StandardCharsets.UTF_8));
    }

    @Override
    public void closed(int stream) {}

    @Override
    public void ended(SctpEnd why) {
        events.add("client: " + why);
    }

    @Override
    public void reschedule() {}

    @Override
    public boolean answers() {
        return true;
    }

    @Override
    public long roundTripNanos() {
        return -1;
    }

    @Override
    public boolean isClosed() {
        return false;
    }

    @Override
    public Sending sending() {
        return Sending.ALL;
    }
}
