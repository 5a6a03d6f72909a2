package starling.media.actor.branch;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.member.MemberFacts;
import starling.media.channel.PendingTakeovers;

/** The participants that this node may still take over, and what the coordinator knows of them (ADR 68). Part of {@link BranchActor}. */
@NullMarked
final class PendingParticipants {
    private final Supplier<Set<ConnectionId>> standbys;
    /** The table of standbys drops a connection before its arrival reaches the local channel. This covers the gap. */
    private final Set<ConnectionId> expected = new HashSet<>(0);
    private final Set<ConnectionId> reported = new HashSet<>(0);
    private final ChannelMembers members;

    PendingParticipants(Supplier<Set<ConnectionId>> standbys, ChannelMembers members) {
        this.standbys = standbys;
        this.members = members;
    }

    void expect(ConnectionId id) {
        expected.add(id);
    }

    void forget(ConnectionId id) {
        expected.remove(id);
    }

    /** The coordinator learns that from the arrival itself. */
    void arrived(ConnectionId id) {
        expected.remove(id);
        reported.remove(id);
    }

    Set<ConnectionId> all() {
        Set<ConnectionId> all = new HashSet<>(standbys.get());
        all.addAll(expected);
        return all;
    }

    /** For a summary. */
    Optional<PendingTakeovers> report() {
        reported.clear();
        reported.addAll(all());
        return reported.isEmpty()
                ? Optional.empty()
                : Optional.of(new PendingTakeovers(List.copyOf(reported),
                        reported.stream().flatMap(id -> Stream.ofNullable(members.announced(id)))
                                .map(known -> MemberFacts.of(known.member, known.transport(), 0))
                                .filter(MemberFacts::rememberedByLock).map(MemberFacts::clientId)
                                .limit(ChannelCopies.MAX_PARTICIPANTS).toList()));
    }

    boolean needsReport() {
        return !reported.equals(all());
    }
}
