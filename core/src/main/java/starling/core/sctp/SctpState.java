package starling.core.sctp;

import static starling.core.sctp.StateChecks.counts;
import static starling.core.sctp.StateChecks.given;
import static starling.core.sctp.StateChecks.list;
import static starling.core.sctp.StateChecks.range;
import static starling.core.sctp.StateChecks.that;

import java.util.List;

/**
 * All that an established association is, so that it can go on elsewhere. It names no point in time, as clocks differ. The constructors
 * refuse what no association can be in by {@link IllegalArgumentException}.
 *
 * @param tag our own
 * @param initialTsn our own
 * @param streams those that the owner sends on
 */
public record SctpState(int tag, int initialTsn, Peer peer, List<Stream> streams, SendingState sending,
        ReceivingState receiving, Resets resets, Counted counted) {
    private static final int MAX_STREAM = 0xFFFF;

    public SctpState {
        that(tag != 0, "a tag");
        given("peer", peer);
        streams = list("streams", streams, MAX_STREAM + 1);
        given("sending", sending);
        given("receiving", receiving);
        given("resets", resets);
        given("counted", counted);
    }

    /** What it has said of itself when the association began. */
    public record Peer(int tag, long window, int outgoingStreams, int incomingStreams, int initialTsn,
            boolean forwardTsn) {
        public Peer {
            range("window", window, 0, 0xFFFF_FFFFL);
            range("outgoingStreams", outgoingStreams, 0, MAX_STREAM);
            range("incomingStreams", incomingStreams, 0, MAX_STREAM);
        }
    }

    /** @param givenUp how many of its messages were */
    public record Stream(int id, int nextSsn, boolean closing, long givenUp) {
        public Stream {
            range("id", id, 0, MAX_STREAM);
            range("nextSsn", nextSsn, 0, 0xFFFF);
            counts("givenUp", givenUp);
        }
    }

    /**
     * @param waiting streams whose reset is not requested yet
     * @param requested those of the request under way
     * @param number of that request, or of the next one
     * @param peersNumber of the peer's latest request
     * @param answer to that
     */
    public record Resets(List<Integer> waiting, List<Integer> requested, int number, int peersNumber, int answer) {
        /** In one request. */
        static final int MAX_STREAMS = 256;

        public Resets {
            waiting = list("waiting", waiting, MAX_STREAM + 1);
            requested = list("requested", requested, MAX_STREAMS);
            range("answer", answer, 0, 6);
        }
    }

    /** As the association's counters name it. */
    public record Counted(long receivedPackets, long receivedBytes, long sentPackets, long sentBytes,
            long receivedMessages, long receivedMessageBytes, long sentMessages, long sentMessageBytes,
            long retransmitted, long duplicates, long droppedMessages, long malformed) {
        public Counted {
            counts("counted", receivedPackets, receivedBytes, sentPackets, sentBytes, receivedMessages,
                    receivedMessageBytes, sentMessages, sentMessageBytes, retransmitted, duplicates, droppedMessages,
                    malformed);
        }
    }
}
