package starling.partition.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.ClusterUnderTest.Outcome;

/** Everything that was observed in one run of the system test. Times are milliseconds since its start. Thread safe. */
@NullMarked
public final class History {
    public static final long NEVER = Long.MAX_VALUE / 2;
    /** Time for a confirmed command or a reported end to reach the media loops. */
    public static final long GRACE_MILLIS = 2_000;

    /** Long enough for forbidden media to show. */
    static final int WATCH_MILLIS = (int) GRACE_MILLIS + 1_000;
    /** What happens so shortly before a crash may not be stored or sent. */
    static final long UNSTORED_MILLIS = 500;
    /** These are confirmed before all nodes have them. */
    private static final Set<Command.Step> UNREPLICATED = Set.of(Command.Step.FILTER, Command.Step.SET_STATE,
            Command.Step.START_RECORDING, Command.Step.STOP_RECORDING);

    /** An audio packet that arrived. If it is in a recording, the receiver is the sender. */
    public record Packet(Client sender, Client receiver, long sent, long received) {}

    /** A fault of some nodes, or of their links to the peers. */
    public record Outage(Scenario.Fault fault, Set<Integer> nodes, Set<Integer> peers, long from) {}

    /** The cluster removed a member. */
    public record Removal(int node, long at) {}

    /** The connections that a node listed as its own. All nodes are asked at the same times. */
    public record Listing(int node, long asked, Set<String> connectionIds) {}

    /** A request to the backend, at the time in its body. */
    public record Webhook(long at, JsonNode body) {
        public String text(String field) {
            return (body.has(field) ? body : body.path("data")).path(field).asText();
        }

        @Override
        public String toString() {
            return (text("type") + " " + text("reason")).strip() + " from " + text("node_name") + " at " + at + " ms";
        }
    }

    /** A media file on a node's disk. */
    public record Archive(Client sender, String recordingId, String filename) {}

    private record Note(long at, String channel, String text) {}

    /** A client's index is the sender number in its packets. */
    public final List<Client> clients = new CopyOnWriteArrayList<>();
    public final List<Command> commands = new CopyOnWriteArrayList<>();
    public final List<Outage> outages = new CopyOnWriteArrayList<>();
    public final List<Removal> removals = new CopyOnWriteArrayList<>();
    public final List<Listing> listings = new CopyOnWriteArrayList<>();
    public final List<Archive> archives = new CopyOnWriteArrayList<>();
    public final Collection<Packet> packets = new ConcurrentLinkedQueue<>();
    /** By event id, since the outbox may send an event twice. */
    public final Map<String, Webhook> webhooks = new ConcurrentHashMap<>();
    /** Whether the nodes have {@code cluster_standby}. */
    public volatile boolean hasStandbys = true;
    public volatile long repaired = NEVER;
    /** When all nodes were ready again after the repair. */
    public volatile long rejoined = NEVER;

    private final Collection<Note> notes = new ConcurrentLinkedQueue<>();
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final Instant start;

    /** In real time. */
    public History() {
        this(System::nanoTime, Instant.now());
    }

    public History(LongSupplier nanoClock, Instant start) {
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.start = start;
    }

    public long now() {
        return at(nanoClock.getAsLong());
    }

    public long at(long nanoTime) {
        return (nanoTime - startNanos) / 1_000_000;
    }

    public long at(Instant instant) {
        return Duration.between(start, instant).toMillis();
    }

    /** Adds a line for the reader. An empty channel means the whole cluster. */
    public void note(long at, String channel, String text) {
        notes.add(new Note(at, channel, text));
    }

    /** The lines about the cluster and some channels, with the UTC time that the nodes' logs use. */
    public List<String> lines(Predicate<String> channels) {
        return notes.stream().filter(note -> note.channel.isEmpty() || channels.test(note.channel))
                .sorted(Comparator.comparingLong(Note::at))
                .map(note -> String.format(Locale.ROOT, "%7d %tT.%<tL %s %s", note.at,
                        start.plusMillis(note.at).atOffset(ZoneOffset.UTC), note.channel, note.text))
                .toList();
    }

    public Stream<Client> clients(String channel) {
        return clients.stream().filter(client -> client.channel.equals(channel));
    }

    /** Whether it is connected, and its node has not been killed under it, which a client notices only later. */
    public boolean isServed(Client client, long at) {
        long since = client.places.stream().mapToLong(Client.Place::at).filter(time -> time <= at).max().orElse(at);
        return client.isConnectedAt(at) && !wasKilled(client.nodeAt(at), since, at);
    }

