package starling.core.datachannel;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import starling.core.limit.SharedBudget;
import starling.core.sctp.SctpEnd;
import starling.core.sctp.SimulatedLink;
import starling.core.sctp.SimulatedLink.Conditions;
import starling.core.sctp.SimulatedLink.End;

/** A client, and data channels that go from node to node as JSON. Each node has its own clock and budget. */
final class MovedChannels {
    static final ObjectMapper JSON = new ObjectMapper();
    static final List<ChannelOffer> OFFERS = List.of(ChannelOffer.reliable("signaling"), ChannelOffer.reliable("#chat"),
            new ChannelOffer("#unordered", "", false, -1, -1), new ChannelOffer("#timed", "", true, 300, -1),
            new ChannelOffer("#once", "", true, -1, 0));

    final SimulatedLink link;
    final ClientChannels client;
    /** By channel. */
    final List<List<byte[]>> atClient = new ArrayList<>();
    final List<List<byte[]>> atServer = new ArrayList<>();
    DataChannels server;
    SharedBudget budget;
    long budgetBytes = 64 << 20;
    SctpEnd end;
    int opened;
    int closedAtServer;
    int closedAtClient;
    private final Random random;
    private long clockNanos;
    private boolean frozen;

    MovedChannels(Random random) {
        this.random = random;
        link = new SimulatedLink(Conditions.PERFECT, random);
        OFFERS.forEach(offer -> {
            atClient.add(new ArrayList<>());
            atServer.add(new ArrayList<>());
        });
        server = fresh(OFFERS);
        client = new ClientChannels(5000, 5000, random, new SharedBudget(64 << 20).open("client", () -> {}),
                new Client());
        link.join(new End((b, off, len, now) -> {
            if (!frozen) {
                server.onPacket(b, off, len, now());
            }
        }, now -> server.onDeadline(now()), this::deadline),
                new End(client::onPacket, client::onDeadline, client::nextDeadlineNanos));
        client.connect(link.nowNanos());
        run(1_000);
    }

    private long deadline() {
        return frozen || server.nextDeadlineNanos() == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : server.nextDeadlineNanos() - clockNanos;
    }

    DataChannels fresh(List<ChannelOffer> offers) {
        budget = new SharedBudget(budgetBytes);
        return new DataChannels(offers, 5000, random, budget.open("server", () -> {}), new Server());
    }

    /** On the server's node. */
    long now() {
        return link.nowNanos() + clockNanos;
    }

    void run(long millis) {
        link.run(millis * SimulatedLink.MILLIS);
    }

    /** Nothing is taken or sent for so long in between. */
    DataChannelsState move(long pauseMillis) {
        DataChannelsState state;
        try {
            state = JSON.readValue(JSON.writeValueAsBytes(server.state(now())), DataChannelsState.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        frozen = true;
        run(pauseMillis);
        frozen = false;
        clockNanos = random.nextLong(-1L << 50, 1L << 50);
        server = fresh(OFFERS);
        server.resume(state, now());
        server.onNewWay(now());
        return state;
    }

    private final class Server implements DataChannels.Output {
        @Override
        public void send(byte[] bytes, int offset, int length) {
            link.send(0, bytes, offset, length);
        }

        @Override
        public void opened(int channel) {
            opened++;
        }

        @Override
        public void received(int channel, boolean text, byte[] message) {
            atServer.get(channel).add(message);
        }

        @Override
        public void closed(int channel) {
            closedAtServer++;
        }

        @Override
        public void ended(SctpEnd why) {
            end = why;
        }
    }

    private final class Client implements ClientChannels.Output {
        @Override
        public void send(byte[] b, int off, int len) {
            link.send(1, b, off, len);
        }

        @Override
        public void opened(int id, ChannelOffer offer) {}

        @Override
        public void received(int id, boolean text, byte[] message) {
            atClient.get(id / 2).add(message);
        }

        @Override
        public void closed(int id) {
            closedAtClient++;
        }

        @Override
        public void ended(SctpEnd why) {
            end = end == null ? why : end;
        }
    }
}
