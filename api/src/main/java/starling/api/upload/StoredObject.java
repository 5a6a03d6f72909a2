package starling.api.upload;

/**
 * What the storage says of an object.
 *
 * @param tag its ETag, without quotation marks
 * @param claimed the checksum that it was uploaded with; empty: by somebody else
 */
record StoredObject(long sizeBytes, String tag, String claimed, boolean encrypted) {

    /**
     * The ETag is the storage's own MD5 of what it has. Where it is not, because the object is encrypted or the storage has another form, what
     * counts is that the storage has held each request against its Content-MD5.
     */
    boolean is(Checksums file) {
        return sizeBytes == file.sizeBytes()
                && (tag.equalsIgnoreCase(file.whole()) || (!hasMd5Tag(file) && claimed.equals(file.whole())));
    }

    /** Like {@link #is}, just after the file was sent: then a storage that drops user metadata is trusted, too. */
    boolean isJustSent(Checksums file) {
        return is(file) || (sizeBytes == file.sizeBytes() && !hasMd5Tag(file) && claimed.isEmpty());
    }

    /** Multipart ETags look alike everywhere, but Tencent COS and others compute them differently from AWS. */
    private boolean hasMd5Tag(Checksums file) {
        return !encrypted && file.parts() == 1 && tag.matches("\\p{XDigit}{32}");
    }
}
