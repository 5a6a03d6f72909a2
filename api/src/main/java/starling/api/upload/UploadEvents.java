package starling.api.upload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;

/** Tells what has arrived, with the members that backends know from the original's uploader. */
record UploadEvents(Bucket bucket, BiConsumer<ChannelId, ObjectNode> webhook) {
    private static final Logger LOG = LoggerFactory.getLogger(UploadEvents.class);
    private static final List<String> OF_CONNECTION = List.of("channel_id", "session_id", "client_id", "connection_id");
    private static final List<String> OF_REPORT = List.of("channel_id", "session_id", "recording_metadata");

    /** @param checksums of its files: told again after a crash, the same content has the same id */
    void tell(String recording, Item item, List<String> checksums) throws IOException {
        ObjectNode file = RecordingFiles.read(item.json()).map(JsonText::members)
                .orElseGet(JsonNodeFactory.instance::objectNode);
        String channel = JsonText.treeOf(file.path("channel_id")).asText();
        if (!ChannelId.isValid(channel)) {
            LOG.warn("UPLOAD-NOT-TOLD | {} is in the bucket, but no event tells of it (expected: JSON with a"
                    + " channel_id, as the node wrote it)", item.json());
            return;
        }
        long seed = UUID.nameUUIDFromBytes((url(recording, item.json()) + checksums).getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        ObjectNode event = JsonNodeFactory.instance.objectNode().put("type", item.kind().event)
                .put("id", SessionId.random(new SplittableRandom(seed)).value()).put("recording_id", recording);
        (item.kind() == Item.Kind.REPORT ? OF_REPORT : OF_CONNECTION).stream().filter(file::has)
                .forEach(name -> event.set(name, file.get(name)));
        Path first = item.files().get(0);
        event.put("filename", first.getFileName().toString()).put("file_url", url(recording, first));
        if (item.kind().hasMedia()) {
            event.put("metadata_filename", item.name()).put("metadata_file_url", url(recording, item.json()));
        }
        webhook.accept(new ChannelId(channel), event);
    }

    private String url(String recording, Path file) {
        return bucket.url(recording + "/" + file.getFileName());
    }
}
