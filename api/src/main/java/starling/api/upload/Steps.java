package starling.api.upload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does single tasks of a {@link Plan}, for who has the recording's ledger. */
record Steps(Bucket bucket, UploadEvents events, OtherNodes others, Retries retries, Progress progress,
        boolean delete) {
    /** A node that is told once more that a recording is over writes another report, an empty one, if it finds none. */
    static final Duration REPORT_STAYS = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(Steps.class);

    /** False: it is not its time yet. */
    boolean take(String recording, Plan.Task task, Ledger ledger) throws IOException {
        Item item = task.item();
        boolean report = item.kind() == Item.Kind.REPORT;
        if (report && task.step() == Plan.Step.UPLOAD) {
            Optional<Duration> delay = others.delay(recording, item, ledger.lines().keySet());
            if (delay.isPresent()) {
                retries.postpone(item.json(), delay.get());
                return false;
            }
        }
        switch (task.step()) {
            case UPLOAD -> {
                events.tell(recording, item, send(recording, item, ledger));
                progress.arrived(item);
                ledger.note(item.name(), delete ? Ledger.State.RELEASED : Ledger.State.TOLD, item.stamp());
            }
            case VERIFY -> {
                send(recording, item, ledger);
                progress.storageWorks();
                ledger.note(item.name(), Ledger.State.RELEASED, item.stamp());
            }
            case DELETE -> {
                for (Path file : item.files()) {
                    Files.deleteIfExists(file);
                }
            }
            case MISS -> {
                LOG.warn("UPLOAD-GONE | {} is not uploaded: its media file is gone (expected: nobody deletes files"
                        + " that wait)", item.json());
                ledger.note(item.name(), Ledger.State.GONE, "");
            }
        }
        retries.forget(item.json());
        if (report && delete && task.step() == Plan.Step.UPLOAD) {
            retries.postpone(item.json(), REPORT_STAYS);
        }
        return true;
    }

    private List<String> send(String recording, Item item, Ledger ledger) throws IOException {
        List<String> checksums = new ArrayList<>();
        for (Path file : item.files()) {
            checksums.add(new Transfer(bucket, recording, ledger).send(file));
        }
        return checksums;
    }
}
