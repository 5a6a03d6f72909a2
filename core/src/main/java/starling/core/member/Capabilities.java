package starling.core.member;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * What a connection has beyond one audio and one video stream each way and signaling by WebSocket: the effective values, as offer,
 * webhooks, logs and lists tell them.
 *
 * @param simulcast it sends its video in several sizes, if it sends any
 * @param simulcastMulticodec and in a codec of its own for each
 * @param spotlight it is in a session that forwards in full who speaks, the others small
 * @param dataChannelSignaling signaling moves from the WebSocket to data channels
 * @param ignoreDisconnectWebSocket and the connection outlives its WebSocket then
 * @param recordingBlock it is left out of recordings
 * @param e2ee its media is encrypted from client to client
 * @param speech what it brings for audio streaming; empty: nothing
 * @param regions those whose nodes may serve it; empty if all
 * @param receivesAllKinds as {@code sendrecv} it receives audio and video, whichever of them it sends
 */
public record Capabilities(boolean simulcast, boolean simulcastMulticodec, boolean spotlight,
        boolean dataChannelSignaling, boolean ignoreDisconnectWebSocket, boolean recordingBlock, boolean e2ee,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<SpeechTerms> speech,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> regions,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean receivesAllKinds) {
    /** Nothing of all that. */
    public static final Capabilities NONE = new Capabilities(false, false, false, false, false, false, false);

    public Capabilities {
        speech = speech == null ? Optional.empty() : speech; // from a node that streams nothing yet
        regions = regions == null ? List.of() : List.copyOf(regions);
    }

    /** With nothing for audio streaming. */
    public Capabilities(boolean simulcast, boolean simulcastMulticodec, boolean spotlight, boolean dataChannelSignaling,
            boolean ignoreDisconnectWebSocket, boolean recordingBlock, boolean e2ee) {
        this(simulcast, simulcastMulticodec, spotlight, dataChannelSignaling, ignoreDisconnectWebSocket, recordingBlock,
                e2ee, Optional.empty(), List.of(), false);
    }

    /** The same with what is said for audio streaming, as far as anything is. */
    public Capabilities withSpeech(Optional<String> language, Optional<Boolean> streamed) {
        SpeechTerms before = speech.orElse(SpeechTerms.NONE);
        SpeechTerms after = new SpeechTerms(language.orElse(before.language()), !streamed.orElse(!before.blocked()));
        return new Capabilities(simulcast, simulcastMulticodec, spotlight, dataChannelSignaling,
                ignoreDisconnectWebSocket, recordingBlock, e2ee,
                Optional.of(after).filter(terms -> !terms.equals(SpeechTerms.NONE)), regions, receivesAllKinds);
    }

    /** The same with other data channels; without signaling by them a connection ends with its WebSocket. */
    public Capabilities withDataChannels(boolean signaling, boolean ignoresDisconnectWebSocket) {
        return new Capabilities(simulcast, simulcastMulticodec, spotlight, signaling,
                signaling && ignoresDisconnectWebSocket, recordingBlock, e2ee, speech, regions, receivesAllKinds);
    }

    /** The same, left out of recordings or not. */
    public Capabilities withRecordingBlock(boolean on) {
        return new Capabilities(simulcast, simulcastMulticodec, spotlight, dataChannelSignaling,
                ignoreDisconnectWebSocket, on, e2ee, speech, regions, receivesAllKinds);
    }

    public Capabilities withRegions(List<String> allowed) {
        return new Capabilities(simulcast, simulcastMulticodec, spotlight, dataChannelSignaling,
                ignoreDisconnectWebSocket, recordingBlock, e2ee, speech, allowed, receivesAllKinds);
    }

    public Capabilities withAllKinds(boolean on) {
        return new Capabilities(simulcast, simulcastMulticodec, spotlight, dataChannelSignaling,
                ignoreDisconnectWebSocket, recordingBlock, e2ee, speech, regions, on);
    }

    /** The same with or without end-to-end encryption. */
    public Capabilities withE2ee(boolean on) {
        return new Capabilities(simulcast, simulcastMulticodec, spotlight, dataChannelSignaling,
                ignoreDisconnectWebSocket, recordingBlock, on, speech, regions, receivesAllKinds);
    }

    /** The same with or without simulcast. */
    public Capabilities withSimulcast(boolean on) {
        return new Capabilities(on, simulcastMulticodec, spotlight, dataChannelSignaling, ignoreDisconnectWebSocket,
                recordingBlock, e2ee, speech, regions, receivesAllKinds);
    }

    /** The same with or without spotlight. */
    public Capabilities withSpotlight(boolean on) {
        return new Capabilities(simulcast, simulcastMulticodec, on, dataChannelSignaling, ignoreDisconnectWebSocket,
                recordingBlock, e2ee, speech, regions, receivesAllKinds);
    }

    /** Adds the two that webhooks, logs and lists tell of every connection. */
    public void putInto(ObjectNode json) {
        json.put("simulcast", simulcast).put("spotlight", spotlight);
    }
}
