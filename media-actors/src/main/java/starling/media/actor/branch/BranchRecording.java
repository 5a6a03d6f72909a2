package starling.media.actor.branch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.id.RecordingId;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.member.RecordingOrder;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.channel.RecordedElsewhere;
import starling.media.channel.Recording;
import starling.media.port.ChannelReport;

/**
 * The recording of a channel as its branch carries it out: of every member here that sends, unless it is left out. The channel's
 * bookkeeping keeps the order the same on all nodes. Part of {@link BranchActor}, whose timers it uses.
 */
final class BranchRecording {

    /** The recording has lasted as long as it may. */
    record Expired() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members;
    private final ChannelReports reports;
    private Optional<RecordingOrder> order = Optional.empty();
    /** The order heard last, even if it has ended by itself. */
    private Optional<RecordingId> latest = Optional.empty();
    private long revision;
    /** The channel has other branches, even if without members. */
    private boolean others;

    BranchRecording(BranchContext branch, ChannelMembers members, ChannelReports reports) {
        this.branch = branch;
        this.members = members;
        this.reports = reports;
    }

    /** What the bookkeeping says; older news changes nothing. */
    void adopt(HubNews.Recording news) {
        if (news.life() == branch.life() && news.revision() >= revision) {
            revision = news.revision();
            change(RecordingOrder.parse(news.order()));
        }
    }

    /** The session begins with this one, on all nodes alike. */
    void begin(String text) {
        if (revision == 0 && !text.isEmpty()) {
            revision = 1;
            change(RecordingOrder.parse(text));
        }
    }

    /** What the bookkeeping may have to be told; empty while there never was any. */
    Optional<BranchNews> news() {
        return revision == 0
                ? Optional.empty()
                : Optional.of(new BranchNews.Recording(branch.channel(), branch.life(), revision,
                        order.map(RecordingOrder::text).orElse("")));
    }

    private void change(Optional<RecordingOrder> told) {
        Optional<RecordingId> id = told.map(RecordingOrder::id);
        if (id.equals(latest)) {
            return; // when it ends is settled, even if the clock of day was set since
        }
        latest = id;
        Optional<RecordingOrder> next = told.filter(each -> !each.isExpired(branch.node().clocks().instant()));
        if (next.map(RecordingOrder::id).equals(order.map(RecordingOrder::id))) {
            return;
        }
        end(reports.isTeller());
        put(next);
        next.ifPresent(this::began);
    }

    private void began(RecordingOrder begun) {
        if (reports.isTeller()) {
            ObjectNode data = JsonNodeFactory.instance.objectNode().put("channel_id", branch.channel().value());
            begun.putInto(data);
            branch.node().events().reported(new ChannelReport.Recorded(branch.channel(), "recording.started",
                    JsonText.of(data), Optional.empty(), branch.node().clocks().instant()));
        }
        begun.expires().ifPresent(end -> branch.later(new Expired(),
                Duration.between(branch.node().clocks().instant(), end)));
        members.announcedHere().forEach(this::announced);
        members.announced().stream().filter(known -> known.node() != null).forEach(this::announcedElsewhere);
        othersMayHaveEnded();
    }

    /** Whether the channel has other branches, with members or without, as far as is known. */
    void others(boolean has) {
        if (others != has) {
            others = has;
            tellWhoReports();
        }
    }

    /**
     * Whether branches without members have ended only the bookkeeping knows. Who tells of the session asks it: all others know that there is
     * one who does.
     */
    void othersMayHaveEnded() {
        boolean alone = members.announcedSize() == members.announcedHere().size();
        if (order.isPresent() && others && alone && reports.isTeller()) {
            branch.later(new BranchContext.AttachDue(), BranchContext.ATTACH_DISTANCE);
        }
    }

    /** If this node dies, another branch writes the report, if there is one. */
    private void tellWhoReports() {
        order.ifPresent(each -> branch.node().recorder().shared(new Recording(branch.channel(), each), others));
    }

    /** A member's media is up: it is told that the channel is recorded, and recorded if it sends. */
    void announced(ChannelMembers.Entry entry) {
        if (order.isEmpty()) {
            return;
        }
        tell(entry, "recording.started", order.get());
        arrived(entry);
    }

    /** A member has moved here, which knows whether the channel is recorded. */
    void arrived(ChannelMembers.Entry entry) {
        Member member = entry.member;
        if (order.isPresent() && !member.formats().isEmpty() && !member.capabilities().recordingBlock()) {
            branch.node().recorder().begin(new Recording(branch.channel(), order.get()), member, entry.moves());
            tellWhoReports();
        }
    }

    /** A member of this node is gone. */
    void left(ConnectionId connection) {
        if (order.isPresent()) {
            branch.node().recorder().end(connection);
        }
    }

    /** A member of this node goes on on another one. */
    void departed(ConnectionId connection) {
        if (order.isPresent()) {
            branch.node().recorder().movedAway(connection);
        }
    }

    /** A member of another node, which records it. */
    void announcedElsewhere(ChannelMembers.Known known) {
        NodeLife node = known.node();
        if (order.isPresent() && node != null && !known.member.formats().isEmpty()) {
            branch.node().recorder().elsewhere(new Recording(branch.channel(), order.get()),
                    new RecordedElsewhere(known.member, node, known.moves()));
            tellWhoReports();
        }
    }

    /** It has ended by itself. */
    void expired() {
        end(reports.isTeller());
    }

    /**
     * It is over here.
     *
     * @param reported whether it is everywhere, and the report is for this node to write
     */
    void end(boolean reported) {
        branch.timers().cancel(Expired.class);
        order.ifPresent(ended -> {
            members.announcedHere().forEach(entry -> tell(entry, "recording.stopped", ended));
            branch.node().recorder().close(new Recording(branch.channel(), ended), reported);
        });
        put(Optional.empty());
    }

    private void put(Optional<RecordingOrder> next) {
        order = next;
        branch.tally().recording(next);
    }

    private void tell(ChannelMembers.Entry entry, String type, RecordingOrder of) {
        if (branch.node().settings().signaling().notifies()) {
            entry.actor.tell(new ConnectionCommand.Notified(
                    Notify.recording(type, of.session(), of.id(), branch.node().clocks().instant())));
        }
    }
}
