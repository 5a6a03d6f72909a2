package starling.core.sdp;

import java.util.List;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;

/**
 * What one client's first offer is made of.
 *
 * @param formats what the client sends, at most one per kind, audio first
 * @param receivesAudio whether it wants others' audio
 * @param receivesVideo whether it wants others' video
 * @param videoBitRateKbps what it may send as video at most, kbit/s
 * @param dataChannels whether it gets a section for them
 * @param encodings in which it sends its video, the smallest first; empty without simulcast
 * @param options further features that it is offered
 * @param layered whether it is asked to send its video in temporal or spatial layers
 * @param encrypted whether it uses end-to-end encryption
 * @param browser whether it is a web page, which may set encoded transforms
 */
public record OwnMedia(List<CodecFormat> formats, boolean receivesAudio, boolean receivesVideo, int videoBitRateKbps,
        boolean dataChannels, List<OfferedEncoding> encodings, MediaOptions options, boolean layered,
        boolean encrypted,
        boolean browser) {
    public OwnMedia {
        formats = List.copyOf(formats);
        encodings = List.copyOf(encodings);
        options = options == null ? MediaOptions.NONE : options; // from an older node, which has offered none
    }

    /** Of a native client without encryption. */
    public OwnMedia(List<CodecFormat> formats, boolean receivesAudio, boolean receivesVideo, int videoBitRateKbps,
            boolean dataChannels, List<OfferedEncoding> encodings, MediaOptions options, boolean layered) {
        this(formats, receivesAudio, receivesVideo, videoBitRateKbps, dataChannels, encodings, options, layered, false,
                false);
    }

    /** Without optional features. */
    public OwnMedia(List<CodecFormat> formats, boolean receivesAudio, boolean receivesVideo, int videoBitRateKbps,
            boolean dataChannels, List<OfferedEncoding> encodings) {
        this(formats, receivesAudio, receivesVideo, videoBitRateKbps, dataChannels, encodings, MediaOptions.NONE,
                false);
    }

    /** Without data channels and simulcast. */
    public OwnMedia(List<CodecFormat> formats, boolean receivesAudio, boolean receivesVideo, int videoBitRateKbps) {
        this(formats, receivesAudio, receivesVideo, videoBitRateKbps, false, List.of());
    }

    OwnMedia with(MediaOptions other) {
        return new OwnMedia(formats, receivesAudio, receivesVideo, videoBitRateKbps, dataChannels, encodings, other,
                layered, encrypted, browser);
    }

    /** Whether there is anything but data channels. */
    boolean hasMedia() {
        return !formats.isEmpty() || receivesAudio || receivesVideo;
    }

    boolean sends(MediaKind kind) {
        return formats.stream().anyMatch(format -> format.codec().kind() == kind);
    }

    /**
     * With video that begins with a bit rate, at most the one it may have. That makes the client's own format another one than that of
     * the same codec from others: within a BUNDLE a payload type has one set of parameters.
     */
    public OwnMedia startingAt(int kbps) {
        int start = Math.min(kbps, videoBitRateKbps);
        return start == 0
                ? this
                : new OwnMedia(formats.stream()
                        .map(format -> format.codec().kind() == MediaKind.VIDEO ? format.startingAt(start) : format)
                        .toList(), receivesAudio, receivesVideo, videoBitRateKbps, dataChannels, encodings, options,
                        layered, encrypted, browser);
    }
}
