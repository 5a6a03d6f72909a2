package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.node.NodeName;

class EnrolmentTest {
    /** As when an operator registers a busy node again because it has not answered. */
    @Test
    void shouldStartItsLedgerAfterAnOperationThatWasGivenUpMeanwhile() {
        FakeLedger ledger = new FakeLedger();
        ledger.clusterId = Optional.empty();
        Enrolment enrolment = new Enrolment(new NodeName("node-01@127.0.0.1"), false, ledger,
                new RunningRequests(Runnable::run), Runnable::run, InstantSource.system(), 0);
        Request.Prepare second = new Request.Prepare("second", Pings.CLUSTER);

        enrolment.reserve("first", false, 0);
        enrolment.prepare(new Request.Prepare("first", Pings.CLUSTER));
        enrolment.release("first");
        enrolment.reserve("second", false, 0);
        assertEquals(RequestAnswer.pending(), enrolment.prepare(second));
        while (!ledger.starts.isEmpty()) {
            ledger.starts.remove().complete(null);
        }

        assertEquals(RequestAnswer.done(), enrolment.prepare(second));
        assertEquals(Optional.of(Pings.CLUSTER), ledger.clusterId);
    }

    /** The first call has ended with an unknown outcome, so the leader may have made that ledger a member. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepALedgerThatIsBeingFilledUnlessAnotherClusterRegistersIt(boolean sameCluster) {
        FakeLedger ledger = new FakeLedger();
        ledger.clusterId = Optional.empty();
        Enrolment enrolment = new Enrolment(new NodeName("node-01@127.0.0.1"), false, ledger,
                new RunningRequests(Runnable::run), Runnable::run, InstantSource.system(), 0);
        enrolment.reserve("first", false, 0);
        enrolment.prepare(new Request.Prepare("first", Pings.CLUSTER));
        ledger.starts.remove().complete(null);
        enrolment.keep("first");
        enrolment.release("first");

        enrolment.reserve("second", false, 0);
        RequestAnswer answer = enrolment.prepare(new Request.Prepare("second", sameCluster ? Pings.CLUSTER : "other"));
        enrolment.release("second");

        assertEquals(sameCluster ? RequestAnswer.done() : RequestAnswer.pending(), answer);
        assertEquals(sameCluster ? 0 : 1, ledger.starts.size());
        assertEquals(sameCluster, ledger.clusterId.isPresent());
    }
}
