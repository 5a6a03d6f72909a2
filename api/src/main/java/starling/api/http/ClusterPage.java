package starling.api.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import starling.cluster.ClusterNode;
import starling.cluster.StarlingNode;
import starling.cluster.node.NodeStatus;
import starling.cluster.overview.NodeOverview;

/** What the operator's page of the cluster asks for once a second, at {@value #STATE_PATH}. Any thread may call. */
final class ClusterPage {
    static final String STATE_PATH = "/cluster/state.json";

    private final StarlingNode node;
    private final InstantSource clock;

    ClusterPage(StarlingNode node, InstantSource clock) {
        this.node = node;
        this.clock = clock;
    }

    /** What the page shows: every node known here, with what it tells about itself. */
    CompletionStage<ObjectNode> state() {
        return node.control().overview().thenApply(this::state);
    }

    private ObjectNode state(List<NodeOverview> overviews) {
        Map<String, ObjectNode> nodes = new TreeMap<>();
        node.cluster().listNodes().forEach(listed -> nodes.put(listed.nodeName(), describe(listed)));
        overviews.forEach(seen -> describe(seen, nodes.computeIfAbsent(seen.nodeName(),
                name -> JsonNodeFactory.instance.objectNode().put("node_name", name).put("connected", true))));
        NodeStatus status = node.status();
        ObjectNode state = JsonNodeFactory.instance.objectNode()
                .put("node_name", status.nodeName())
                .put("timestamp", clock.instant().toString())
                .put("open", node.cluster().open());
        status.advice().ifPresent(advice -> state.put("advice", advice));
        ArrayNode all = state.putArray("nodes");
        nodes.values().forEach(all::add);
        return state;
    }

    private static ObjectNode describe(ClusterNode listed) {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put("node_name", listed.nodeName())
                .put("connected", listed.connected())
                .put("state", listed.connected() ? "unknown" : "not_connected");
        listed.details().filter(details -> listed.connected())
                .ifPresent(details -> {
                    json.put("temporary_node", details.membership().temporary())
                            .put("epoch", details.membership().epoch())
                            .put("member_since", details.membership().memberSince().toString())
                            .put("cluster_signaling_url", details.urls().clusterSignalingUrl())
                            .put("cluster_api_url", details.urls().clusterApiUrl());
                    if (!details.membership().region().isEmpty()) {
                        json.put("region", details.membership().region());
                    }
                    ObjectNode different = json.putObject("different_settings");
                    details.differing().forEach(setting -> different.put(setting.key(), setting.there()));
                });
        return json;
    }

    private static void describe(NodeOverview seen, ObjectNode json) {
        NodeOverview.Clients clients = seen.clients();
        json.put("state", seen.state().name().toLowerCase(Locale.ROOT))
                .put("mode", seen.mode().text())
                .put("draining", seen.draining())
                .put("connections", clients.connections())
                .put("max_connections", clients.maxConnections())
                .put("load", (double) clients.connections() / clients.maxConnections())
                .put("channels", clients.channels())
                .put("version", seen.version());
        NodeOverview.Load load = seen.load();
        if (load != null) {
            json.putObject("cpu").put("level", load.level().text()).put("busy_percent", load.percent())
                    .put("busiest_percent", load.busiestPercent()).put("late_ms", load.lateMillis());
        }
        ArrayNode channels = json.putArray("largest_channels");
        clients.largest().forEach(channel -> channels.addObject().put("channel_id", channel.channelId())
                .put("connections", channel.connections()).put("recorded", channel.recorded()));
        json.putObject("ledger")
                .put("role", seen.ledger().role())
                .put("term", seen.ledger().term())
                .put("commit_index", seen.ledger().commitIndex())
                .put("leader", seen.ledger().leader());
        ArrayNode relay = json.putArray("relay");
        seen.relay().forEach(edge -> relay.addObject()
                .put("node_name", edge.nodeName())
                .put("streams_sent", edge.streamsSent())
                .put("streams_received", edge.streamsReceived())
                .put("sent_packets", edge.sentPackets())
                .put("sent_bytes", edge.sentBytes())
                .put("received_packets", edge.receivedPackets())
                .put("received_bytes", edge.receivedBytes())
                .put("lost", edge.lost()));
    }
}
