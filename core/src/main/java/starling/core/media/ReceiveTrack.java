package starling.core.media;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * What was negotiated for a track the client sends (its own section).
 *
 * @param mid the section's mid, which the client writes into the MID header extension
 * @param media what {@code a=ssrc} announced in the answer
 * @param rtx what repairs it (RFC 4588), announced by {@code a=ssrc-group:FID}
 * @param maxBitrateBps what the client may send at most, bits per second; 0 = no limit
 * @param extensionBits accepted header extensions, see {@link HeaderExtension#bit()}
 * @param rids of its simulcast encodings as the client writes them into packets, the smallest picture first; empty without simulcast
 * @param parameterSets those that the client has told; they are not meant for simulcast
 * @param redPayloadType under which it may send redundant audio (RFC 2198); 0: none
 */
public record ReceiveTrack(String mid, Codec codec, RtpStream media, RtpStream rtx, RtcpFeedback feedback,
        long maxBitrateBps, int extensionBits, List<String> rids, ParameterSets parameterSets, int redPayloadType) {
    /** Without parameter sets and RED. */
    public ReceiveTrack(String mid, Codec codec, RtpStream media, RtpStream rtx, RtcpFeedback feedback,
            long maxBitrateBps, int extensionBits, List<String> rids) {
        this(mid, codec, media, rtx, feedback, maxBitrateBps, extensionBits, rids, ParameterSets.NONE, 0);
    }

    /** The same without simulcast. */
    public ReceiveTrack(String mid, Codec codec, RtpStream media, RtpStream rtx, RtcpFeedback feedback,
            long maxBitrateBps, int extensionBits) {
        this(mid, codec, media, rtx, feedback, maxBitrateBps, extensionBits, List.of());
    }

    public ReceiveTrack {
        requireNonNull(mid, "mid");
        requireNonNull(codec, "codec");
        requireNonNull(media, "media");
        requireNonNull(rtx, "rtx");
        requireNonNull(feedback, "feedback");
        requireNonNull(parameterSets, "parameterSets");
        rids = List.copyOf(rids);
        if (rids.size() > SourceKey.ENCODINGS) {
            throw new IllegalArgumentException("rids: " + rids);
        }
    }

    public MediaKind kind() {
        return codec.kind();
    }
}
