package starling.media.actor.connection.standby;

import akka.actor.typed.ActorRef;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import starling.media.actor.command.ConnectionCommand;

/** Limits the takeovers that run at once. If a thousand began together, all would finish late. Not thread safe. */
@NullMarked
public final class TakeoverQueue {
    public static final int MAX_RUNNING = 32;

    private final Set<ActorRef<ConnectionCommand>> queued = new LinkedHashSet<>();
    private final Set<ActorRef<ConnectionCommand>> running = new HashSet<>();

    void add(ActorRef<ConnectionCommand> standby) {
        if (!running.contains(standby)) {
            queued.add(standby);
            startNext();
        }
    }

    void remove(ActorRef<ConnectionCommand> standby) {
        queued.remove(standby);
        running.remove(standby);
        startNext();
    }

    boolean hasBacklog() {
        return !queued.isEmpty();
    }

    private void startNext() {
        if (running.size() < MAX_RUNNING && hasBacklog()) {
            ActorRef<ConnectionCommand> next = queued.iterator().next();
            queued.remove(next);
            running.add(next);
            next.tell(new StandbyActor.Begin());
        }
    }
}
