package starling.media.features.speech;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.SessionTerms;
import starling.core.member.SpeechMessages;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.StateMessages;
import starling.media.feature.ChannelFeature;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorPart;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;
import starling.media.port.ChannelReport;
import starling.media.streaming.AudioStreamingPort;

/** Streams the audio of the senders here to the speech gateway, and delivers the results of all nodes to the subscribers here. */
public final class LocalSpeech implements LocalPart {

    /** Whether the channel's audio is streamed. */
    static final StateKey<Boolean> STATE = new StateKey<>(StateMessages.STREAMING, false, String::valueOf,
            text -> Optional.of(Boolean.valueOf(text)));
    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalSpeech::new, STATE)
            .withCoordinator(LocalSpeech::relay);

    private final LocalChannel channel;
    private final AudioStreamingPort streams;
    private final Replica<Boolean> on;
    private final Set<ConnectionId> streamed = new HashSet<>();

    private LocalSpeech(LocalChannel channel) {
        this.channel = channel;
        this.streams = channel.node().streams();
        this.on = channel.state(STATE).onChange(this::changed);
    }

    private static CoordinatorPart relay(Coordinator coordinator) {
        return (from, news) -> {
            if (news instanceof BranchNews.ToListeners result) {
                coordinator.locals().stream().filter(to -> !to.node().equals(from.node()))
                        .forEach(to -> coordinator.send(to, new HubNews.ToListeners(result.json(), result.push())));
            }
        };
    }

    private void changed(boolean before, boolean now) {
        if (now && !before) {
            if (channel.reportsSession()) {
                report("audio-streaming.started", Optional.empty(), Json.object());
            }
            channel.participants().announcedHere().forEach(this::connected);
        } else if (before && !now) {
            stop(channel.reportsSession());
        }
    }

    @Override
    public void terms(SessionTerms terms) {
        on.initialize(terms.audioStreaming());
    }

    @Override
    public void received(HubNews news) {
        if (news instanceof HubNews.ToListeners result) {
            deliver(result.json(), result.push());
        } else if (news instanceof HubNews.Streaming) {
            on.publish(); // a coordinator of the first release relays results only to nodes that have answered
        }
    }

    @Override
    public void connected(Participant.Local participant) {
        if (!on.value()) {
            return;
        }
        Member speaker = participant.member();
        streamed.add(speaker.connectionId());
        streams.begin(speaker, channel.session(), new AudioStreamingPort.Listener() {
            @Override
            public void onResult(JsonText result) {
                channel.execute(() -> spread(SpeechMessages.result(speaker.connectionId(), result), true));
            }

            @Override
            public void onFailed(String reason, boolean retrying) {
                channel.execute(() -> failed(speaker, reason, retrying));
            }
        });
    }

    @Override
    public void arrived(Participant.Local participant) {
        connected(participant);
    }

    @Override
    public void left(ConnectionId id) {
        if (streamed.remove(id)) {
            streams.end(id);
        }
    }

    @Override
    public void departed(ConnectionId id) {
        left(id);
    }

    @Override
    public void closed(boolean sessionEnds) {
        stop(sessionEnds && on.value());
    }

    private void stop(boolean reported) {
        if (reported) {
            report("audio-streaming.stopped", Optional.empty(), Json.object());
        }
        List.copyOf(streamed).forEach(this::left);
    }

    private void failed(Member speaker, String reason, boolean retrying) {
        report(SpeechMessages.FAILED, Optional.of(speaker),
                Json.object().put("reason", reason).put("retrying", retrying));
        spread(SpeechMessages.failed(speaker.connectionId(), channel.node().clocks().instant()), false);
    }

    private void spread(String json, boolean push) {
        deliver(json, push);
        if (channel.hasOtherNodes()) {
            channel.node().cluster().tell(new BranchNews.ToListeners(channel.id(), channel.life(), json, push));
        }
    }

    private void deliver(String json, boolean push) {
        if (push || channel.node().settings().signaling().notifies()) {
            ConnectionCommand message = push
                    ? new ConnectionCommand.Pushed(json)
                    : new ConnectionCommand.Notified(json);
            channel.participants().announcedHere().stream().filter(each -> streams.isSubscribed(each.id()))
                    .forEach(each -> each.send(message));
        }
    }

    private void report(String type, Optional<Member> speaker, ObjectNode data) {
        channel.node().events()
                .reported(new ChannelReport.Streamed(channel.id(), type, channel.session(), speaker, JsonText.of(data),
                        channel.node().clocks().instant()));
    }
}
