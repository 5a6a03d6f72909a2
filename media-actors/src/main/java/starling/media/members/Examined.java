package starling.media.members;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import starling.core.health.Finding;
import starling.core.id.ConnectionId;

/**
 * A member of a channel, and what is wrong with its media, the worst first; crosses nodes.
 *
 * @param connection created when it came, if its media is not up
 */
public record Examined(ListedConnection connection, List<Finding> findings) {
    /** Of one connection. */
    public static final int MAX_FINDINGS = Finding.MAX_TOLD;

    /** Each once; what is known of the present ones alone is less than what was written of the same. */
    public static List<Examined> together(List<Examined> present, List<Examined> written) {
        Map<ConnectionId, Examined> all = new LinkedHashMap<>();
        Stream.concat(present.stream(), written.stream()).forEach(one -> all.merge(one.connection().connection(), one,
                (known, other) -> known.findings().isEmpty() ? other : known));
        return List.copyOf(all.values());
    }

    public Examined {
        requireNonNull(connection, "connection");
        findings = findings.stream().sorted(Comparator.comparingInt(Finding::rank)).limit(MAX_FINDINGS).toList();
    }
}
