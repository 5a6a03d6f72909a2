package starling.core.sctp;

import static starling.core.sctp.StateChecks.counts;
import static starling.core.sctp.StateChecks.given;
import static starling.core.sctp.StateChecks.list;
import static starling.core.sctp.StateChecks.range;
import static starling.core.sctp.StateChecks.that;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The receiving half of an {@link SctpState}.
 *
 * @param cumulative the TSN up to which everything has come
 * @param ahead what has come behind a gap, by its distance from that, ascending
 * @param fragments those of them that wait for the gap
 * @param unfinished the message whose chunks come one after the other now, if there is one
 * @param nextSsn by stream: the number of its next ordered message
 */
public record ReceivingState(long cumulative, List<Integer> ahead, List<Fragment> fragments,
        List<Unfinished> unfinished, List<Integer> nextSsn) {
    /** Messages of higher streams never overtake a gap: nobody has that many channels. */
    static final int TRACKED_STREAMS = 256;

    public ReceivingState {
        counts("cumulative", cumulative + 1);
        ahead = list("ahead", ahead, ReceiveTracker.SPAN);
        fragments = list("fragments", fragments, ReceiveTracker.SPAN);
        unfinished = list("unfinished", unfinished, 1);
        nextSsn = list("nextSsn", nextSsn, TRACKED_STREAMS);
        nextSsn.forEach(ssn -> range("nextSsn", ssn, 0, 0xFFFF));
        int before = 1;
        for (int distance : ahead) {
            range("ahead", distance, before + 1L, ReceiveTracker.SPAN);
            before = distance;
        }
        Set<Integer> free = new HashSet<>(ahead);
        fragments.forEach(fragment -> that(free.remove(fragment.ahead()), "at most one fragment for what has come"));
    }

    /** @param payload not to be changed */
    @SuppressWarnings("ArrayRecordComponent") // not copied; nobody compares states
    public record Fragment(int ahead, int flags, int stream, int ssn, int payloadId, byte[] payload) {
        public Fragment {
            range("flags", flags, 0, 0xFF);
            range("stream", stream, 0, 0xFFFF);
            range("ssn", ssn, 0, 0xFFFF);
            range("payload", given("payload", payload).length, 0, 0xFFFF);
        }
    }

    /**
     * @param ssn -1: it is unordered
     * @param bytes so far; not to be changed
     */
    @SuppressWarnings("ArrayRecordComponent") // the same
    public record Unfinished(int stream, int ssn, byte[] bytes) {
        public Unfinished {
            range("stream", stream, 0, 0xFFFF);
            range("ssn", ssn, -1, 0xFFFF);
            given("bytes", bytes);
        }
    }
}
