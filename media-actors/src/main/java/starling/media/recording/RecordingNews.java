package starling.media.recording;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import starling.core.id.ChannelId;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.media.port.ChannelReport;
import starling.media.port.Clocks;
import starling.media.port.NodeEvents;

/**
 * Tells whoever listens to this node what happens to recordings. Any thread.
 *
 * @param stranded counts the archives that could not be finished and wait for the next start
 */
record RecordingNews(NodeEvents events, Clocks clocks, AtomicInteger stranded) {

    private static final List<String> PEOPLE = List.of("archives", "failed_archives");

    RecordingNews(NodeEvents events, Clocks clocks) {
        this(events, clocks, new AtomicInteger());
    }

    /**
     * Without names: programs know the form of what they are told.
     *
     * @param type as the event webhook names it
     * @param member whose files are meant; null: all, or somebody who was here before this process
     */
    void tell(ChannelId channel, String type, ObjectNode data, Member member) {
        events.reported(
                new ChannelReport.Recorded(channel, type, JsonText.of(withoutNames(data)), Optional.ofNullable(member),
                        clocks.instant()));
    }

    private static ObjectNode withoutNames(ObjectNode data) {
        ObjectNode told = data.deepCopy();
        told.remove(ArchiveMetadata.NAME);
        PEOPLE.forEach(list -> told.path(list).forEach(each -> ((ObjectNode) each).remove(ArchiveMetadata.NAME)));
        return told;
    }
}
