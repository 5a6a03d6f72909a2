package starling.core.sctp;

import static starling.core.sctp.StateChecks.counts;
import static starling.core.sctp.StateChecks.given;
import static starling.core.sctp.StateChecks.list;
import static starling.core.sctp.StateChecks.range;
import static starling.core.sctp.StateChecks.that;

import java.util.List;

/**
 * The sending half of an {@link SctpState}.
 *
 * @param acknowledged the TSN up to which the peer has everything
 * @param advertised bytes that the peer takes beyond that
 * @param recovering how many further TSNs belong to a loss that has narrowed the window already
 * @param begun messages that have had their turn: their chunks have the TSNs that follow, and only the last may have a rest
 * @param waiting the others, in the order of their streams' turns
 */
public record SendingState(long acknowledged, long advertised, int recovering, Window window, RoundTrip roundTrip,
        List<Begun> begun, List<Message> waiting) {
    public SendingState {
        counts("acknowledged", acknowledged + 1);
        range("advertised", advertised, 0, 0xFFFF_FFFFL);
        given("window", window);
        given("roundTrip", roundTrip);
        begun = list("begun", begun, ReceiveTracker.SPAN + 1);
        waiting = list("waiting", waiting, Integer.MAX_VALUE);
        long chunks = 0;
        for (int i = 0; i < begun.size(); i++) {
            Begun one = begun.get(i);
            boolean whole = one.cut() == one.message().bytes().length;
            that(whole ? !one.chunks().isEmpty() : i == begun.size() - 1, "one message after the other");
            that(i == 0 || one.cut() == one.chunks().stream().mapToInt(Chunk::length).sum(), "no chunk left out");
            chunks += one.chunks().size();
        }
        range("chunks", chunks, 0, ReceiveTracker.SPAN);
        range("recovering", recovering, 0, chunks);
    }

    /** Of congestion, in bytes. */
    public record Window(int bytes, int threshold, int acknowledged) {
        public Window {
            range("bytes", bytes, 1, 1 << 30);
            range("threshold", threshold, 1, Integer.MAX_VALUE);
            range("acknowledged", acknowledged, 0, 1 << 30);
        }
    }

    /** @param smoothedNanos 0: never measured */
    public record RoundTrip(long smoothedNanos, long variationNanos) {
        public RoundTrip {
            counts("roundTrip", smoothedNanos, variationNanos);
        }
    }

    /**
     * @param bytes not to be changed
     * @param lifetimeNanos what is left of it; -1: no limit
     * @param maxRetransmits {@link Integer#MAX_VALUE}: no limit
     */
    @SuppressWarnings("ArrayRecordComponent") // up to megabytes, which are not copied; nobody compares states
    public record Message(int stream, int payloadId, byte[] bytes, boolean ordered, long lifetimeNanos,
            int maxRetransmits) {
        public Message {
            range("stream", stream, 0, 0xFFFF);
            that(given("bytes", bytes).length > 0, "no empty message");
            counts("limits", lifetimeNanos + 1, maxRetransmits);
        }
    }

    /**
     * @param cut how many of its bytes have a TSN
     * @param chunks the last ones of these, which are not acknowledged for good
     */
    public record Begun(Message message, int ssn, int cut, List<Chunk> chunks) {
        public Begun {
            range("ssn", ssn, 0, 0xFFFF);
            chunks = list("chunks", chunks, ReceiveTracker.SPAN);
            range("cut", cut, chunks.stream().mapToLong(Chunk::length).sum(), given("message", message).bytes().length);
        }
    }

    public record Chunk(int length, Fate fate, int retransmits) {
        public Chunk {
            // What is given up needs to fit into no packet.
            range("length", length, 1, given("fate", fate) == Fate.ABANDONED
                    ? Integer.MAX_VALUE
                    : PacketWriter.CHUNK_BYTES - PacketReader.CHUNK_HEADER_BYTES - DataChunk.HEADER_BYTES);
            range("retransmits", retransmits, 0, 1 << 30);
        }
    }

    public enum Fate {
        IN_FLIGHT, LOST, ACKNOWLEDGED, ABANDONED
    }
}
