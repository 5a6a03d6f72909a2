package starling.media.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.bwe.BandwidthEstimator;
import starling.core.datachannel.DataChannelsState;
import starling.core.dtls.DtlsState;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SentEncodings;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.rights.Sending;
import starling.core.srtp.SrtpState;
import starling.core.stream.ReceiveState;
import starling.core.stream.SendState;
import starling.core.stream.SenderCap;

/**
 * All of a frozen session but its ICE, which begins anew. Crosses nodes; holds secrets.
 *
 * @param counted as {@link MediaStats#counted} tells it
 */
public record MediaState(DtlsState dtls, SrtpState srtp, DataChannelsState dataChannels, Orders orders, Tracks tracks,
        Map<String, Long> counted) {
    /** Of the latest standby that has taken over; 0 if none has. */
    public int generation() {
        return dtls.generation();
    }

    /** In a checkpoint, the SSRCs that the standby may keep. */
    public Set<Integer> reservedSsrcs() {
        return srtp.sentRtp().keySet();
    }

    /** The exact state for the standby of this generation, whose DTLS records and nominations outrank the owner's. */
    public MediaState promoted(int generation) {
        return new MediaState(dtls.forStandby(generation), srtp, dataChannels, orders, tracks, counted);
    }

    /** What {@link MediaNode} was told last. */
    public record Orders(NegotiatedMedia tracks, Set<TrackKey> blocked, WantedEncodings wanted, int videoKbps,
            Sending sending) {
        public Orders {
            sending = sending == null ? Sending.ALL : sending; // from a node that knows no rights yet
        }
    }

    /** @param line empty: nobody asks what it carries */
    public record Tracks(List<Incoming> incoming, List<Outgoing> outgoing, Optional<Line> line) {
        /** Of a session that begins. */
        public static final Tracks NONE = new Tracks(List.of(), List.of(), Optional.empty());

        /** Those of a checkpoint of this age. */
        public Tracks after(long nanos) {
            return new Tracks(incoming, outgoing.stream()
                    .map(track -> new Outgoing(track.ssrc(), track.encoding(), track.stream().after(nanos))).toList(),
                    line);
        }
    }

    /**
     * A track that the client sends.
     *
     * @param cap empty without simulcast
     */
    public record Incoming(MediaKind kind, List<Encoding> encodings, SentEncodings sent,
            Optional<SenderCap.State> cap) {}

    /**
     * @param stream empty: nothing of it has come yet
     * @param rtxSsrc -1: unknown. Browsers name an encoding in its first packets only
     */
    public record Encoding(Optional<ReceiveState> stream, long rtxSsrc) {}

    /**
     * A track that the client gets.
     *
     * @param encoding that is forwarded; {@link WantedEncodings#NONE}: none is, or the client has not caught up with it
     */
    public record Outgoing(long ssrc, int encoding, SendState stream) {}

    /** @param thin whether it was too thin lately */
    public record Line(BandwidthEstimator.State estimate, boolean thin) {}
}
