package starling.cluster.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.member.Role;
import starling.media.members.MemberSelection;

class DismissalsTest {
    @Test
    void shouldSendAllInBatchesAndForgetTheOldest() {
        List<Dismissals.Dismissal> sent = new ArrayList<>();
        List<Runnable> delayed = new ArrayList<>();
        Dismissals dismissals = new Dismissals(sent::addAll, delayed::add, InstantSource.system());
        ChannelId channel = new ChannelId("room");
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i <= Dismissals.CAPACITY; i++) {
            dismissals.publish(new Dismissals.Dismissal(channel, new ClientId("c" + i), ConnectionId.random(random, 1),
                    "REMOVED", i));
        }
        delayed.forEach(Runnable::run);
        dismissals.revoke(MemberSelection.of(channel, new ClientId("made up")));

        assertEquals(Dismissals.CAPACITY + 1, sent.size());
        assertEquals(Optional.empty(), dismissals.reason(channel, sent.get(0).connection()));
        assertEquals(Optional.of("REMOVED"), dismissals.reason(channel, sent.get(1).connection()));
        assertEquals(Dismissals.CAPACITY,
                sent.stream().filter(each -> dismissals.isRevoked(channel, each.client(), 0)).count());
    }

    @Test
    void shouldRevokeOnlyTheEarlierTicketsThatAnOrderSelects() {
        Dismissals dismissals = new Dismissals(batch -> {}, Runnable::run, () -> Instant.ofEpochMilli(100));
        ChannelId room = new ChannelId("room");
        ChannelId hall = new ChannelId("hall");
        ClientId ada = new ClientId("ada");
        ClientId bob = new ClientId("bob");
        dismissals.revoke(MemberSelection.of(room, ada));
        dismissals.revoke(MemberSelection.of(room, Role.RECVONLY));
        dismissals.revoke(MemberSelection.all(hall));

        assertTrue(dismissals.isRevoked(room, ada, 100));
        assertFalse(dismissals.isRevoked(room, ada, 101));
        assertFalse(dismissals.isRevoked(room, bob, 100));
        assertTrue(dismissals.isRevoked(hall, bob, 100));
    }
}
