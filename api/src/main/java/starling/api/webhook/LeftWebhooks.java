package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ChannelId;
import starling.core.json.Json;

/**
 * What a process had no time to send before its end, in a file for the next one: a body on each line, in the order in which they
 * are to be sent. Bodies are whole, with the secrets that logs leave out, so only the node's user may read it. Thread safe.
 */
final class LeftWebhooks {
    private static final Logger LOG = LoggerFactory.getLogger(LeftWebhooks.class);
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;

    LeftWebhooks(Path file) {
        this.file = file;
    }

    /** False: it cannot be written. */
    synchronized boolean add(ObjectNode body) {
        byte[] text = Json.bytes(body);
        byte[] line = new byte[text.length + 1];
        line[0] = '\n'; // before the text: a line that a full disk has cut off must not take the next one with it
        System.arraycopy(text, 0, line, 1, text.length);
        try {
            if (Files.notExists(file)) {
                Files.createFile(file, OWNER_ONLY);
            }
            Files.write(file, line, StandardOpenOption.APPEND);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            LOG.error("WEBHOOKS-LEFT | {} cannot be written, what was not sent is in the error log of its webhook: {}",
                    file,
                    e.toString());
            return false;
        }
    }

    /** Everything, which is forgotten here with that. Nothing if it cannot be: each start would send it again. */
    synchronized List<ObjectNode> take() {
        if (!Files.exists(file)) {
            return List.of();
        }
        List<ObjectNode> bodies = new ArrayList<>();
        // A letter for each byte: half a letter at the end of one line must not keep back the others.
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isEmpty()) {
                    body(line).ifPresentOrElse(bodies::add,
                            () -> LOG.error("WEBHOOKS-LEFT | a line of {} is damaged: it is not sent", file));
                }
            }
            Files.delete(file);
        } catch (IOException e) {
            LOG.error("WEBHOOKS-LEFT | {} cannot be read or removed: nothing in it is sent: {}", file, e.toString());
            return List.of();
        }
        LOG.info("WEBHOOKS-LEFT | {} webhooks of an earlier life are sent now", bodies.size());
        return bodies;
    }

    private static Optional<ObjectNode> body(String line) {
        return StoredBodies.read(line.getBytes(StandardCharsets.ISO_8859_1))
                .filter(read -> ChannelId.isValid(read.path("channel_id").asText()));
    }
}
