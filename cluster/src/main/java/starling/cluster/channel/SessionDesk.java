package starling.cluster.channel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.cluster.membership.NodeRef;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.SessionTerms;
import starling.media.channel.Arrived;
import starling.media.channel.BranchNews;
import starling.media.channel.BranchNews.SessionPhase;
import starling.media.channel.HubNews;

/**
 * What a channel's bookkeeping decides about the channel's session: which branch begins it, on which terms it goes on, which
 * branch tells of it, and who gets a seat if it has a limit. Soft state, built from what the branches report; nothing is
 * decided before all of them are known. Not thread safe.
 */
final class SessionDesk {

    private static final class Branch {
        private final long life;
        private long report;
        /** Null until its first report is whole. */
        private @Nullable SessionPhase phase;
        private boolean teller;
        private boolean heir;
        private boolean resigned;
        /** Of the session as it is open there. */
        private SessionTerms terms = SessionTerms.NONE;
        private final Set<ConnectionId> seats = new HashSet<>();
        /** Of a report whose pages are still arriving. */
        private Set<ConnectionId> arriving = new HashSet<>();
        private int pages;

        private Branch(long life) {
            this.life = life;
        }
    }

    private final ChannelBook book;
    private final RandomGenerator random;
    private final Predicate<NodeRef> relays;
    private final BiConsumer<NodeRef, HubNews> send;
    private final Map<NodeRef, Branch> branches = new LinkedHashMap<>();
    /** How many branches hold each seat: two while its member moves. */
    private final Map<ConnectionId, Integer> holders = new HashMap<>();
    private Optional<SessionTerms> terms = Optional.empty();
    private Optional<NodeRef> opener = Optional.empty();
    /** The node that was last chosen to report the session. */
    private Optional<NodeRef> reporter = Optional.empty();
    /** An id that may have begun before. A node or standby may still continue it, but none may begin it again. */
    private Optional<SessionId> used = Optional.empty();

    /** @param relays whether a node shares sessions with others; one that does not may never send a report */
    SessionDesk(ChannelBook book, BiConsumer<NodeRef, HubNews> send, Predicate<NodeRef> relays,
            RandomGenerator random) {
        this.relays = relays;
        this.random = random;
        this.book = book;
        this.send = send;
    }

    /**
     * A branch that is known has told something.
     *
     * @param known whether all branches are, which is enough to count seats
     * @param settled whether their session reports are known, too
     * @param session the channel's
     * @return the channel's session from now on
     */
    Optional<SessionId> heard(NodeRef node, BranchNews.OfSession news, boolean known, boolean settled,
            Optional<SessionId> session) {
        Optional<SessionId> next = session;
        if (news instanceof BranchNews.SessionState state && reported(node, state)) {
            next = session.map(id -> settle(settled, id));
        } else if (news instanceof BranchNews.SessionFailed failed) {
            next = failed(node, failed) ? Optional.of(tellNext()) : session;
        } else if (news instanceof BranchNews.SeatsWanted wanted && known) {
            wanted(node, wanted);
        } else if (news instanceof BranchNews.SeatLeft left) {
            left(node, left);
        }
        return next;
    }

    /** Notes an id that may have begun before, so that an opener gets another one. */
    void used(SessionId session) {
        used = Optional.of(session);
    }

