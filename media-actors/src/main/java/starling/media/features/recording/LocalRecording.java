package starling.media.features.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.member.RecordingOrder;
import starling.core.member.SessionTerms;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.channel.StateMessages;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;
import starling.media.move.ChannelTies;
import starling.media.port.ChannelReport;
import starling.media.port.NodeContext;

/** Records every sender on this node that has not blocked it, while the channel is recorded. */
public final class LocalRecording implements LocalPart {

    /** The text of the channel's {@link RecordingOrder}; empty if it is not recorded. */
    static final StateKey<String> STATE = new StateKey<>(StateMessages.RECORDING, "", Function.identity(),
            Optional::of);
    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalRecording::new, STATE);

    private static final Logger LOG = LoggerFactory.getLogger(LocalRecording.class);

    /** Migration state: the instant at which the old node's files end and the new node's begin. */
    private static final String HANDOVER = "recording-handover";

    private final LocalChannel channel;
    private final NodeContext node;
    private final Participants participants;
    private final Replica<String> state;
    private Optional<Recording> running = Optional.empty();
    /** The last order received, even if it has expired. */
    private Optional<RecordingId> latest = Optional.empty();
    private boolean otherNodes;
    /** Of the participants that have begun to migrate away. */
    private final Map<ConnectionId, Instant> leaving = new HashMap<>();
    /** Of the participant that is between {@link #imported} and {@link #arrived}. */
    private @Nullable Instant arriving;

    private LocalRecording(LocalChannel channel) {
        this.channel = channel;
        this.node = channel.node();
        this.participants = channel.participants();
        this.state = channel.state(STATE).onChange((before, now) -> changed(RecordingOrder.parse(now)));
    }

    @Override
    public void terms(SessionTerms terms) {
        state.initialize(terms.recording());
    }

    private void changed(Optional<RecordingOrder> order) {
        Optional<RecordingId> id = order.map(RecordingOrder::id);
        if (!id.equals(latest)) { // the end of a known order is settled, even if the wall clock was set since
            latest = id;
            stop(channel.reportsSession());
            order.filter(each -> !each.isExpired(node.clocks().instant())).ifPresent(this::start);
        }
    }

    private void start(RecordingOrder order) {
        running = Optional.of(new Recording(channel.id(), order));
        channel.showRecording(Optional.of(order));
        if (channel.reportsSession()) {
            ObjectNode data = Json.object().put("channel_id", channel.id().value());
            order.putInto(data);
            node.events()
                    .reported(new ChannelReport.Recorded(channel.id(), "recording.started", JsonText.of(data),
                            Optional.empty(),
                            node.clocks().instant()));
        }
        order.expires().ifPresent(end -> channel.schedule(this, Duration.between(node.clocks().instant(), end),
                () -> stop(channel.reportsSession())));
        participants.announcedHere().forEach(this::connected);
        participants.announced().forEach(this::locatedElsewhere);
        checkOtherNodes();
    }

    /** @param reported whether it is over on all nodes, and this node has to write the report */
    private void stop(boolean reported) {
        channel.cancel(this);
        running.ifPresent(recording -> {
            participants.announcedHere().forEach(each -> notify(each, "recording.stopped", recording.order()));
            node.recorder().close(recording, reported);
        });
        running = Optional.empty();
        channel.showRecording(Optional.empty());
    }

    @Override
    public void received(HubNews news) {
        if (news instanceof HubNews.Listing || news instanceof HubNews.Teller) {
            checkOtherNodes();
        }
        updateOtherNodes();
    }

    @Override
    public void received(BranchCommand command) {
        updateOtherNodes();
    }

    private void updateOtherNodes() {
        if (otherNodes != channel.hasOtherNodes()) {
            otherNodes = !otherNodes;
            markShared();
        }
    }

    /** Only the coordinator knows whether local channels without participants have ended. Only the reporting node needs to know. */
    private void checkOtherNodes() {
        boolean alone = participants.announcedSize() == participants.announcedHere().size();
        if (running.isPresent() && otherNodes && alone && channel.reportsSession()) {
            channel.refreshOtherNodes();
        }
    }

    /** If this node dies, another node of the channel writes the report, if there is one. */
    private void markShared() {
        running.ifPresent(recording -> node.recorder().shared(recording, otherNodes));
    }

    @Override
    public void connected(Participant.Local participant) {
        running.ifPresent(recording -> notify(participant, "recording.started", recording.order()));
        record(participant, null);
    }

    @Override
    public Optional<FeatureState> freezing(ConnectionId id) {
        return running.map(recording -> {
            Instant handover = recording.handoverAfter(node.clocks().instant());
            leaving.put(id, handover);
            return new FeatureState(HANDOVER, 0, handover.toString());
        });
    }

    @Override
    public void stayed(ConnectionId id) {
        leaving.remove(id);
    }

    @Override
    public void imported(Participant.Local participant, ChannelTies ties) {
        try {
            arriving = ties.state(HANDOVER).map(handover -> Instant.parse(handover.text())).orElse(null);
        } catch (DateTimeParseException e) {
            arriving = null; // the files begin at a whole second, as after a takeover
        }
    }

    @Override
    public void arrived(Participant.Local participant) {
        record(participant, arriving);
    }

    private void record(Participant.Local participant, @Nullable Instant handover) {
        Member member = participant.member();
        if (running.isPresent() && node.settings().signaling().standby()) {
            node.recorder().mayContinue(running.get(), member.connectionId(), participant.moves());
            markShared();
        }
        if (running.isPresent() && !member.formats().isEmpty() && !member.capabilities().recordingBlock()) {
            if (member.encrypted()) {
                LOG.warn(
                        "RECORDING-SKIPPED | channel_id={} connection_id={} is end-to-end encrypted, so the node cannot record it",
                        channel.id(), member.connectionId());
                return;
            }
            node.recorder().resume(running.get(), member, participant.moves(), handover);
            markShared();
        }
    }

    @Override
    public void locatedElsewhere(Participant participant) {
        NodeLife other = participant.node();
        if (running.isPresent() && other != null && !participant.member().formats().isEmpty()
                && !participant.member().encrypted()) {
            node.recorder().elsewhere(running.get(),
                    new RecordedElsewhere(participant.member(), other, participant.moves()));
            markShared();
        }
    }

    @Override
    public void left(ConnectionId id) {
        leaving.remove(id);
        running.ifPresent(recording -> node.recorder().end(id));
        running.ifPresent(recording -> node.recorder().left(recording, id));
    }

    @Override
    public void departed(ConnectionId id) {
        Instant handover = leaving.remove(id);
        running.ifPresent(recording -> node.recorder().movedAway(id, handover));
        running.ifPresent(recording -> node.recorder().left(recording, id));
    }

    @Override
    public void closed(boolean sessionEnds) {
        stop(sessionEnds);
    }

    private void notify(Participant.Local participant, String type, RecordingOrder order) {
        if (node.settings().signaling().notifies()) {
            participant.send(new ConnectionCommand.Notified(
                    Notify.recording(type, order.session(), order.id(), node.clocks().instant())));
        }
    }
}
