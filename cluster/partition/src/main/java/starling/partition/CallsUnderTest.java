package starling.partition;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * People who talk in the {@link MoveSchedule#CHANNELS}, two in each, by connections that can move; whose connection ends connects again.
 * Called from several threads.
 */
public interface CallsUnderTest {
    int PEOPLE = 2 * MoveSchedule.CHANNELS.size();

    /** @param receives whether it has had the other one's sound and picture within the last second */
    record Client(String channel, String connection, boolean receives) {}

    /** An established connection that its client has lost. */
    record Ended(String channel, String connection, String why) {}

    /**
     * @param clients those whose connections have had media, and have not ended
     * @param ended since the look before
     * @param moves that clients have followed since then
     */
    record Look(List<Client> clients, List<Ended> ended, int moves) {}

    /** @param settled whether nothing of it can be under way any more */
    record Moved(boolean settled, String text) {}

    /** How the clients are now. */
    Look look();

    /** The ids of the connections that this node says it has, established. */
    CompletionStage<Set<String>> established(int node);

    /** Completes when ICE begins anew for the next time at a client of the channel. */
    CompletionStage<Void> restarted(String channel);

    /** Completes normally. */
    CompletionStage<Moved> move(Action.Move move);
}