    /** Whether a command has ended it, or may have. One that finds nobody still reaches a downed node when that returns. */
    public boolean mayBeEnded(Client client) {
        return commands.stream().anyMatch(command -> command.ends(client) && (command.outcome() != Outcome.REFUSED
                || LongStream.of(command.sent(), command.answered() + GRACE_MILLIS)
                        .anyMatch(at -> runsApart(client.nodeAt(command.sent()), at))));
    }

    Stream<Webhook> webhooks(String type) {
        return webhooks.values().stream().filter(webhook -> webhook.text("type").equals(type))
                .sorted(Comparator.comparingLong(Webhook::at));
    }

    public List<Webhook> webhooks(String type, String field, String value) {
        return webhooks(type).filter(webhook -> webhook.text(field).equals(value)).toList();
    }

    /** The packets from and to a client that were sent after a time. */
    Stream<Packet> mediaAfter(Client client, long at) {
        return packets.stream()
                .filter(packet -> packet.sent > at && (packet.sender == client || packet.receiver == client));
    }

    /** The commands that took effect, or may have. */
    Stream<Command> effective(String channel) {
        return commands.stream()
                .filter(command -> command.channel().equals(channel) && command.outcome() != Outcome.REFUSED);
    }

    /** Whether the channel's only node has confirmed it, and failed before other nodes had it. */
    boolean mayBeLost(Command command) {
        return outages.stream().anyMatch(outage -> outage.fault.stops() && isOnlyOn(command.channel(), outage)
                && (outage.from > firstFault()
                        ? command.sent() >= firstFault() && command.sent() <= outage.from // it has no standbys yet
                        : UNREPLICATED.contains(command.step()) && command.answered() >= outage.from - UNSTORED_MILLIS
                                && (command.sent() <= outage.from
                                        || (outage.nodes.contains(command.via()) && command.sent() < rejoined))));
    }

    /** Whether the channel's only node has failed or been cut off before it could send a checkpoint with the command's effect. */
    boolean mayBeMissedByStandbys(Command command) {
        return outages.stream().anyMatch(outage -> isOnlyOn(command.channel(), outage) && command.sent() <= outage.from
                && command.answered() >= outage.from - UNSTORED_MILLIS);
    }

    /** Whether the outage leaves no participant of the channel on a working node. */
    private boolean isOnlyOn(String channel, Outage last) {
        return clients(channel).filter(client -> client.isConnectedAt(last.from)).allMatch(client -> outages.stream()
                .anyMatch(outage -> outage.from <= last.from && outage.nodes.contains(client.nodeAt(last.from))));
    }

    /** A cut of TCP can break a connection without causing a removal, after which nodes would attach again. */
    boolean mayHaveLostMessages() {
        return outages.stream().anyMatch(outage -> outage.fault == Scenario.Fault.LOSE_MESSAGES
                || (!outage.peers.isEmpty() && outage.fault != Scenario.Fault.CUT_UDP && removals.isEmpty()));
    }

    long firstFault() {
        return outages.isEmpty() ? NEVER : outages.get(0).from;
    }

    boolean wasKilled(int node, long from, long to) {
        return outages.stream().anyMatch(outage -> outage.fault.kills() && outage.nodes.contains(node)
                && outage.from >= from && outage.from <= to);
    }

    /** Whether no fault has hit the node. */
    public boolean isSpared(int node) {
        return outages.stream().noneMatch(outage -> outage.nodes.contains(node));
    }

    public boolean wasRemoved(int node, long by) {
        return removals.stream().anyMatch(removal -> removal.node == node && removal.at <= by);
    }

    /** A removed node cannot know what the cluster decides until it has rejoined and caught up. */
    boolean cannotKnow(int node, long decided, long at) {
        return decided < rejoined && wasRemoved(node, decided) && at < rejoined + GRACE_MILLIS;
    }

    /** Whether the node is removed at that time, but has kept running. */
    boolean runsApart(int node, long at) {
        return cannotKnow(node, at, at) && !wasKilled(node, 0, at);
    }

    /** Whether a packet passed only nodes that cannot know, or the node of a client that has missed its takeover. */
    boolean cannotKnow(Packet packet, long decided) {
        List<Client> unaware = Stream.of(packet.sender, packet.receiver)
                .filter(client -> cannotKnow(client.nodeAt(packet.sent), decided, packet.sent)).toList();
        return unaware.size() == 2 || unaware.stream().anyMatch(this::missedTakeover);
    }

    /** Whether its standby has taken it over and ended it, before the client had followed. */
    private boolean missedTakeover(Client client) {
        return client.nodeAt(NEVER) != client.standbyAtFault
                && webhooks("connection.destroyed", "connection_id", client.connectionId).stream()
                        .anyMatch(end -> Testbed.numberOf(end.text("node_name")) == client.standbyAtFault);
    }
}
