package starling.api.operation;

import static starling.api.operation.Operation.changing;
import static starling.api.operation.Operation.now;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.cluster.ClusterNode;
import starling.cluster.ClusterOperations;
import starling.cluster.NodeControl;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.FailureTolerance;
import starling.cluster.node.NodeMode;

/**
 * The nodes of the cluster, and what this one takes on. There is no licence; tools ask for one to compute a node's load and to see whether it
 * is up: they get the configured limit of connections and the configured last month, else one that never comes.
 */
record ClusterCalls(ClusterOperations cluster, NodeControl node) {
    private static final String NODE_NAME_LIST = "node_name_list";
    private static final String CONTACT_NODE_NAME = "contact_node_name";
    private static final String NODE_NAME = "node_name";
    private static final String FORCE = "force";
    private static final String MODE = "mode";
    private static final String SERIAL_CODE = "STARLING";
    private static final String TYPE = "Open Source";
    /** sora_exporter converts it to nanoseconds since 1970, which overflow in 2262. */
    private static final String NEVER = "2199-12";
    private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter
            .ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    List<Operation> all() {
        return List.of(
                changing("Sora_20221221.InitCluster",
                        Parameters.of(new Parameters.Parameter(NODE_NAME_LIST, Parameters.Type.STRINGS)), this::init)
                        .perNode().slow(),
                changing("Sora_20211215.RegisterClusterNode", Parameters.of(Ids.parameter(CONTACT_NODE_NAME)),
                        this::register).perNode().slow(),
                changing("Sora_20211215.PurgeClusterNode",
                        Parameters.of(Ids.parameter(NODE_NAME),
                                Parameters.Parameter.optional(FORCE, Parameters.Type.BOOLEAN)),
                        this::purge).slow(),
                reading("Sora_20211215.ListClusterNodes", Parameters.NONE, body -> now(list())),
                changing("Sora_20211215.ChangeMode",
                        Parameters.of(Parameters.Parameter.oneOf(MODE,
                                Arrays.stream(NodeMode.values()).map(NodeMode::text).toList()), DrainCalls.MOVE),
                        this::changeMode).perNode(),
                reading("Sora_20211215.GetMode", Parameters.NONE, body -> now(json().put(MODE, cluster.mode().text())))
                        .perNode(),
                reading("Sora_20171218.GetLicense", Parameters.NONE, body -> now(license())).perNode());
    }

    /** Each that changes the cluster answers with what it was called with. */
    private CompletionStage<JsonNode> init(ObjectNode parameters) {
        JsonNode list = parameters.get(NODE_NAME_LIST);
        List<String> names = new ArrayList<>();
        list.forEach(name -> names.add(name.textValue()));
        return cluster.initCluster(names).thenApply(formed -> json().set(NODE_NAME_LIST, list));
    }

    private CompletionStage<JsonNode> register(ObjectNode parameters) {
        String contact = parameters.get(CONTACT_NODE_NAME).textValue();
        return cluster.registerNode(contact).thenApply(joined -> json().put(CONTACT_NODE_NAME, contact));
    }

    private CompletionStage<JsonNode> purge(ObjectNode parameters) {
        String name = parameters.get(NODE_NAME).textValue();
        return cluster.purgeNode(name, parameters.path(FORCE).asBoolean(false)).thenApply(remaining -> {
            ObjectNode answer = json().put(NODE_NAME, name);
            FailureTolerance.warning(remaining).ifPresent(warning -> answer.put("warning", warning));
            return answer;
        });
    }

    private CompletionStage<JsonNode> changeMode(ObjectNode parameters) {
        String wanted = parameters.get(MODE).textValue();
        NodeMode mode = Arrays.stream(NodeMode.values()).filter(m -> m.text().equals(wanted)).findFirst().orElseThrow();
        if (parameters.path(DrainCalls.MOVE.name()).booleanValue()) {
            if (mode != NodeMode.BLOCK_NEW_CONNECTION) {
                throw new ClusterException(ClusterError.MOVE_REFUSED, MODE + ": " + mode.text()
                        + " (expected: block_new_connection, as newcomers would take the places of those that move; or leave out move)");
            }
            node.drain().move(Optional.empty());
        }
        cluster.changeMode(mode);
        return now(json().put(MODE, mode.text()));
    }

    private ObjectNode license() {
        return json().put("expired_at", node.expiredAt().map(YearMonth::toString).orElse(NEVER))
                .put("max_connections", node.maxConnections())
                .put("product_name", "Starling")
                .put("serial_code", SERIAL_CODE)
                .put("type", TYPE);
    }

    private ArrayNode list() {
        ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
        String leader = cluster.ledger().leader().orElse("");
        cluster.listNodes().forEach(each -> nodes.add(describe(each, each.nodeName().equals(leader))));
        return nodes;
    }

    private static ObjectNode describe(ClusterNode node, boolean leads) {
        ObjectNode json = json().put(NODE_NAME, node.nodeName()).put("connected",
                node.connected());
        node.details().filter(details -> node.connected())
                .ifPresent(details -> {
                    json.put("epoch", details.membership().epoch())
                            .put(MODE, details.mode().text())
                            .put("temporary_node", details.membership().temporary())
                            .put("cluster_signaling_url", details.urls().clusterSignalingUrl())
                            .put("cluster_api_url", details.urls().clusterApiUrl())
                            .put("member_since", MICROSECONDS.format(details.membership().memberSince()))
                            .put("sora_version", details.version())
                            .put("license_max_connections", details.places().maxConnections())
                            .put("license_serial_code", SERIAL_CODE)
                            .put("license_type", TYPE)
                            .put("connections", details.places().connections())
                            .put("ledger_leader", leads);
                    if (!details.membership().region().isEmpty()) {
                        json.put("region", details.membership().region());
                    }
                    if (!details.differing().isEmpty()) {
                        ObjectNode different = json.putObject("different_settings");
                        details.differing().forEach(setting -> different.put(setting.key(), setting.there()));
                    }
                });
        return json;
    }

    private static ObjectNode json() {
        return JsonNodeFactory.instance.objectNode();
    }
}
