package starling.partition.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import starling.partition.system.Client;
import starling.partition.system.History;

/** What the application saw of one run: notifications, webhooks and API answers, in their order but without times. Two builds are compared by it. */
final class Outputs {

    private static final Pattern VARIABLE = Pattern
            .compile("[0-9A-Z]{26}|20\\d\\d-[-\\d]+T[:.\\d]+Z|(?<=_time\":)\\d+");

    private final History history;
    private final Map<String, List<String>> byReceiver = new TreeMap<>();

    Outputs(History history) {
        this.history = history;
    }

    void notified(Client client, JsonNode event) {
        if (!event.path("event_type").asText().matches("|network.status")) {
            add(client.channel + " " + client.name + " " + client.kind, event.path("event_type").asText() + " "
                    + event.path("client_id").asText() + " " + event.path("channel_connections").asText());
        }
    }

    private void add(String receiver, String text) {
        byReceiver.computeIfAbsent(receiver, any -> new ArrayList<>()).add(VARIABLE.matcher(text).replaceAll("_"));
    }

    /** Call it once, after the run. */
    List<String> lines() {
        history.commands.forEach(command -> add(command.channel() + " API", command.step() + " " + command.answer()));
        history.webhooks.values().stream()
                .sorted(Comparator.comparingLong(History.Webhook::at).thenComparing(webhook -> webhook.text("type")))
                .forEach(webhook -> add(
                        webhook.text("channel_id") + " webhook " + webhook.text("node_name") + " "
                                + webhook.text("client_id"),
                        webhook.text("type") + " " + webhook.text("reason")));
        return byReceiver.entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(text -> each.getKey() + ": " + text)).toList();
    }
}
