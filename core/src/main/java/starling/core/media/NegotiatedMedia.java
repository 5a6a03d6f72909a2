package starling.core.media;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The complete result of one offer and answer: the rows of the routing table that concern one connection. Immutable;
 * each one replaces the one before as a whole.
 *
 * @param receives tracks the client sends, at most one per kind
 * @param sends tracks the client receives
 * @param extensions the ids of header extensions in the client's packets; they never change
 * @param encrypted whether the client has declared end-to-end encryption; it then has RED only if its format supports that
 */
public record NegotiatedMedia(List<ReceiveTrack> receives, List<SendTrack> sends, ExtensionIds extensions,
        boolean encrypted) {
    public NegotiatedMedia {
        receives = List.copyOf(requireNonNull(receives, "receives"));
        sends = List.copyOf(requireNonNull(sends, "sends"));
        requireNonNull(extensions, "extensions");
    }

    /** Without declared encryption. */
    public NegotiatedMedia(List<ReceiveTrack> receives, List<SendTrack> sends, ExtensionIds extensions) {
        this(receives, sends, extensions, false);
    }

    /** With a client that uses our ids. */
    public NegotiatedMedia(List<ReceiveTrack> receives, List<SendTrack> sends) {
        this(receives, sends, ExtensionIds.OURS);
    }
}
