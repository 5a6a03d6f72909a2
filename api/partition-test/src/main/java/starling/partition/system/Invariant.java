package starling.partition.system;

import org.jspecify.annotations.NullMarked;

/** What the system test checks. */
@NullMarked
public enum Invariant {
    /** The precondition of the others: all nodes serve before the fault and after the repair. */
    CLUSTER_SERVES,
    /** After a confirmed disconnect, kick or termination, the connection is never listed or served again. */
    ENDED_STAYS_ENDED,
    /** No media passes a confirmed mute, filter, ban or lock. */
    NO_FORBIDDEN_MEDIA,
    /** A guest who is told to wait gets no offer, event or media until it is admitted. */
    GUEST_LEARNS_NOTHING,
    /** Confirmed state holds, and all nodes agree on it after the repair. */
    STATE_HOLDS,
    /** Webhooks report one start and one end of each connection and session, and no media follows the end. */
    WEBHOOK_LEDGER,
    /** Migrations and takeovers keep the ids, cause no leave or join, and leave one owner in an allowed region. */
    IDENTITY_KEPT,
    /** A session's connection limit holds. */
    LIMIT_HOLDS,
    /** A call with a standby survives one failed node, and has a standby again after the repair. */
    STANDBY_TAKES_OVER,
    /** Calls and media continue on nodes that run and reach each other. */
    MEDIA_FLOWS,
    /** Each recording has one report, which names all its files. */
    ONE_RECORDING_REPORT,
    /** When all clients have left, the nodes hold nothing for them. */
    NOTHING_REMAINS,
    /** No node throws an exception, logs an error, or is removed while it still admits clients. Only the simulation checks it. */
    NO_DEFECT
}
