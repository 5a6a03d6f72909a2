package starling.api.upload;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.archive.ArchiveNames;

/** Holds a report back until the files that it names are in the bucket: in a cluster other nodes upload some of them, if they still can. */
final class OtherNodes {
    /** Since the last of these files has arrived. */
    static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final Logger LOG = LoggerFactory.getLogger(OtherNodes.class);
    /** Further reports do not wait. */
    private static final int MOST_REPORTS = 10_000;

    /** @param arrived so many of the names, from the first on */
    private record Wait(int arrived, Instant since) {}

    private final Bucket bucket;
    private final InstantSource clock;
    private final Map<String, Wait> waits = new HashMap<>();

    OtherNodes(Bucket bucket, InstantSource clock) {
        this.bucket = bucket;
        this.clock = clock;
    }

    /**
     * When to ask again; empty: the report may go.
     *
     * @param own names that this node has dealt with
     */
    Optional<Duration> delay(String recording, Item report, Set<String> own) throws IOException {
        List<String> names = names(report);
        Wait before = waits.remove(recording);
        int arrived = before == null ? 0 : before.arrived;
        while (arrived < names.size() && (own.contains(names.get(arrived))
                || bucket.find(recording + "/" + names.get(arrived)).isPresent())) {
            arrived++;
        }
        if (arrived >= names.size()) {
            return Optional.empty();
        }
        Wait now = before != null && before.arrived == arrived ? before : new Wait(arrived, clock.instant());
        Duration waited = Duration.between(now.since, clock.instant());
        if (waited.compareTo(PATIENCE) >= 0 || waits.size() >= MOST_REPORTS) {
            LOG.warn("UPLOAD-INCOMPLETE | recording_id={}: the report is uploaded although {} is not in the bucket"
                    + " (expected: archive_upload_bucket on every node, and that node running)", recording,
                    names.get(arrived));
            return Optional.empty();
        }
        waits.put(recording, now);
        return Optional.of(waited.dividedBy(8).plusSeconds(1));
    }

    /** Nobody else could upload meanwhile. */
    void outage() {
        waits.clear();
    }

    /** The files that come last of each connection. */
    private static List<String> names(Item report) throws IOException {
        List<String> names = new ArrayList<>();
        RecordingFiles.read(report.json()).ifPresent(json -> {
            for (JsonNode archive : json.tree().path("archives")) {
                String stay = ArchiveNames.stay(archive);
                if (archive.has("split_last_index")) {
                    names.add("split-archive-end-" + stay + ".json");
                }
                if (archive.has("filename")) {
                    names.add("archive-" + stay + ".json");
                }
            }
        });
        return names;
    }
}
