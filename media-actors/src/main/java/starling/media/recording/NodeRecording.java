package starling.media.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.member.Notify;
import starling.core.member.RecordingOrder;
import starling.media.channel.NodeLife;
import starling.media.channel.OtherParts;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.RecordingPart;

/**
 * This node's part of one recording: whose files are done. It is noted line by line, so that a later process can write the report if this
 * one dies. After {@link #open} used by the thread that finishes files.
 */
final class NodeRecording {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRecording.class);
    private static final int PAGE = 100;
    private static final String NOTES = "recording.jsonl";

    final Recording recording;
    final RecordingPlace place;
    private final List<JsonNode> archives = new ArrayList<>();
    private final List<JsonNode> failed = new ArrayList<>();
    /** Whom other nodes record that have not told of it. */
    private final List<JsonNode> elsewhere = new ArrayList<>();
    /** Of both lists, so many were handed over. */
    private int toldArchives;
    private int toldFailed;
    /** Whether connections have left a node during this recording, as far as is known here. */
    private boolean moved;
    private boolean shared;
    /** Whether it had only just begun here at the crash, so that the other nodes may not have heard of it. */
    private boolean fresh;
    private boolean claimed;
    private boolean reported;
    /** Whether this process has written the report. */
    private boolean reportedHere;
    /** The epochs of the participants here that a standby may continue, and with them the recording. */
    private final Map<ConnectionId, Integer> continuable = new HashMap<>();

    NodeRecording(Recording recording, RecordingPlace place) {
        this.recording = recording;
        this.place = place;
    }

    Instant begin() {
        return recording.order().created();
    }

    /** Notes that there is such a recording. */
    void open() {
        note(JsonNodeFactory.instance.objectNode().put("channel_id", recording.channel().value()).put("order",
                recording.order().text()).put("fresh", true));
    }

    /** The other nodes have had time to hear of it. */
    void announced() {
        note(JsonNodeFactory.instance.objectNode().put("fresh", false));
    }

    /** What an earlier process has noted; empty: this is no recording's place. */
    static Optional<NodeRecording> read(RecordingPlace place) throws IOException {
        List<JsonNode> lines = lines(place.work().resolve(NOTES));
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        String channel = lines.get(0).path("channel_id").asText();
        Optional<RecordingOrder> order = RecordingOrder.parse(lines.get(0).path("order").asText())
                .filter(each -> ChannelId.isValid(channel));
        return order.map(known -> {
            NodeRecording read = new NodeRecording(new Recording(new ChannelId(channel), known), place);
            lines.forEach(read::adopt);
            return read;
        });
    }

    private static List<JsonNode> lines(Path notes) throws IOException {
        try {
            return Files.readAllLines(notes).stream().flatMap(line -> JsonText.parse(line).stream())
                    .map(JsonText::tree).toList();
        } catch (NoSuchFileException | CharacterCodingException e) {
            return List.of();
        }
    }

    private void adopt(JsonNode line) {
        if (line.has("archive")) {
            archives.add(line.get("archive"));
        } else if (line.has("failed")) {
            failed.add(line.get("failed"));
        } else if (line.has("elsewhere")) {
            elsewhere.add(line.get("elsewhere"));
        } else if (ConnectionId.isValid(line.path("continuable").asText())) {
            continuable.compute(new ConnectionId(line.get("continuable").asText()),
                    (id, before) -> line.has("epoch") ? line.get("epoch").asInt() : null);
        }
        shared = line.path("other_nodes").asBoolean(line.path("shared").asBoolean(shared));
        if (!line.path("shared").asBoolean(true)) {
            continuable.clear();
        }
        fresh = line.path("fresh").asBoolean(fresh);
        reported |= line.has("reported");
    }

    private void change(ObjectNode line) {
        adopt(line);
        note(line);
    }

    private synchronized void note(ObjectNode line) {
        try {
            Files.createDirectories(place.work());
            Files.writeString(place.work().resolve(NOTES), JsonText.of(line) + "\n", StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.error("RECORDING-NOTES | {} cannot be written: if the node dies its report will not be whole: {}",
                    place.work(), e.toString());
        }
    }

    /** Nothing more comes of a connection. */
    void ended(ObjectNode entry, boolean isFailed) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.set(isFailed ? "failed" : "archive", isFailed ? ArchiveMetadata.failed(entry) : entry);
        change(line);
    }

    /** Another node records somebody. */
    void elsewhere(RecordedElsewhere who) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.set("elsewhere",
                ArchiveMetadata.ids(recording, who.member(), who.moves()).put("node_name", who.node().node())
                        .put("node_life", who.node().incarnation()));
        change(line);
    }

    /** Another node has handed this over; nodes pass on what they have heard, so some of it may be known. */
    void heard(RecordingPart part) {
        moved = true;
        Set<Stay> known = Stream.concat(archives.stream(), failed.stream()).map(Stay::of)
                .collect(Collectors.toCollection(HashSet::new));
        adoptUnknown("archive", part.archives(), known);
        adoptUnknown("failed", part.failed(), known);
    }

    private void adoptUnknown(String list, List<String> entries, Set<Stay> known) {
        entries.stream().flatMap(entry -> JsonText.parse(entry).stream()).map(JsonText::tree)
                .filter(entry -> entry.isObject() && known.add(Stay.of(entry)))
                .forEach(entry -> change(JsonNodeFactory.instance.objectNode().set(list, entry)));
    }

    /** A connection has left for another node: what the others were not told yet. */
    List<RecordingPart> afterMove() {
        moved = true;
        List<RecordingPart> news = pages(archives.subList(toldArchives, archives.size()),
                failed.subList(toldFailed, failed.size()));
        toldArchives = archives.size();
        toldFailed = failed.size();
        return news;
    }

    /** This node has no part any more: everything, for nodes that have got one since; nothing where nobody has moved. */
    List<RecordingPart> legacy() {
        return moved ? pages(archives, failed) : List.of();
    }

    private static List<RecordingPart> pages(List<JsonNode> whole, List<JsonNode> notWhole) {
        return IntStream.iterate(0, from -> from < whole.size() + notWhole.size(), from -> from + PAGE)
                .mapToObj(from -> page(whole, notWhole, from)).toList();
    }

    /** This part goes on where the other one ended. */
    void resume(NodeRecording before) {
        archives.addAll(0, before.archives);
        failed.addAll(0, before.failed);
        moved |= before.moved;
    }

    /** What other nodes have to say. Where one is silent, whom it has recorded has failed, unless it is back and tells of the files. */
    void add(OtherParts others) {
        others.parts().forEach(this::add);
        // The others may have ended the recording while this node was cut off. Their report suffices if it names every file.
        Set<Stay> named = others.parts().stream().filter(RecordingPart::reported)
                .flatMap(part -> Stream.concat(part.archives().stream(), part.failed().stream()))
                .map(entry -> Stay.of(JsonText.parse(entry).orElseThrow().tree())).collect(Collectors.toSet());
        reported |= others.parts().stream().anyMatch(RecordingPart::reported)
                && Stream.concat(archives.stream(), failed.stream()).map(Stay::of).allMatch(named::contains);
        elsewhere.removeIf(each -> others.nodes()
                .contains(new NodeLife(each.path("node_name").asText(), each.path("node_life").asLong())));
    }

    private void add(RecordingPart part) {
        part.archives().forEach(entry -> archives.add(JsonText.parse(entry).orElseThrow().tree()));
        part.failed().forEach(entry -> failed.add(JsonText.parse(entry).orElseThrow().tree()));
    }

    /** For another node's report: so many entries as fit into a message. */
    RecordingPart page(int from) {
        RecordingPart page = page(archives, reportedHere ? failedOrSilent().toList() : failed, from);
        return new RecordingPart(page.archives(), page.failed(), page.last(), reportedHere);
    }

    private static RecordingPart page(List<JsonNode> archives, List<JsonNode> failed, int from) {
        int to = Math.min(archives.size() + failed.size(), from + PAGE);
        return new RecordingPart(texts(archives, from, to), texts(failed, from - archives.size(), to - archives.size()),
                to == archives.size() + failed.size());
    }

    private static List<String> texts(List<JsonNode> entries, int from, int to) {
        int end = Math.max(0, Math.min(to, entries.size()));
        return entries.subList(Math.min(Math.max(0, from), end), end).stream()
                .map(entry -> JsonText.of(entry).toString())
                .toList();
    }

    /** Whether another node writes the report if this one dies. */
    void shared(boolean isShared) {
        if (isShared != shared) {
            shared = isShared;
            noteSharing(JsonNodeFactory.instance.objectNode());
        }
    }

    void mayContinue(ConnectionId id, int epoch) {
        continuable.put(id, epoch);
        noteSharing(JsonNodeFactory.instance.objectNode().put("continuable", id.value()).put("epoch", epoch));
    }

    void left(ConnectionId id) {
        if (continuable.remove(id) != null) {
            noteSharing(JsonNodeFactory.instance.objectNode().put("continuable", id.value()));
        }
    }

    /** Older versions read only {@code shared}, which includes standbys. */
    private synchronized void noteSharing(ObjectNode line) {
        if (!claimed) {
            note(line.put("other_nodes", shared).put("shared", shared || !continuable.isEmpty()));
        }
    }

    /** Any thread. Notes for a later process that no other node writes the report, whatever changes are still queued. */
    synchronized void claimReport() {
        claimed = true;
        note(JsonNodeFactory.instance.objectNode().put("shared", false));
    }

    Map<ConnectionId, Integer> continuable() {
        return Map.copyOf(continuable);
    }

    /** Whether the report is for this node to write, if it died before anybody said so. */
    boolean owesReport() {
        return !shared && lacksReport();
    }

    /** Whether a dead process has counted on other nodes for the report, although they may never have heard of the recording. */
    boolean mayBeLost() {
        return shared && fresh && lacksReport();
    }

    private boolean lacksReport() {
        return !reported && !Files.exists(reportFile());
    }

    /**
     * All is over here. Said again, it changes nothing.
     *
     * @param news who hears of the report; null: another node writes it
     */
    void close(Instant end, @Nullable RecordingNews news) {
        if (news != null && !reported && !report(end, news)) {
            return; // a later process may be able to
        }
        change(JsonNodeFactory.instance.objectNode().put("reported", true));
        try {
            if (WorkDirectory.list(place.work()).size() == 1) {
                Files.delete(place.work().resolve(NOTES));
                Files.delete(place.work());
            }
        } catch (IOException e) {
            LOG.warn("RECORDING-NOTES | {} cannot be removed: {}", place.work(), e.toString());
        }
    }

    /** The node stops. Of a recording that goes on elsewhere, or may, it tells when it is back. */
    void endWithNode(Instant end, RecordingNews news) {
        if (owesReport()) {
            close(end, news);
        }
    }

    private boolean report(Instant end, RecordingNews news) {
        ObjectNode report = report(end);
        boolean written = true;
        try {
            place.publish(reportName(), report);
        } catch (IOException e) {
            written = false;
            LOG.error("RECORDING-REPORT | {} cannot be written: {}", reportFile(), e.toString());
        }
        news.tell(recording.channel(), "recording.report", report.put("file_written", written), null);
        reportedHere = written;
        return written;
    }

    private ObjectNode report(Instant end) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("channel_id", recording.channel().value());
        recording.order().putInto(json);
        json.put("stop_timestamp", Notify.timestamp(end));
        ArchiveMetadata.file(json, reportFile());
        // Several nodes may tell of the same files, and one that died may have come back and told of its own.
        Set<Stay> named = new HashSet<>();
        archives.stream().filter(each -> named.add(Stay.of(each))).forEach(json.putArray("archives")::add);
        failedOrSilent()
                .filter(each -> named.add(Stay.of(each)))
                .forEach(json.putArray("failed_archives")::add);
        return json;
    }

    private Stream<JsonNode> failedOrSilent() {
        return Stream.concat(failed.stream(), elsewhere.stream().map(ArchiveMetadata::failed));
    }

    /** When the last of its files ended. */
    Instant lastStop() {
        return archives.stream().map(each -> ArchiveMetadata.moment(each, "stop", begin()))
                .max(Instant::compareTo).orElse(begin());
    }

    private String reportName() {
        return "report-" + recording.order().id().value();
    }

    private Path reportFile() {
        return place.metadata(reportName());
    }
}
