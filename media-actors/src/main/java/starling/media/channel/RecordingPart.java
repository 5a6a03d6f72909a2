package starling.media.channel;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * What one node has to say for the report of a recording that is over.
 *
 * @param archives entries of the report, JSON text each
 * @param failed those whose files are not whole, likewise
 * @param last whether there is nothing behind these
 * @param reported whether that node has written a report with these entries
 */
public record RecordingPart(List<String> archives, List<String> failed, boolean last,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean reported) {
    /** Of a node that has recorded nothing. */
    public static final RecordingPart NONE = new RecordingPart(List.of(), List.of(), true);

    public RecordingPart {
        archives = List.copyOf(archives);
        failed = List.copyOf(failed);
    }

    public RecordingPart(List<String> archives, List<String> failed, boolean last) {
        this(archives, failed, last, false);
    }
}
