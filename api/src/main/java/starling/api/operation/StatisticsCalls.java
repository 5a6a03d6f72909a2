package starling.api.operation;

import static starling.api.operation.Operation.now;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import starling.api.stats.ConnectionStatsJson;
import starling.api.stats.ReceivedVideoJson;
import starling.cluster.NodeControl;
import starling.cluster.members.AllMembers;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.member.Notify;
import starling.media.engine.LabelCounter;
import starling.media.engine.LabelStats;
import starling.media.members.ListedConnection;
import starling.media.port.Threads;

/** What connections have sent and received, as the server counts it, and what was said under each label of data channels. */
record StatisticsCalls(Owner owner, AllMembers members, NodeControl node, InstantSource clock) {
    /** Clients make up labels, 32 each. */
    static final int MAX_LABELS = 1000;
    private static final Comparator<LabelStats> BUSIEST_FIRST = Comparator.comparingLong(StatisticsCalls::bytes)
            .reversed();
    private static final String LOCAL = "local";

    List<Operation> all() {
        return List.of(
                reading("Sora_20170529.GetStatsConnection", Ids.OF_CONNECTION,
                        body -> owner.connection(body).thenCompose(connection -> ofConnection(connection, body))),
                reading("Sora_20170529.GetStatsClient", Parameters.of(Ids.CHANNEL, Ids.CLIENT), this::ofClient),
                reading("Sora_20171101.GetStatsAllConnections",
                        Parameters.of(Parameters.Parameter.optional(LOCAL, Parameters.Type.BOOLEAN)), this::ofAll)
                        .perNode(),
                reading("Starling_20261123.GetStatsMessaging",
                        Parameters.of(Parameters.Parameter.optional(Ids.CHANNEL_ID, Parameters.Type.STRING)),
                        body -> now(ofLabels(body))).perNode());
    }

    /** With what it gets now. */
    private CompletionStage<JsonNode> ofConnection(ListedConnection connection, ObjectNode parameters) {
        return node.mediaStats(connection.connection()).handleAsync((stats, failure) -> {
            if (failure != null) {
                Throwable cause = Threads.unwrap(failure);
                throw cause instanceof NoSuchElementException
                        ? Ids.noConnection(parameters)
                        : new CompletionException(cause);
            }
            return ReceivedVideoJson.putInto(ConnectionStatsJson.of(connection, stats, clock.instant()),
                    stats.videos(), node.rtcStats(connection), node::connectionName);
        }, node.clocks().timers().background());
    }

    /** Every connection of one client of a channel, on whichever nodes they are. */
    private CompletionStage<JsonNode> ofClient(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        ClientId client = Ids.client(parameters);
        return owner.check(channel).thenCompose(here -> members.statistics(Optional.of(channel), Optional.of(client)))
                .thenApply(found -> {
                    if (found.isEmpty()) {
                        throw Ids.noClient(client.value(), parameters);
                    }
                    return ConnectionStatsJson.array(found, clock.instant());
                });
    }

    /** Those of the called node, so that who watches a cluster asks each node for its own, or of the whole cluster. */
    private CompletionStage<JsonNode> ofAll(ObjectNode parameters) {
        boolean local = parameters.path(LOCAL).asBoolean(true);
        return (local ? node.connectionStatistics() : members.statistics(Optional.empty(), Optional.empty()))
                .thenApply(all -> ConnectionStatsJson.array(all, clock.instant()));
    }

    /** Of this node. Our own, so it is of our own service. */
    private ArrayNode ofLabels(ObjectNode parameters) {
        Optional<ChannelId> channel = parameters.has(Ids.CHANNEL_ID)
                ? Optional.of(Ids.channel(parameters))
                : Optional.empty();
        String timestamp = Notify.timestamp(clock.instant());
        ArrayNode told = JsonNodeFactory.instance.arrayNode();
        node.labels(channel).stream().sorted(BUSIEST_FIRST).limit(MAX_LABELS)
                .forEach(stats -> put(stats, told.addObject().put("timestamp", timestamp)));
        return told;
    }

    private static long bytes(LabelStats stats) {
        return stats.count(LabelCounter.RECEIVED_MESSAGE_BYTE_SIZE) + stats.count(LabelCounter.SENT_MESSAGE_BYTE_SIZE);
    }

    private static void put(LabelStats stats, ObjectNode json) {
        json.put(Ids.CHANNEL_ID, stats.label().channel().value())
                .put("label", stats.label().text())
                .put("receivers", stats.receivers())
                .put("senders", stats.senders());
        for (LabelCounter counter : LabelCounter.values()) {
            json.put(counter.member(), stats.count(counter));
        }
    }
}
