package starling.media.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Role;
import starling.media.port.Clocks;

class EndLogTest {

    private static final ChannelId ROOM = new ChannelId("room");
    private static final ChannelId HALL = new ChannelId("hall");
    private static final ClientId ADA = new ClientId("ada");
    private static final ClientId BOB = new ClientId("bob");

    private final SplittableRandom random = new SplittableRandom(1);
    private long millis = 100;
    /** More than a page of them share a millisecond. */
    private int dismissals;
    private final Clocks clocks = new Clocks(() -> millis * 1_000_000, () -> Instant.ofEpochMilli(millis));
    private final EndLog log = new EndLog(clocks);

    @Test
    void shouldForgetTheOldestDismissalButNotForOrders() {
        millis = 200;
        List<ConnectionId> dismissed = Stream.generate(() -> dismiss(ROOM)).limit(EndLog.CAPACITY).toList();
        millis = 100;
        ConnectionId oldest = dismiss(ROOM); // a copy arrives after newer ends
        for (int i = 0; i <= EndLog.CAPACITY; i++) {
            order(MemberSelection.of(HALL, new ClientId("made up " + i)), true);
        }

        assertEquals(Optional.empty(), log.reason(ROOM, oldest));
        assertTrue(dismissed.stream().allMatch(id -> log.reason(ROOM, id).equals(Optional.of("REMOVED"))));
        assertEquals(Optional.empty(), log.reason(HALL, dismissed.get(1)));
        assertEquals(EndLog.CAPACITY, log.ordersSince(HALL, 0).size());
    }

    @Test
    void shouldRevokeOnlyTheEarlierTicketsThatAnOrderSelects() {
        order(MemberSelection.of(ROOM, ADA), true);
        order(MemberSelection.of(ROOM, Role.RECVONLY), true);
        order(MemberSelection.of(ROOM, ConnectionId.random(random, 1)), true);
        log.add(new EndOrder(MemberSelection.all(ROOM), Optional.of(SessionId.random(random)), "", false), true);
        order(MemberSelection.all(HALL), true);

        assertTrue(log.isRevoked(ROOM, ADA, 100));
        assertFalse(log.isRevoked(ROOM, ADA, 101));
        assertFalse(log.isRevoked(ROOM, BOB, 100));
        assertTrue(log.isRevoked(HALL, BOB, 100));
    }

    @Test
    void shouldPassOnOnlyTimelyOrdersWithTheirAge() {
        EndOrder first = order(MemberSelection.of(ROOM, ADA), true);
        millis += 10;
        EndOrder late = order(MemberSelection.of(ROOM, BOB), false);
        dismiss(ROOM);
        millis += 10;

        assertEquals(List.of(new EndOrder.Aged(first, 20)), log.recentOrders(List.of(ROOM, HALL)));
        assertEquals(List.of(late), log.ordersSince(ROOM, 105_000_000));
    }

    @Test
    void shouldCopyItselfInPagesWhileItGrows() {
        order(MemberSelection.of(HALL, ADA), true);
        order(MemberSelection.of(HALL, BOB), false);
        List<ConnectionId> dismissed = Stream.generate(() -> dismiss(ROOM)).limit(3_000).toList();
        EndLog copy = new EndLog(clocks);
        int pages = 0;
        for (Optional<EndLog.End> after = Optional.empty(); pages == 0 || after.isPresent(); pages++) {
            EndLog.Page page = log.page(after);
            page.ends().forEach(copy::add);
            after = Optional.of(page.ends().get(page.ends().size() - 1)).filter(any -> !page.last());
            dismiss(ROOM);
        }

        assertTrue(pages > 1);
        assertTrue(dismissed.stream().allMatch(id -> copy.reason(ROOM, id).isPresent()));
        assertEquals(List.of(true, false), List.of(copy.isRevoked(HALL, ADA, 0), copy.isRevoked(HALL, BOB, 0)));
        assertEquals(List.of(), copy.ordersSince(HALL, 0), "a standby must not apply an old order");
    }

    private EndOrder order(MemberSelection selection, boolean timely) {
        EndOrder order = new EndOrder(selection, Optional.empty(), "", false);
        log.add(order, timely);
        return order;
    }

    private ConnectionId dismiss(ChannelId channel) {
        ConnectionId id = ConnectionId.random(random, 1);
        log.add(new EndLog.End(
                new MemberSelection(channel, Optional.of(new ClientId(id.value())), Optional.of(id), Optional.empty()),
                "REMOVED", millis + dismissals++ / 1_500));
        return id;
    }
}
