package starling.api.upload;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Brings single files of one recording into the bucket, and sends nothing that is there already. */
final class Transfer {
    private final Bucket bucket;
    private final String recording;
    private final Ledger ledger;

    Transfer(Bucket bucket, String recording, Ledger ledger) {
        this.bucket = bucket;
        this.recording = recording;
        this.ledger = ledger;
    }

    /** Returns its checksum, once the storage has said that it has an object of that size and checksum. */
    String send(Path path) throws IOException {
        String file = path.getFileName().toString();
        Optional<StoredObject> before = bucket.find(name(file)); // first: nothing is read while the storage is gone
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            Checksums sums = new Checksums(channel);
            if (before.filter(object -> object.is(sums)).isEmpty()) {
                if (sums.parts() == 1) {
                    bucket.put(name(file), sums);
                } else {
                    sendParts(file, sums);
                }
                verify(file, sums);
            }
            abandon(file);
            return sums.whole();
        }
    }

    private void verify(String file, Checksums sums) throws StorageException {
        Optional<StoredObject> after = bucket.find(name(file));
        if (after.filter(object -> object.isJustSent(sums)).isEmpty()) {
            throw StorageException.wrong("after " + sums.sizeBytes() + " bytes with ETag " + sums.whole()
                    + " the storage has "
                    + after.map(object -> object.sizeBytes() + " with " + object.tag()).orElse("no such object"));
        }
    }

    private void sendParts(String file, Checksums sums) throws IOException {
        Optional<Ledger.Line> begun = ledger.parts(file).filter(line -> line.stamp().equals(sums.whole()));
        Optional<Map<Integer, String>> arrived = begun.isEmpty()
                ? Optional.empty()
                : arrived(file, begun.get().upload(), sums);
        String upload = arrived.isPresent() ? begun.get().upload() : begin(file, sums);
        List<String> tags = new ArrayList<>();
        for (int part = 1; part <= sums.parts(); part++) {
            String tag = arrived.orElse(Map.of()).get(part);
            tags.add(tag == null ? bucket.putPart(name(file), upload, sums, part) : tag);
        }
        try {
            bucket.complete(name(file), upload, tags);
        } catch (StorageException e) {
            if (e.code.startsWith("InvalidPart")) {
                abandon(file); // with these parts it would fail for ever
            }
            throw e;
        }
        ledger.partsOver(file);
    }

    /** Empty: the storage does not know the upload. */
    private Optional<Map<Integer, String>> arrived(String file, String upload, Checksums sums)
            throws StorageException {
        try {
            return Optional.of(bucket.parts(name(file), upload, sums));
        } catch (StorageException e) {
            if (Bucket.isUnknownUpload(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private String begin(String file, Checksums sums) throws StorageException {
        abandon(file);
        String upload = bucket.begin(name(file), sums);
        ledger.partsBegun(file, sums.whole(), upload);
        return upload;
    }

    /** Parts that never become an object are paid for, and no list of objects shows them. */
    void abandon(String file) throws StorageException {
        Optional<Ledger.Line> begun = ledger.parts(file);
        if (begun.isPresent()) {
            bucket.abort(name(file), begun.get().upload());
            ledger.partsOver(file);
        }
    }

    private String name(String file) {
        return recording + "/" + file;
    }
}
