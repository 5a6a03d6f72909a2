package starling.media.engine;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import starling.core.bwe.BandwidthEstimator;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.media.WantedEncodings;
import starling.core.srtp.SrtpSendContext.Start;
import starling.core.stream.ReceiveState;

/** What a standby needs of a running session. Holds secrets. */
@NullMarked
public record MediaCheckpoint(ExpectedMedia expected, MediaState state) {
    /** Packets after which the next checkpoint is due. A standby recovers 16-bit numbers only while they are less than half a cycle from it. */
    public static final int INTERVAL_PACKETS = 8192;

    /**
     * Derives the state that the standby of this generation begins with: it uses no number that the owner may use meanwhile (ADR 63).
     *
     * @param reserved the starts of all SSRCs of the outgoing tracks; empty if the standby has to replace them, and so gets no tracks
     */
    public static MediaCheckpoint of(ExpectedMedia expected, MediaState now, int generation,
            Optional<Map<Integer, Start>> reserved) {
        MediaState.Orders orders = now.orders();
        NegotiatedMedia kept = reserved.isPresent() ? orders.tracks() : new NegotiatedMedia(List.of(), List.of());
        Map<Integer, Start> starts = reserved.orElse(Map.of());
        MediaState.Tracks tracks = new MediaState.Tracks(
                now.tracks().incoming().stream().map(MediaCheckpoint::forStandby).toList(),
                IntStream.range(0, reserved.isPresent() ? now.tracks().outgoing().size() : 0)
                        .mapToObj(i -> forStandby(kept.sends().get(i), now.tracks().outgoing().get(i), starts))
                        .toList(),
                now.tracks().line().map(MediaCheckpoint::forStandby));
        return new MediaCheckpoint(expected, new MediaState(now.dtls().forStandby(generation),
                now.srtp().forStandby(starts), now.dataChannels().forStandby(),
                new MediaState.Orders(kept, orders.blocked(), orders.wanted(), orders.videoKbps(), orders.sending()),
                tracks, now.counted()));
    }

    private static MediaState.Outgoing forStandby(SendTrack track, MediaState.Outgoing now,
            Map<Integer, Start> starts) {
        Start media = requireNonNull(starts.get((int) now.ssrc()));
        Start rtx = track.rtx().exists() ? requireNonNull(starts.get((int) track.rtx().ssrc())) : media;
        return new MediaState.Outgoing(now.ssrc(), WantedEncodings.NONE,
                now.stream().skippedTo(media.index(), rtx.index()));
    }

    private static MediaState.Incoming forStandby(MediaState.Incoming track) {
        return new MediaState.Incoming(track.kind(), track.encodings().stream()
                .map(each -> new MediaState.Encoding(each.stream().map(ReceiveState::forStandby), each.rtxSsrc()))
                .toList(),
                track.sent(), track.cap());
    }

    /** The client ignores a TWCC number that it has seen. */
    private static MediaState.Line forStandby(MediaState.Line line) {
        return new MediaState.Line(new BandwidthEstimator.State(line.estimate().nextNumber() + 2L * INTERVAL_PACKETS,
                line.estimate().targetBps()), line.thin());
    }
}
