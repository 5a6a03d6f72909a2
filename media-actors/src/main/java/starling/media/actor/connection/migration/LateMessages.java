package starling.media.actor.connection.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.json.JsonText;
import starling.core.member.CloseReason;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.media.move.Handover;
import starling.media.move.Late;

/** What is meant for a client whose node has fallen silent: it waits here until it is known which node goes on. For one thread. */
final class LateMessages {
    private static final Set<Label> PASSED_ON = Set.of(Label.NOTIFY, Label.PUSH, Label.RPC);
    /** What a client may have waiting on one node, too; more is lost. */
    private static final int MAX_MESSAGES = 1000;

    private final List<Effect> waiting = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();

    void add(Effect effect) {
        if (waiting.size() < MAX_MESSAGES || effect instanceof Effect.Close) {
            waiting.add(effect);
        }
    }

    /** The client is told this by this node after the move began, so that the next one is not to tell it again. */
    void told(Effect effect) {
        if (effect instanceof Effect.Send send && send.label() == Label.NOTIFY
                && heard.size() < ToldOnce.MAX_REMEMBERED) {
            ToldOnce.passage(send.json()).ifPresent(heard::add);
        }
    }

    /** See {@link Handover}. */
    List<String> heard() {
        return heard;
    }

    /** What has waited, for this node. */
    List<Effect> take() {
        List<Effect> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    /**
     * The same for the next one. Of the ends only that by an API call concerns it: the others are this node's, or it finds them by itself.
     *
     * @param apiReason of such a call
     */
    static Late late(List<Effect> effects, JsonText apiReason) {
        List<Late.Message> messages = new ArrayList<>();
        boolean disconnected = false;
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send && PASSED_ON.contains(send.label())) {
                messages.add(new Late.Message(send.label(), send.json()));
            }
            disconnected |= effect instanceof Effect.Close close && close.cause() == CloseReason.DISCONNECTED_API;
        }
        return new Late(messages, disconnected ? Optional.of(apiReason) : Optional.empty());
    }
}
