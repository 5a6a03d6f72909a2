package starling.cluster.node;

import org.jspecify.annotations.NullMarked;

/** What a node's version understands. Each level includes those before it. Nodes report its ordinal, so levels may only be appended (ADR 42). */
@NullMarked
public enum ProtocolLevel {
    BASIC,
    /** Connections migrate. Release 2026.1.0. */
    MIGRATION,
    /** Connection entities keep epochs, there are standbys, and any feature can replicate state. Build 091de297. */
    EPOCHS,
    /** Pending takeovers, orders, dismissals, reports to entities and activity events. Build b07657a0. */
    TAKEOVERS,
    /** A joining node can fetch the log of ends. */
    END_LOG,
    /** A standby can be promoted, and needs a channel's participants in only one of its checkpoints. */
    PROMOTION;

    public static final ProtocolLevel CURRENT = PROMOTION;

    /** A level from a later version counts as the current one. */
    public static ProtocolLevel of(int level) {
        return values()[Math.max(0, Math.min(level, CURRENT.ordinal()))];
    }

    public boolean includes(ProtocolLevel other) {
        return compareTo(other) >= 0;
    }
}