    /** Whether all pages are there. */
    private boolean reported(NodeRef node, BranchNews.SessionState news) {
        Branch branch = branches.get(node);
        if (branch == null || branch.life != news.life()) {
            Optional.ofNullable(branch).ifPresent(this::freeAll);
            branch = new Branch(news.life());
            branches.put(node, branch);
        }
        if (news.part().first()) {
            branch.arriving = new HashSet<>();
            branch.pages = 0;
        }
        if (news.part().page() != branch.pages) {
            return false;
        }
        branch.pages++;
        branch.arriving.addAll(news.seats());
        if (!news.part().last()) {
            return false;
        }
        BranchNews.Standing standing = news.standing();
        branch.report = news.report();
        branch.phase = standing.phase();
        branch.teller = standing.teller();
        branch.heir = standing.heir();
        branch.resigned = standing.resigned();
        freeAll(branch);
        for (ConnectionId id : branch.arriving) {
            take(branch, id);
        }
        branch.arriving = new HashSet<>();
        branch.terms = standing.terms();
        if (standing.phase() == SessionPhase.OPEN) {
            terms = Optional.of(terms.orElse(branch.terms).learned(branch.terms));
            opener = opener.filter(other -> !other.equals(node));
        } else if (standing.phase() == SessionPhase.ASKING && opener.isEmpty()) {
            opener = Optional.of(node);
        } else if (standing.phase() == SessionPhase.IDLE) {
            opener = opener.filter(other -> !other.equals(node));
        }
        return true;
    }

    /** Whether it was this branch's to begin the session. */
    private boolean failed(NodeRef node, BranchNews.SessionFailed news) {
        Branch branch = branches.get(node);
        return branch != null && branch.life == news.life() && terms.isEmpty();
    }

    /** Whoever waited for the session is refused; who waits from now on reports again. */
    private SessionId tellNext() {
        SessionId next = SessionId.random(random);
        opener = Optional.empty();
        branches.forEach((node, branch) -> {
            branch.phase = SessionPhase.IDLE;
            send.accept(node, new HubNews.SessionFailed(branch.life, next));
        });
        return next;
    }

    /** Seats for those who want them, as far as they go; the others are refused. */
    private void wanted(NodeRef node, BranchNews.SeatsWanted news) {
        Branch branch = branches.get(node);
        if (terms.isEmpty() || branch == null || branch.life != news.life()
                || branch.report != news.report()) {
            return;
        }
        List<ConnectionId> given = new ArrayList<>();
        List<ConnectionId> refused = new ArrayList<>();
        int others = unreported().mapToInt(ChannelBook.Held::connections).sum()
                + (int) book.pending().filter(id -> !holders.containsKey(id)).count();
        for (ConnectionId id : news.connections()) {
            if (branch.seats.contains(id)) {
                given.add(id);
            } else if (terms.get().admits(holders.size() + others)) {
                take(branch, id);
                given.add(id);
            } else {
                refused.add(id);
            }
        }
        send.accept(node, new HubNews.Seats(branch.life, branch.report, given, refused));
    }

    boolean hasAllReports() {
        return unreported().noneMatch(held -> relays.test(held.node()));
    }

    /** The nodes that have sent their summary but not yet the report with their seats. */
    private Stream<ChannelBook.Held> unreported() {
        return book.branches().stream().filter(held -> {
            Branch branch = branches.get(held.node());
            return branch == null || branch.life != held.life() || branch.phase == null;
        });
    }

    private void left(NodeRef node, BranchNews.SeatLeft news) {
        Branch branch = branches.get(node);
        if (branch != null && branch.life == news.life()) {
            free(branch, news.connection());
        }
    }

    /** Who moves has a seat already, which the branch that he has left gives back when it has heard of this. */
    void arrived(NodeRef node, List<Arrived> members) {
        Branch branch = branches.get(node);
        if (branch != null && branch.terms.limited()) {
            members.forEach(each -> take(branch, each.connection()));
        }
    }

    private void take(Branch branch, ConnectionId id) {
        if (branch.seats.add(id)) {
            holders.merge(id, 1, Integer::sum);
        }
    }

    private void free(Branch branch, ConnectionId id) {
        if (branch.seats.remove(id)) {
            holders.merge(id, -1, Integer::sum);
            holders.remove(id, 0);
        }
    }

    private void freeAll(Branch branch) {
        List.copyOf(branch.seats).forEach(id -> free(branch, id));
    }

    /** A branch is no more; {@link #settle} is to follow. */
    void gone(NodeRef node) {
        Optional.ofNullable(branches.remove(node)).ifPresent(this::freeAll);
        opener = opener.filter(other -> !other.equals(node));
        if (branches.isEmpty()) {
            terms = Optional.empty();
        }
    }

