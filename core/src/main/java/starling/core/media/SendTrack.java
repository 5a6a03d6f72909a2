package starling.core.media;

import static java.util.Objects.requireNonNull;

import java.util.Optional;

/**
 * What was negotiated for a track the client receives: one remote section bound to somebody's source.
 *
 * @param media its SSRC is this server's, 1..2^32-1; of no other track of the connection, before or after,
 *         unless this one follows it: then numbers and time go on
 * @param rtx of the retransmissions; {@link RtpStream#NONE} if the client did not accept RTX
 * @param nack whether generic NACK was accepted
 * @param extensionBits accepted header extensions, see {@link HeaderExtension#bit()}
 * @param cname by which the client knows what belongs together (RFC 3550 section 6.5.1); as long as the SSRC is used it stays
 * @param redPayloadType under which the client takes redundant audio (RFC 2198); 0: none
 * @param playoutDelay to be written into each packet
 */
public record SendTrack(TrackKey source, String mid, Codec codec, RtpStream media, RtpStream rtx, boolean nack,
        int extensionBits, String cname, int redPayloadType, Optional<PlayoutDelay> playoutDelay) {
    public SendTrack {
        requireNonNull(source, "source");
        requireNonNull(mid, "mid");
        requireNonNull(codec, "codec");
        requireNonNull(media, "media");
        requireNonNull(rtx, "rtx");
        requireNonNull(cname, "cname");
    }

    /** Of a client that gets each source under an SSRC of its own. */
    public SendTrack(TrackKey source, String mid, Codec codec, RtpStream media, RtpStream rtx, boolean nack,
            int extensionBits) {
        this(source, mid, codec, media, rtx, nack, extensionBits, source.connection().value(), 0, Optional.empty());
    }

    /** The same with another source, which follows under the same SSRCs. */
    public SendTrack from(TrackKey other) {
        return new SendTrack(other, mid, codec, media, rtx, nack, extensionBits, cname, redPayloadType, playoutDelay);
    }

    /** The same with the features that the client is offered and has accepted. */
    public SendTrack with(MediaOptions options, int acceptedRed) {
        boolean audio = codec.kind() == MediaKind.AUDIO;
        boolean delays = !audio && (extensionBits & HeaderExtension.PLAYOUT_DELAY.bit()) != 0;
        // libwebrtc sends audio NACKs when they are offered, but leaves them out of its answer.
        return new SendTrack(source, mid, codec, media, rtx, audio ? options.audioNack() : nack, extensionBits, cname,
                audio && options.redToReceiver() ? acceptedRed : 0, options.playoutDelay().filter(delay -> delays));
    }
}
