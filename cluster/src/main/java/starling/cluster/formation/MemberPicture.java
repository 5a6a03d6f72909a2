package starling.cluster.formation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import starling.cluster.ledger.Ledger;
import starling.cluster.ledger.LedgerState;

/**
 * Who is a member, and who is to be removed, as the leader of the ledger sees it by the pings that it hears. Not thread safe; time is a
 * parameter.
 */
final class MemberPicture {
    private static final long NEVER = Long.MIN_VALUE;

    private final Ledger ledger;
    private final String self;
    private final FormationTimes times;
    private final PingTable pings;
    private final Lives lives;
    private final Machines machines;
    private final Predecessor predecessor;
    private final DowningPlan downing;
    private long leadingSinceNanos;
    private long drawnAtNanos = NEVER;
    private Set<String> seen = Set.of();
    private Set<Long> listed = Set.of();
    private List<String> entrances = List.of();
    private boolean beginning;
    private boolean knowing;

    /** @param pings that the leader has heard */
    MemberPicture(Ledger ledger, String self, FormationTimes times, PingTable pings, Lives lives) {
        this.ledger = ledger;
        this.self = self;
        this.times = times;
        this.pings = pings;
        this.lives = lives;
        this.machines = new Machines(times.pings().answerNanos());
        this.predecessor = new Predecessor(ledger);
        this.downing = new DowningPlan(times, lives, machines, predecessor);
    }

    /** This node has become the leader. */
    void leading(long term, long nowNanos) {
        leadingSinceNanos = nowNanos;
        drawnAtNanos = NEVER;
        predecessor.leading(term, nowNanos);
        downing.leading(nowNanos);
    }

    /** A ping is in the table. */
    void heard(Ping ping, long nowNanos) {
        predecessor.heard(ping, nowNanos);
    }

    /** Something has happened that cannot wait until the picture is old. */
    void outdate() {
        drawnAtNanos = NEVER;
    }

    /** Draws it anew if it is old: a hundred nodes ask two hundred times a second. */
    void draw(long nowNanos) {
        if (drawnAtNanos != NEVER && nowNanos - drawnAtNanos < times.pings().turnNanos()) {
            return;
        }
        drawnAtNanos = nowNanos;
        long formation = ledger.state().formation().number();
        Set<String> known = new HashSet<>(ledger.state().names());
        known.addAll(pings.temporaries(times.removal().temporaryNanos(), nowNanos));
        beginning = pings.fresh(nowNanos).stream()
                .anyMatch(ping -> formation > 0 && ping.half().founding() == formation);
        List<Ping> trusted = MemberViews.trusted(pings.fresh(nowNanos), formation);
        Map<Long, ViewedMember> members = MemberViews.union(trusted);
        seen = members.values().stream().map(ViewedMember::name).collect(Collectors.toSet());
        downing.update(members, pings, known::contains, self, nowNanos);
        Set<Long> agreed = MemberViews.listed(trusted);
        knowing = knowsMembers(agreed, formation, nowNanos);
        listed = new HashSet<>(knowing ? agreed : Set.of());
        listed.removeIf(downing::unlists);
        entrances = trusted.stream().filter(ping -> listed.contains(ping.half().incarnation())).map(Ping::name).sorted()
                .toList();
    }

    /**
     * Whether each removal is known: to as many members as are a majority and agree with each other, or because all nodes have been heard.
     * Members that were removed while they were cut off take each other for members, and others may have started again. Who has not been heard
     * after a while is not there, and serves nobody when the leases of the leader before are over.
     */
    private boolean knowsMembers(Set<Long> agreed, long formation, long nowNanos) {
        LedgerState state = ledger.state();
        List<Ping> heard = state.names().stream().flatMap(name -> pings.of(name).stream()).map(PingTable.Heard::ping)
                .filter(ping -> !ping.memberOf(formation) || ping.sight().view() != null).toList();
        return heard.stream().filter(ping -> agreed.contains(ping.half().incarnation())).count() >= state.majority()
                || heard.size() == state.nodes().size()
                || nowNanos - leadingSinceNanos >= times.pings().freshNanos() && nowNanos
                        - predecessor.untilNanos() >= times.contact().takeoverNanos();
    }

    /** @param ruling whether the leader has the majority; without it nobody counts, and nobody is removed */
    PingAnswer.Picture tell(Ping asking, boolean ruling) {
        // Of no formation: a member that is not on the list of its own takes itself for removed, and leaves.
        long formation = knowing ? ledger.state().formation().number() : 0;
        return new PingAnswer.Picture(formation, beginning, entrances, ruling ? List.copyOf(listed) : List.of(),
                ruling ? orders(asking) : List.of(), lives.latestOver());
    }

    /**
     * Whom this node removes. The leader leaves the living to others: cut off at this moment, it would be the only one who knows of it, and
     * spread it later, when its successor has let the same member serve again.
     */
    private List<Long> orders(Ping asking) {
        boolean alone = listed.stream().allMatch(incarnation -> incarnation == asking.half().incarnation());
        return !asking.name().equals(self) || alone ? List.copyOf(downing.down()) : lives.over(downing.down());
    }

    /** Members that say nothing, and whose machines are to be asked now whether they are there. */
    List<String> missing(long nowNanos) {
        return machines.ask(seen.stream().filter(name -> !name.equals(self) && isSilent(name, nowNanos))
                .collect(Collectors.toSet()), nowNanos);
    }

    private boolean isSilent(String name, long nowNanos) {
        long sinceNanos = pings.of(name).map(PingTable.Heard::atNanos).orElse(leadingSinceNanos);
        return nowNanos - sinceNanos >= times.pings().answerNanos();
    }

    /** @param taken whether the machine of this node has taken a connection */
    void machineAnswered(String name, boolean taken) {
        machines.answer(name, taken);
    }
}
