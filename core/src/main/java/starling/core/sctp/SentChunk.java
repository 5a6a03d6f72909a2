package starling.core.sctp;

import starling.core.buffer.BigEndian;

/** A part of a message that has a TSN, until the peer has acknowledged everything up to there. */
final class SentChunk {
    enum State {
        CUT, IN_FLIGHT, LOST, ACKNOWLEDGED, ABANDONED;

        static State of(SendingState.Fate fate) {
            return switch (fate) {
                case IN_FLIGHT -> IN_FLIGHT;
                case LOST -> LOST;
                case ACKNOWLEDGED -> ACKNOWLEDGED;
                case ABANDONED -> ABANDONED;
            };
        }
    }

    final long tsn;
    final OutgoingMessage message;
    final int offset;
    final int length;
    State state = State.CUT;
    long sentNanos;
    int retransmits;
    /** Of {@link InFlight}: tells which of two was sent later, also if one was sent again. */
    long departure;
    SentChunk before;
    SentChunk behind;

    SentChunk(long tsn, OutgoingMessage message, int offset, int length) {
        this.tsn = tsn;
        this.message = message;
        this.offset = offset;
        this.length = length;
    }

    SendingState.Chunk state() {
        return new SendingState.Chunk(length, switch (state) {
            case IN_FLIGHT -> SendingState.Fate.IN_FLIGHT;
            case CUT, LOST -> SendingState.Fate.LOST;
            case ACKNOWLEDGED -> SendingState.Fate.ACKNOWLEDGED;
            case ABANDONED -> SendingState.Fate.ABANDONED;
        }, retransmits);
    }

    private boolean isLast() {
        return offset + length == message.bytes.length;
    }

    /** What it takes in a packet. */
    int size() {
        return PacketReader.CHUNK_HEADER_BYTES + DataChunk.HEADER_BYTES + (length + 3 & ~3);
    }

    /** As a DATA chunk (RFC 9260 section 3.3.1). */
    void write(PacketWriter writer) {
        int flags = (offset == 0 ? DataChunk.BEGINNING : 0) | (isLast() ? DataChunk.ENDING : 0)
                | (message.isOrdered() ? 0 : DataChunk.UNORDERED);
        int at = writer.chunk(ChunkType.DATA, flags, DataChunk.HEADER_BYTES + length);
        byte[] b = writer.bytes();
        BigEndian.put32(b, at, tsn);
        BigEndian.put16(b, at + 4, message.stream.id());
        BigEndian.put16(b, at + 6, message.ssn);
        BigEndian.put32(b, at + 8, message.payloadId);
        System.arraycopy(message.bytes, offset, b, at + DataChunk.HEADER_BYTES, length);
    }
}
