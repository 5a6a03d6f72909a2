package starling.cluster.formation;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import starling.cluster.node.ClusterError;
import starling.cluster.node.NodeName;

/** Answers what other nodes ask about memberships, by whoever of {@link MembershipKeeper} knows. Not thread safe. */
final class RequestDesk {
    private final NodeName self;
    private final boolean temporary;
    private final NodeDuty node;
    private final LeaderDuty leader;
    private final Registrar registrar;
    private final Enrolment enrolment;
    private final ClusteredHalf half;
    private final BooleanSupplier serves;
    private final LongSupplier nanoClock;

    /** @param serves whether this node takes newcomers at this moment */
    RequestDesk(NodeName self, boolean temporary, NodeDuty node, LeaderDuty leader, Registrar registrar,
            Enrolment enrolment, ClusteredHalf half, BooleanSupplier serves, LongSupplier nanoClock) {
        this.self = self;
        this.temporary = temporary;
        this.node = node;
        this.leader = leader;
        this.registrar = registrar;
        this.enrolment = enrolment;
        this.half = half;
        this.serves = serves;
        this.nanoClock = nanoClock;
    }

    MembershipMessage answer(NodeName from, MembershipMessage message) {
        if (message instanceof Ping ping && ping.name().equals(from.value())) {
            return leader.answer(ping, registrar::registers, nanoClock.getAsLong());
        }
        if (message instanceof Request.Register register && register.name().equals(from.value()) && !temporary) {
            return registrar.register(register, nanoClock.getAsLong());
        }
        if (message instanceof Request.Purge purge && !temporary) {
            return registrar.purge(purge, nanoClock.getAsLong());
        }
        if (message instanceof Request.Reserve reserve) {
            return enrolment.answer(reserve, isEnrolled(), nanoClock.getAsLong());
        }
        if (message instanceof Request.Create create) {
            return enrolment.create(create);
        }
        if (message instanceof Request.Prepare prepare) {
            return enrolment.prepare(prepare);
        }
        if (message instanceof Request.Begin begin) {
            return enrolment.begin(begin);
        }
        if (message instanceof Request.Release release) {
            enrolment.release(release.operation());
            return RequestAnswer.done();
        }
        if (message instanceof Request.Ready) {
            return serves.getAsBoolean()
                    ? RequestAnswer.done()
                    : half.launchFailure()
                            .map(why -> RequestAnswer.refused(ClusterError.JOIN_TIMEOUT, self + ": " + why))
                            .orElseGet(RequestAnswer::pending);
        }
        if (message instanceof Request.Look) {
            return look();
        }
        if (message instanceof Request.Register || message instanceof Request.Purge) {
            RequestAnswer there = look();
            return there.outcome() == RequestAnswer.Outcome.DONE
                    ? RequestAnswer.notLeader(node.target().orElse(""))
                    : there;
        }
        throw new IllegalArgumentException("not for this node: " + message);
    }

    /** Where the cluster of this node is. */
    private RequestAnswer look() {
        if (!isEnrolled()) {
            return RequestAnswer.refused(ClusterError.NOT_INITIALIZED,
                    self + " is in no cluster (expected: a member of one)");
        }
        return RequestAnswer.done(node.clusterId().orElse(""), node.state().names());
    }

    /** Whether this node belongs to a cluster. */
    boolean isEnrolled() {
        return temporary ? node.clusterId().isPresent() : enrolment.enrolled(nanoClock.getAsLong());
    }
}
