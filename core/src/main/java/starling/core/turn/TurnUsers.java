package starling.core.turn;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Who may allocate, by name. */
final class TurnUsers {
    private final TurnAllocations allocations;
    private final Map<String, TurnUser> users = new HashMap<>();

    TurnUsers(TurnAllocations allocations) {
        this.allocations = allocations;
    }

    void add(String username, TurnUser user) {
        remove(username);
        users.put(username, user);
    }

    /** Null if there is none. */
    TurnUser get(String username) {
        return users.get(username);
    }

    /** Releases its allocations. */
    void remove(String username) {
        TurnUser user = users.remove(username);
        if (user == null) {
            return;
        }
        for (TurnAllocation allocation : List.copyOf(user.allocations)) {
            allocations.release(allocation);
        }
    }
}
