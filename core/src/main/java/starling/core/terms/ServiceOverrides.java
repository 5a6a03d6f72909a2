package starling.core.terms;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import starling.core.media.RtpLoss;
import starling.core.member.Capabilities;

/**
 * What the answer of a webhook changes of what the server does for a client. Empty where it says nothing.
 *
 * @param notifies whether the client is sent notify events
 * @param notifiesIceState whether it is told what the server thinks of its own connection
 * @param rtcStats whether it is asked for its own statistics
 * @param affinity whether it goes where the channel's clients gather, even if any node may serve it
 * @param e2ee whether it uses end-to-end encryption
 * @param lifetimeSeconds the connection is closed after so long
 * @param incomingLoss so many percent of its RTP packets are dropped
 * @param outgoingLoss the same of those for it
 * @param recordingBlock whether it is left out of recordings
 * @param audioStreaming whether its sound may go to the speech gateway
 * @param language in which it speaks
 * @param regions those whose nodes may serve it
 */
public record ServiceOverrides(Optional<Boolean> notifies, Optional<Boolean> notifiesIceState,
        Optional<Boolean> rtcStats, Optional<Boolean> affinity, Optional<Integer> lifetimeSeconds,
        Optional<Integer> incomingLoss, Optional<Integer> outgoingLoss, Optional<Boolean> recordingBlock,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> audioStreaming,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> language,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> regions,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> e2ee) {
    static final ServiceOverrides NONE = new ServiceOverrides(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), List.of(), Optional.empty());

    public ServiceOverrides {
        audioStreaming = audioStreaming == null ? Optional.empty() : audioStreaming; // from a node that streams nothing yet
        language = language == null ? Optional.empty() : language; // likewise
        regions = regions == null ? List.of() : List.copyOf(regions);
        e2ee = e2ee == null ? Optional.empty() : e2ee;
    }

    /** What becomes of what the client asked for. */
    Capabilities applyTo(Capabilities asked) {
        return asked.withRecordingBlock(recordingBlock.orElse(asked.recordingBlock())).withSpeech(language,
                audioStreaming).withRegions(regions).withE2ee(e2ee.orElse(asked.e2ee()));
    }

    public RtpLoss loss() {
        return new RtpLoss(incomingLoss.orElse(0), outgoingLoss.orElse(0));
    }
}
