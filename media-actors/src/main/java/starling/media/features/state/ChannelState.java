package starling.media.features.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.Notify;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.FeatureState;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Replica;
import starling.media.move.ChannelTies;

/** Sends the state that the application defines for a channel to the clients on this node ({@code docs/channel-state.md}). */
public final class ChannelState implements LocalPart {

    /** The limit of the state as UTF-8 without white space. Every client gets all of it with each change. */
    public static final int MAX_BYTES = 4096;
    public static final ChannelFeature FEATURE = ChannelFeature.of(ChannelState::new, ChangeState.STATE)
            .withRequest("channel-state.change", ChangeState.class, ChangeState.Outcome.class);

    /** Changes that follow an event within this time are merged into one event. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    /** Lengthens the interval in a large channel, so that the node sends 2,000 events a second for it at most. */
    private static final Duration INTERVAL_PER_CLIENT = Duration.ofNanos(500_000);

    private final LocalChannel channel;
    private final Replica<JsonText> state;
    /** Clients that have just joined or migrated here, with the version that they know. They are notified after their {@code connection.created}. */
    private final Map<Participant.Local, Long> joining = new HashMap<>();
    /** What the other clients here know. Null until the state is first set. */
    private @Nullable FeatureState notified;

    private ChannelState(LocalChannel channel) {
        this.channel = channel;
        this.state = channel.state(ChangeState.STATE).onChange((before, now) -> notifyClients());
    }

    private void notifyClients() {
        FeatureState now = state.snapshot();
        if (now.equals(notified) || channel.isScheduled(this)) {
            return;
        }
        notified = now;
        Collection<? extends Participant.Local> clients = channel.participants().announcedHere();
        send(now, clients.stream().filter(client -> !joining.containsKey(client)).toList());
        Duration interval = INTERVAL_PER_CLIENT.multipliedBy(clients.size());
        channel.schedule(this, interval.compareTo(MIN_INTERVAL) > 0 ? interval : MIN_INTERVAL, this::notifyClients);
    }

    @Override
    public void connected(Participant.Local participant) {
        joining.put(participant, 0L);
    }

    @Override
    public Snapshot export(Snapshot snapshot) {
        return notified == null ? snapshot : snapshot.with(snapshot.ties().with(notified));
    }

    @Override
    public void imported(Participant.Local participant, ChannelTies ties) {
        Optional<FeatureState> known = ties.state(ChangeState.STATE.name());
        joining.put(participant, known.map(FeatureState::revision).orElse(0L));
        known.ifPresent(state::merge);
    }

    @Override
    public void afterFlush() {
        FeatureState now = notified;
        if (now != null) {
            send(now, joining.entrySet().stream().filter(client -> client.getValue() < now.revision())
                    .map(Map.Entry::getKey).toList());
        }
        joining.clear();
    }

    private void send(FeatureState now, List<? extends Participant.Local> clients) {
        if (clients.isEmpty() || !channel.node().settings().signaling().notifies()) {
            return;
        }
        ObjectNode event = Notify.event("channel_state.changed", channel.node().clocks().instant()).put("version",
                now.revision());
        JsonText.parse(now.text()).orElseThrow().putInto(event, "state");
        // The iOS and Android SDKs drop the two fields above, but pass this one on.
        ConnectionCommand message = new ConnectionCommand.Notified(Json.write(event.put("current_state", now.text())));
        clients.forEach(client -> client.send(message));
    }
}
