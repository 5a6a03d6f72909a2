package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.SpeechMessages;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.port.ChannelReport;
import starling.media.streaming.AudioStreamingPort;

/**
 * Audio streaming as a channel's branch carries it out: the members here are streamed from here, and get the results of all nodes. The
 * channel's bookkeeping says whether it is on, and passes results between branches. Part of {@link BranchActor}.
 */
final class BranchStreaming {
    /** What the gateway has said of a member here. */
    record Result(ConnectionId speaker, JsonText result) implements BranchCommand {}

    /** The stream of a member here has broken. */
    record Failed(Member speaker, String reason, boolean retrying) implements BranchCommand {}

    private final BranchContext branch;
    private final AudioStreamingPort streams;
    private final ChannelMembers members;
    private final ChannelReports reports;
    private boolean on;
    private long revision;
    /** Whether the bookkeeping knows of audio streaming: one on an older node would warn of each result. */
    private boolean understood;
    private boolean toldSinceSummary;

    BranchStreaming(BranchContext branch, ChannelMembers members, ChannelReports reports) {
        this.branch = branch;
        this.streams = branch.node().streams();
        this.members = members;
        this.reports = reports;
    }

    /** Whatever the bookkeeping says; older news changes nothing. */
    void heard(HubNews news) {
        if (news instanceof HubNews.Streaming now && now.life() == branch.life()) {
            understood = true;
            toldSinceSummary = true;
            if (now.revision() >= revision) {
                revision = now.revision();
                change(now.on());
            }
            tellBookkeeping(); // by which it knows that results are understood here
        } else if (news instanceof HubNews.ToListeners message) {
            deliver(message.json(), message.push());
        } else if (news instanceof HubNews.Attached) {
            understood = toldSinceSummary;
        }
    }

    /** The session begins, on all nodes alike. */
    void begin(boolean streamed) {
        if (revision == 0 && streamed) {
            revision = 1;
            change(true);
            tellBookkeeping();
        }
    }

    /** The branch is about to send its summary, perhaps to another bookkeeping than before. */
    void beforeSummary() {
        toldSinceSummary = false;
        tellBookkeeping();
    }

    private void tellBookkeeping() {
        if (revision > 0) {
            branch.node().cluster().tell(new BranchNews.Streaming(branch.channel(), branch.life(), revision, on));
        }
    }

    private void change(boolean next) {
        if (!next) {
            end(reports.isTeller());
        } else if (!on) {
            on = true;
            if (reports.isTeller()) {
                report("audio-streaming.started", Optional.empty(), Json.object());
            }
            members.announcedHere().forEach(this::arrived);
        }
    }

    /** A member's media is up, or it has moved here. */
    void arrived(ChannelMembers.Entry entry) {
        if (!on) {
            return;
        }
        Member member = entry.member;
        ActorRef<BranchCommand> self = branch.self();
        streams.begin(member, reports.sessionId(), new AudioStreamingPort.Listener() {
            @Override
            public void onResult(JsonText result) {
                self.tell(new Result(member.connectionId(), result));
            }

            @Override
            public void onFailed(String reason, boolean retrying) {
                self.tell(new Failed(member, reason, retrying));
            }
        });
    }

    /** A member of this node is gone, or goes on on another one. */
    void left(ConnectionId connection) {
        if (on) {
            streams.end(connection);
        }
    }

    /** @param reported whether it is over everywhere, and that is for this node to tell */
    void end(boolean reported) {
        if (on && reported) {
            report("audio-streaming.stopped", Optional.empty(), Json.object());
        }
        members.announcedHere().forEach(entry -> left(entry.member.connectionId()));
        on = false;
    }

    /** @param others whether the channel has other branches */
    void result(Result message, boolean others) {
        spread(SpeechMessages.result(message.speaker(), message.result()), true, others);
    }

    void failed(Failed message, boolean others) {
        report(SpeechMessages.FAILED, Optional.of(message.speaker()),
                Json.object().put("reason", message.reason()).put("retrying", message.retrying()));
        spread(SpeechMessages.failed(message.speaker().connectionId(), branch.node().clocks().instant()), false,
                others);
    }

    private void spread(String json, boolean push, boolean others) {
        deliver(json, push);
        if (others && understood) {
            branch.node().cluster().tell(new BranchNews.ToListeners(branch.channel(), branch.life(), json, push));
        }
    }

    private void deliver(String json, boolean push) {
        if (!push && !branch.node().settings().signaling().notifies()) {
            return;
        }
        ConnectionCommand message = push ? new ConnectionCommand.Pushed(json) : new ConnectionCommand.Notified(json);
        members.announcedHere().stream().filter(entry -> streams.isSubscribed(entry.member.connectionId()))
                .forEach(entry -> entry.actor.tell(message));
    }

    private void report(String type, Optional<Member> speaker, ObjectNode data) {
        branch.node().events().reported(new ChannelReport.Streamed(branch.channel(), type, reports.sessionId(), speaker,
                JsonText.of(data), branch.node().clocks().instant()));
    }
}