    boolean isOpening() {
        return opener.isPresent();
    }

    /** Empty until the session has begun. */
    Optional<SessionTerms> terms() {
        return terms;
    }

    /** {@link #settle} has to follow. */
    void changeTerms(UnaryOperator<SessionTerms> change) {
        terms = terms.map(change);
    }

    /**
     * Decides what is to be decided, and tells those who wait or know other terms.
     *
     * @param known whether all branches are
     * @param current the channel's session
     * @return the channel's session from now on
     */
    SessionId settle(boolean known, SessionId current) {
        SessionId session = known && terms.isEmpty() && opener.isEmpty() ? chooseOpener(current) : current;
        branches.forEach((node, branch) -> {
            boolean outdated = branch.phase == SessionPhase.OPEN
                    && terms.filter(now -> !branch.terms.updatedBy(now).equals(branch.terms)).isPresent();
            if (branch.phase == SessionPhase.WAITING || outdated) {
                answer(node, branch, session);
            }
        });
        if (known && terms.isPresent()) {
            chooseTeller();
        }
        return session;
    }

    /** Returns the id to begin with. */
    private SessionId chooseOpener(SessionId current) {
        Optional<NodeRef> waiting = branches.entrySet().stream()
                .filter(each -> each.getValue().phase == SessionPhase.WAITING)
                .map(Map.Entry::getKey).findFirst();
        if (waiting.isEmpty()) {
            return current;
        }
        // A node with participants has the session already, and its report is late or lost.
        List<ChannelBook.Held> silent = unreported().filter(held -> relays.test(held.node())
                && (held.connections() > 0 || book.pending().findAny().isPresent())).toList();
        if (!silent.isEmpty()) {
            silent.forEach(held -> send.accept(held.node(), new HubNews.AttachAgain(held.life())));
            return current;
        }
        opener = waiting;
        SessionId session = used.equals(Optional.of(current)) ? SessionId.random(random) : current;
        used(session);
        return session;
    }

    /** Whether another branch tells of the session. */
    boolean toldBesides(NodeRef node) {
        return branches.entrySet().stream().anyMatch(each -> each.getValue().teller && !each.getKey().equals(node));
    }

    private void answer(NodeRef node, Branch branch, SessionId session) {
        if (terms.isPresent()) {
            send.accept(node, new HubNews.SessionOpen(branch.life, session, terms.get()));
        } else if (opener.filter(node::equals).isPresent()) {
            send.accept(node, new HubNews.OpenSession(branch.life, session));
        } else {
            send.accept(node, new HubNews.SessionOpening(branch.life));
        }
    }

    private Optional<NodeRef> firstOpen(Predicate<Branch> suits) {
        return branches.entrySet().stream()
                .filter(each -> each.getValue().phase == SessionPhase.OPEN && suits.test(each.getValue()))
                .map(Map.Entry::getKey).findFirst();
    }

    /** There is one. Of two after a partition the present one stays, because a change leaves a moment without any. The next one knows most of the session. */
    private void chooseTeller() {
        Optional<NodeRef> teller = branches.entrySet().stream().filter(each -> each.getValue().teller)
                .map(Map.Entry::getKey).min(Comparator.comparing((NodeRef node) -> !reporter.equals(Optional.of(node)))
                        .thenComparing(NodeRef::name));
        if (teller.isEmpty()) {
            teller = firstOpen(branch -> branch.heir).or(() -> firstOpen(branch -> branch.resigned))
                    .or(() -> firstOpen(branch -> true));
        }
        reporter = teller;
        NodeRef chosen = teller.orElse(null);
        branches.forEach((node, branch) -> {
            boolean tells = node.equals(chosen);
            if (branch.teller != tells) {
                branch.teller = tells;
                send.accept(node, new HubNews.Teller(branch.life, tells));
            }
        });
    }
}
