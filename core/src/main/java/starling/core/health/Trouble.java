package starling.core.health;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong in a call, the worst first. Crosses nodes, and stays in logs, by its name. */
public enum Trouble {
    /** The node is later than a tenth of a second with what it has to do. */
    NODE_OVERLOADED,
    /** Nothing comes from the client any more, not even an answer: its browser stands still, or its line is cut. */
    CLIENT_SILENT,
    /** The client has entered, and none of its packets has found the node yet. */
    NOT_REACHED,
    /** What is sent from one node to another gets lost. */
    RELAY_LOSS, //
    CLIENT_OVERLOADED,
    /** Packets get lost between the client and the node. */
    UPLINK_LOSS,
    /** Packets get lost between the node and the client. */
    DOWNLINK_LOSS,
    /** The sender's video has B-frames. Older nodes do not know this name: it must not be in a list that they read. */
    B_FRAMES,
    /** Somebody needs a key frame, and the sender makes none. */
    NO_KEY_FRAME, //
    CAMERA_ENDED, //
    MICROPHONE_ENDED,
    /** One kind of media gets lost as a whole, in one direction, and everything else arrives. */
    ONE_WAY,
    /** The client has refused the track: it cannot play its codec. */
    CODEC_REFUSED,
    /** The client is not to get the track. */
    HELD_BACK,
    /** The client's line carries less than it would send. */
    UPLINK_THIN,
    /** The line to the client carries less than it should get. */
    DOWNLINK_THIN, //
    MICROPHONE_MUTED,
    /** No UDP packet gets through: media goes over TCP. */
    UDP_BLOCKED;

    private final String text = name().toLowerCase(Locale.ROOT);

    public String text() {
        return text;
    }

    /** Empty: another version knows what this one does not. */
    public static Optional<Trouble> of(String text) {
        return Stream.of(values()).filter(trouble -> trouble.text.equals(text)).findFirst();
    }
}
