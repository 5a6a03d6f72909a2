package starling.core.turn;

import java.net.InetSocketAddress;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunReader;

/** What a client may ask for once it has shown its password: an allocation, more time for it, permissions and channels. */
final class TurnRequests {
    static final int FIRST_CHANNEL = 0x4000;
    static final int LAST_CHANNEL = 0x4FFF;
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final long DEFAULT_LIFETIME_SECONDS = 600;
    private static final long MAX_LIFETIME_SECONDS = 3600;
    private static final int UDP = 17;

    private final TurnSettings settings;
    private final StunReader reader;
    private final TurnReplies replies;
    private final TurnAllocations allocations;
    private final TurnAccess access;

    /** @param reader has the present request */
    TurnRequests(TurnSettings settings, StunReader reader, TurnReplies replies,
            TurnAllocations allocations, TurnAccess access) {
        this.settings = settings;
        this.reader = reader;
        this.replies = replies;
        this.allocations = allocations;
        this.access = access;
    }

    /** RFC 8656 section 7.2. */
    void onAllocate(TurnLane lane, long nowNanos) {
        TurnUser user = access.authenticate(lane, nowNanos);
        if (user == null) {
            return;
        }
        user.counters.receivedAllocateRequest++;
        TurnAllocation allocation = lane.allocation();
        if (allocation != null && isRepeated(allocation)) {
            sendAllocated(allocation, nowNanos);
            return;
        }
        int refusal = allocation != null ? 437 : refusalOfAllocate(user);
        if (refusal != 0) {
            user.counters.sentAllocateError++;
            access.refuse(lane, user, refusal);
            return;
        }
        allocation = allocations.add(user, lane, reader.transactionHigh(), reader.transactionLow(),
                nowNanos + lifetimeSeconds() * SECOND_NANOS);
        sendAllocated(allocation, nowNanos);
    }

    private boolean isRepeated(TurnAllocation allocation) {
        return allocation.transactionHigh == reader.transactionHigh()
                && allocation.transactionLow == reader.transactionLow();
    }

    private int refusalOfAllocate(TurnUser user) {
        int transport = reader.find(StunAttribute.REQUESTED_TRANSPORT);
        if (transport < 0 || reader.length(transport) != 4) {
            return 400;
        }
        if (reader.number(StunAttribute.REQUESTED_TRANSPORT, 0) >>> 24 != UDP) {
            return 442;
        }
        // A pair of ports has no meaning where no port is opened.
        if (reader.has(StunAttribute.RESERVATION_TOKEN) || reader.has(StunAttribute.EVEN_PORT)) {
            return 508;
        }
        if (user.peers.isOtherFamilyRequested(reader)) {
            return 440;
        }
        if (user.allocations.size() >= settings.maxAllocationsPerUser()) {
            return 486;
        }
        return allocations.isFull() ? 508 : 0;
    }

    private void sendAllocated(TurnAllocation allocation, long nowNanos) {
        allocation.user.counters.sentAllocateSuccess++;
        replies.allocated(allocation, Math.max(0, allocation.expiresNanos - nowNanos) / SECOND_NANOS);
    }

    private long lifetimeSeconds() {
        long asked = reader.number(StunAttribute.LIFETIME, DEFAULT_LIFETIME_SECONDS);
        return Math.max(DEFAULT_LIFETIME_SECONDS, Math.min(asked, MAX_LIFETIME_SECONDS));
    }

    /** RFC 8656 section 7.4. */
    void onRefresh(TurnLane lane, long nowNanos) {
        TurnUser user = access.authenticate(lane, nowNanos);
        if (user == null) {
            return;
        }
        user.counters.receivedRefreshRequest++;
        TurnAllocation allocation = access.own(user, lane);
        if (allocation == null) {
            user.counters.sentRefreshError++;
            return;
        }
        if (user.peers.isOtherFamilyRequested(reader)) {
            user.counters.sentRefreshError++;
            access.refuse(lane, user, 443);
            return;
        }
        long lifetime = reader.number(StunAttribute.LIFETIME, DEFAULT_LIFETIME_SECONDS) == 0 ? 0 : lifetimeSeconds();
        user.counters.sentRefreshSuccess++;
        replies.success().number(StunAttribute.LIFETIME, lifetime);
        replies.send(lane, user.key);
        if (lifetime == 0) {
            allocations.release(allocation);
        } else {
            allocation.expiresNanos = nowNanos + lifetime * SECOND_NANOS;
            allocations.wakeAt(allocation.expiresNanos);
        }
    }

    /** RFC 8656 section 10.2. */
    void onCreatePermission(TurnLane lane, long nowNanos) {
        TurnUser user = access.authenticate(lane, nowNanos);
        if (user == null) {
            return;
        }
        user.counters.receivedCreatePermissionRequest++;
        TurnAllocation allocation = access.own(user, lane);
        if (allocation == null) {
            user.counters.sentCreatePermissionError++;
            return;
        }
        int refusal = user.peers.refusal(reader);
        if (refusal != 0) {
            user.counters.sentCreatePermissionError++;
            access.refuse(lane, user, refusal);
            return;
        }
        allocation.permit(nowNanos + TurnAllocations.PERMISSION_NANOS);
        access.succeed(lane, user);
        user.counters.sentCreatePermissionSuccess++;
    }

    /** RFC 8656 section 12.2. */
    void onChannelBind(TurnLane lane, long nowNanos) {
        TurnUser user = access.authenticate(lane, nowNanos);
        if (user == null) {
            return;
        }
        user.counters.receivedChannelBindRequest++;
        TurnAllocation allocation = access.own(user, lane);
        if (allocation == null) {
            user.counters.sentChannelBindError++;
            return;
        }
        int refusal = user.peers.refusal(reader);
        int number = (int) (reader.number(StunAttribute.CHANNEL_NUMBER, 0) >>> 16);
        if (refusal == 0) {
            refusal = bind(allocation, number, nowNanos);
        }
        if (refusal != 0) {
            user.counters.sentChannelBindError++;
            access.refuse(lane, user, refusal);
            return;
        }
        access.succeed(lane, user);
        user.counters.sentChannelBindSuccess++;
    }

    private int bind(TurnAllocation allocation, int number, long nowNanos) {
        if (number < FIRST_CHANNEL || number > LAST_CHANNEL) {
            return 400;
        }
        InetSocketAddress peer = reader.xorAddress(reader.find(StunAttribute.XOR_PEER_ADDRESS));
        int index = allocation.user.peers.index(peer);
        if (index < 0) {
            return 403;
        }
        return allocations.bind(allocation, number, index, nowNanos) ? 0 : 400;
    }
}
