package starling.api.schema;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.api.metrics.NodeMetric;
import starling.api.metrics.RelayMetric;
import starling.api.webhook.OutboxGauge;
import starling.api.webhook.WebhookCounter;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LabelCounter;

/** Declares the statistics' counters in the notation of {@code schemas.txt}, so that a new counter needs no entry there. */
@NullMarked
final class CounterSchemas {
    private CounterSchemas() {}

    static String text() {
        StringBuilder types = new StringBuilder();
        StringBuilder groups = new StringBuilder("ConnectionCounters\n");
        for (ConnectionCounter.Group group : ConnectionCounter.Group.values()) {
            String name = Stream.of(group.text().split("_"))
                    .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                    .collect(Collectors.joining("", "", "Counters"));
            groups.append(" ").append(group.text()).append("?: ").append(name).append("\n");
            types.append(type(name, Stream.of(ConnectionCounter.values()).filter(counter -> counter.group() == group)
                    .map(ConnectionCounter::member)));
        }
        return types.append(groups) + type("LabelCounters", Stream.of(LabelCounter.values()).map(LabelCounter::member))
                + type("RelayCounters", Stream.of(RelayMetric.values()).map(RelayMetric::member))
                + type("NodeCounters", Stream.of(Stream.of(NodeMetric.values()).flatMap(each -> each.member().stream()),
                        Stream.of(WebhookCounter.values()).map(WebhookCounter::text),
                        Stream.of(OutboxGauge.values()).map(OutboxGauge::text)).flatMap(names -> names));
    }

    /** Counters are optional, because an older node lacks the newer ones. */
    private static String type(String name, Stream<String> counters) {
        return counters.collect(Collectors.joining("? ", name + "\n ", "?: integer\n"));
    }
}
