package starling.api.webhook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionFacts;
import starling.media.port.SessionFacts;

/** What is known of a channel's report without making its body. */
final class ReportFacts {
    private ReportFacts() {}

    /** As the webhook names it that tells the report. */
    static String type(ChannelReport report) {
        if (report instanceof ChannelReport.Recorded recorded) {
            return recorded.type();
        }
        if (report instanceof ChannelReport.Streamed streamed) {
            return streamed.type();
        }
        if (report instanceof ChannelReport.Waited waited) {
            return waited.type();
        }
        if (report instanceof ChannelReport.FocusChanged changed) {
            return changed.focus().event();
        }
        if (report instanceof ChannelReport.ConnectionCreated) {
            return "connection.created";
        }
        if (report instanceof ChannelReport.ConnectionUpdated) {
            return "connection.updated";
        }
        if (report instanceof ChannelReport.ConnectionDestroyed) {
            return "connection.destroyed";
        }
        if (report instanceof ChannelReport.ConnectionFailed) {
            return "connection.failed";
        }
        if (report instanceof ChannelReport.SessionCreated) {
            return "session.created";
        }
        return report instanceof ChannelReport.SessionUpdated ? "session.updated" : "session.destroyed";
    }

    /** Of a session's report. */
    static Optional<SessionFacts> session(ChannelReport report) {
        return report instanceof ChannelReport.OfSession session ? Optional.of(session.facts()) : Optional.empty();
    }

    /** Of a report that tells what the connection's media has come to. */
    static Optional<ConnectionFacts> connection(ChannelReport report) {
        return report instanceof ChannelReport.OfConnection connection
                ? Optional.of(connection.facts())
                : Optional.empty();
    }

    /** Enough of a body to find out what it would have told. */
    static ObjectNode ids(ChannelReport report) {
        ObjectNode ids = JsonNodeFactory.instance.objectNode().put("type", type(report)).put("channel_id",
                report.channel().value());
        session(report).ifPresent(facts -> ids.put("session_id", facts.session().value()));
        connection(report).ifPresent(facts -> ids.put("session_id", facts.session().value()).put("connection_id",
                facts.member().connectionId().value()));
        return ids;
    }
}
