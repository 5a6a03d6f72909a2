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
        boolean comparable = !encrypted
                && tag.matches("\\p{XDigit}{32}" + (file.parts() == 1 ? "" : "-" + file.parts()));
        return sizeBytes == file.sizeBytes()
                && (tag.equalsIgnoreCase(file.whole()) || (!comparable && claimed.equals(file.whole())));
    }
}
