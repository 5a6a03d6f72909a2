package starling.api.upload;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** An open file, cut into parts that are counted from 1, and their MD5s as S3 knows them. Holds none of its content. */
final class Checksums {
    /** As AWS's own tools cut: what they have copied has the same ETag. */
    static final int PART_BYTES = 8 << 20;
    private static final int MAX_PARTS = 10_000;

    private final FileChannel file;
    private final long sizeBytes;
    private final long partBytes;
    private final List<byte[]> digests = new ArrayList<>();

    /** Reads all of it. */
    Checksums(FileChannel file) throws IOException {
        this.file = file;
        this.sizeBytes = file.size();
        this.partBytes = Math.max(PART_BYTES, sizeBytes / MAX_PARTS + 1);
        for (int part = 1; part <= parts(); part++) {
            MessageDigest md5 = md5();
            read(part).transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), md5));
            digests.add(md5.digest());
        }
    }

    long sizeBytes() {
        return sizeBytes;
    }

    int parts() {
        return (int) Math.max(1, (sizeBytes + partBytes - 1) / partBytes);
    }

    long sizeOfPart(int part) {
        return Math.min(partBytes, sizeBytes - (part - 1) * partBytes);
    }

    InputStream read(int part) {
        return new FileSlice(file, (part - 1) * partBytes, sizeOfPart(part));
    }

    /** For Content-MD5. */
    String ofPart(int part) {
        return Base64.getEncoder().encodeToString(digests.get(part - 1));
    }

    /** The ETag that S3 gives the object. */
    String whole() {
        if (parts() == 1) {
            return HexFormat.of().formatHex(digests.get(0));
        }
        MessageDigest all = md5();
        digests.forEach(all::update);
        return HexFormat.of().formatHex(all.digest()) + "-" + parts();
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has MD5", e);
        }
    }
}
