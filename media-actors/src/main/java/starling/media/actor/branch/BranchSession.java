package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.member.SessionTerms;
import starling.core.rights.Identity;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.roster.CoordinatorStream;
import starling.media.actor.roster.Roster;
import starling.media.channel.NodeLife;
import starling.media.move.ChannelCopy;
import starling.media.port.Branch;
import starling.media.port.NodeContext;
import starling.media.port.SessionEnd;

/**
 * The channel's session as one branch lives it: its id, its beginning behind the {@link SessionGate}, and whether it ends when
 * nobody is here any more. Part of {@link BranchActor}, whose timers it uses.
 */
final class BranchSession implements SessionGate.Door {
    /** So often the bookkeeping, which may have died and be replaced, is asked before the branch ends by what it knows itself. */
    static final int MAX_SILENCES = 10;

    /** Who waits without members for the other branches to end looks after them this often. */
    private static final Duration STAY = Duration.ofSeconds(15);

    /** The coordinator, which may have been on the same node, needs less than this to replace a lost node as the one that reports the session. */
    private static final Duration REPORTER_CHANGE = Duration.ofSeconds(5);

    /** Nobody has been here for a while. */
    record IdleElapsed() implements BranchCommand {}

    private final BranchContext branch;
    private final NodeContext node;
    private final ChannelTable table;
    private final ActorRef<NodeCommand> parent;
    private final ChannelId channel;
    private final ChannelMembers members;
    private final ChannelReports reports;
    private final LocalFeatures features;
    private final SessionGate gate;
    private final Consumer<BranchCommand.Join> enter;
    private final boolean shared;
    private final BranchEnd ending = new BranchEnd();
    private long joins;
    /** Of which the node was told last that the branch may end. */
    private long idleJoins;
    /** Whether the session began here, or anybody has been in it here. */
    private boolean used;
    /** Whether this is only a copy of a session that was on one removed node. That node may still run it, and reports its end. */
    private boolean provisional;
    private String formerOwner = "";
    /** Until then, the session may have no node that reports it, and this one stands in at a termination. */
    private long standsInUntilNanos = Long.MIN_VALUE;
    /** How often the bookkeeping was asked in vain whether this is the last branch. */
    private int silences;

    /**
    * @param shared whether the channel has a session on other nodes
    * @param enter takes a member in
    */
    BranchSession(BranchContext branch, ChannelTable table, ActorRef<NodeCommand> parent, boolean shared,
            ChannelMembers members, ChannelReports reports,
            LocalFeatures features, Roster roster, Consumer<BranchCommand.Join> enter) {
        this.branch = branch;
        this.node = branch.node();
        this.table = table;
        this.parent = parent;
        this.channel = branch.channel();
        this.members = members;
        this.reports = reports;
        this.features = features;
        this.enter = enter;
        this.shared = shared;
        this.gate = new SessionGate(branch, shared, members, reports, roster, this);
    }

    SessionId session() {
        return reports.sessionId();
    }

    SessionGate gate() {
        return gate;
    }

    ChannelReports reports() {
        return reports;
    }

    /** Whether other nodes may have branches: then only the bookkeeping knows who is the last. */
    boolean isShared() {
        return shared;
    }

    /** An end that is near is put off by {@link #enter} only: who is refused, however often, keeps no session alive. */
    void join(BranchCommand.Join join) {
        joins++;
        gate.join(join);
    }

    /** A member is expected from another node. */
    void expect() {
        joins++;
        gate.expect();
    }

    void restore(ChannelCopy copy, NodeLife lost) {
        formerOwner = lost.node();
        provisional = copy.alone() && !gate.isOpen();
        gate.restore(copy.terms());
        if (provisional) {
            reports.teller(true);
        }
    }

    /** A node of the channel is lost, and this one has the first name of those that remain. */
    void standIn() {
        standsInUntilNanos = branch.now() + REPORTER_CHANGE.toNanos();
    }

    boolean isProvisional() {
        return provisional && !used;
    }

    /** Another node may leave the session's reports to this one, unless it has only a provisional copy, too, or this one is already ending. */
    void onOtherNodes(boolean alone, CoordinatorStream stream) {
        provisional = provisional && (ending.isDecided() || (alone && stream.node(formerOwner).isEmpty()));
    }

    void notArriving() {
        gate.notArriving();
        leftOutside();
    }

    /** It is here. */
    void arrived(ConnectionId id) {
        occupied();
        gate.arrived(id);
    }

    /** Members have moved away, and nobody is left: the session is for the others to tell of, and this node may stop. */
    void vacate() {
        reports.resign();
        gate.report();
    }

    /** Somebody is gone who had not entered. */
    void leftOutside() {
        if (!members.isEmpty() || gate.isBusy() || ending.isAsking()) {
            return;
        }
        if (gate.isOpen() && !used && !reports.isTeller()) {
            ending.ask(); // the session is that of others, one of whom may wait for this branch to end
            decideEnd(true);
        } else if (ending.isDecided()) {
            branch.self().tell(new IdleElapsed()); // the node went on for the one who is gone
        } else if (!branch.timers().isTimerActive(IdleElapsed.class)) {
            idleIfEmpty();
        }
    }

    /** From now on the rest of the node finds the branch. */
    void begin() {
        table.add(row());
    }

    /** Tells the rest of the node what the branch is now. */
    void register() {
        table.update(row());
    }

