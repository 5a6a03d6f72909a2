package starling.partition.system;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A moment of a failure at which a schedule aims commands and joins. */
@NullMarked
public enum Window {
    /** At most a second before the fault. */
    BEFORE_FAULT,
    /** The node has failed, but is still a member. */
    BEFORE_REMOVAL,
    /** The node is removed, and a client of the channel has not arrived on its standby yet. */
    TAKEOVER_PENDING,
    /** The node is removed, and the channel waits for no takeover. */
    AFTER_TAKEOVER,
    /** At most a second after all nodes are members again. */
    AFTER_REJOIN;

    /** The window that a command really hit, whichever it was aimed at. */
    public static Optional<Window> of(Command command, History history) {
        long at = command.sent();
        long removed = history.removals.stream().mapToLong(History.Removal::at).min().orElse(History.NEVER);
        if (command.step() == Command.Step.LIST) {
            return Optional.empty(); // it only observes
        }
        if (at < history.firstFault()) {
            return Optional.of(BEFORE_FAULT).filter(window -> history.firstFault() - command.answered() <= 1_000);
        }
        if (removed == History.NEVER) {
            return Optional.empty();
        }
        if (at < removed) {
            return Optional.of(BEFORE_REMOVAL);
        }
        if (at >= history.rejoined) {
            return Optional.of(AFTER_REJOIN).filter(window -> at - history.rejoined <= 1_000);
        }
        boolean pending = history.clients(command.channel()).anyMatch(client -> client.isTakenOverAfter(at));
        return Optional.of(pending ? TAKEOVER_PENDING : AFTER_TAKEOVER);
    }
}