    private ChannelTable.Row row() {
        return new ChannelTable.Row(new Branch(channel, session(), members.size()), branch.self(), branch.tally());
    }

    /** Nobody may be left: then the branch ends after a while. */
    void idleIfEmpty() {
        if (members.isEmpty()) {
            branch.later(new IdleElapsed(), node.settings().sessionIdle());
        }
    }

    /**
     * Nobody has been here for a while.
     *
     * @return whether the session may end, which the other branches decide
     */
    boolean idle() {
        if (postponesEnd(reports.isTeller())) {
            return false;
        }
        if (!gate.isOpen()) {
            tellIdle();
            return false;
        }
        silences = 0;
        ending.ask();
        return true;
    }

    /**
     * The bookkeeping has said what other branches there are. One that tells the session's end must be left: while none is
     * known, the bookkeeping is asked again.
     */
    void heardOfOthers(boolean others, boolean told) {
        if (told) {
            standsInUntilNanos = Long.MIN_VALUE;
        }
        if (!others || told || reports.isTeller()) {
            decideEnd(others);
        }
    }

    /** The reporting node also waits for a removed node, which would otherwise revive a session whose end was reported, or miss its state. */
    private boolean postponesEnd(boolean reportsEnd) {
        if (gate.isBusy()) {
            idleIfEmpty();
            return true;
        }
        boolean waits = node.settings().signaling().standby() && reportsEnd && members.isEmpty()
                && (!isProvisional() || !features.revisions().isEmpty())
                && branch.lost().mayReturn(channel, session(),
                        name -> node.cluster().standbys().filter(nodes -> nodes.isReachable(name)).isPresent(),
                        branch.now());
        if (waits) {
            branch.later(new IdleElapsed(), Duration.ofSeconds(1));
        }
        return waits;
    }

    /** What is known of the other branches. */
    void decideEnd(boolean others) {
        if (ending.isAsking() && postponesEnd(reports.isTeller() || !others)) {
            ending.cancel();
        } else if (ending.decide(others, reports.isTeller())) {
            tellIdle();
        } else if (ending.isStaying()) {
            branch.later(new IdleElapsed(), STAY);
        }
    }

    /** Whether the bookkeeping, which has not answered whether this is the last branch, is asked once more. */
    boolean asksAgain() {
        return ending.isAsking() && ++silences < MAX_SILENCES;
    }

    /** Whether the branch has nobody and waits for the other branches to end. */
    boolean isStaying() {
        return ending.isStaying();
    }

    /**
     * The branch is no more.
     *
     * @param end why, if the session was not to end
     * @param alone whether no other node has members
     */
    void over(SessionEnd end, boolean alone) {
        table.remove(channel, branch.self());
        if (!gate.isOpen()) {
            return;
        }
        node.events().sessionDestroyed(channel, session());
        // Should the reporting node be alive after all, both events have the same id.
        boolean standsIn = end == SessionEnd.TERMINATED_API && !ending.isDecided() && !isProvisional()
                && branch.now() < standsInUntilNanos;
        if (standsIn || endsWith(end, alone)) {
            reports.sessionDestroyed(ending.isLast() ? SessionEnd.IDLE : end);
        }
    }

    /** Whether the session is over with this branch, which tells of it; parameters as with {@link #over}. */
    boolean endsWith(SessionEnd end, boolean alone) {
        if (isProvisional()) {
            return false;
        }
        return ending.isDecided() ? ending.isLast() : reports.isTeller() && (end == SessionEnd.TERMINATED_API || alone);
    }

    @Override
    public Optional<ConnectionCommand> refusal(Member member, Identity identity) {
        return features.refusal(member, identity);
    }

    @Override
    public boolean holds(BranchCommand.Join join) {
        boolean held = features.holds(join);
        if (held) {
            ending.cancel();
        }
        return held;
    }

    @Override
    public void leftOutside(ConnectionId id) {
        features.each(part -> part.leftOutside(id));
    }

    @Override
    public void enter(BranchCommand.Join join) {
        occupied();
        enter.accept(join);
    }

    private void occupied() {
        used = true;
        branch.timers().cancel(IdleElapsed.class);
        ending.cancel();
    }

    /** Two nodes may have begun the channel at the same moment: then one of them takes over the other's session. */
    @Override
    public void adopt(SessionId channelSession) {
        if (channelSession.equals(session())) {
            return;
        }
        if (gate.isOpen()) {
            node.events().sessionDestroyed(channel, session());
            node.events().sessionCreated(channel, channelSession);
            branch.tally().merged(session(), branch.now());
        }
        reports.adopt(channelSession);
        register();
    }

    @Override
    public void changed(SessionTerms terms) {
        reports.terms(terms);
        branch.tally().terms(terms);
        features.each(part -> part.terms(terms));
    }

    @Override
    public void opened(SessionTerms terms, boolean here) {
        node.events().sessionCreated(channel, session());
        reports.terms(terms);
        if (here) {
            used = true;
            reports.sessionCreated();
        }
        changed(terms); // the webhooks of features follow the session's
        idleIfEmpty();
    }

    @Override
    public void abandoned() {
        if (members.isEmpty() && !gate.isOpen()) {
            tellIdle();
        }
    }

    /** Once for each number of joins: what is told again could end the channel's next branch. */
    private void tellIdle() {
        if (idleJoins != joins) {
            idleJoins = joins;
            parent.tell(new NodeCommand.ChannelIdle(channel, joins));
        }
    }
}
