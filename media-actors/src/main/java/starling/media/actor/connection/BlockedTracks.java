package starling.media.actor.connection;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.media.Choice;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.member.RemoteTrack;
import starling.media.engine.MediaState;

/** What a client gets nothing of: what its branch keeps back, and what it has not chosen. Part of {@link ConnectionStreams}. */
final class BlockedTracks {
    private final ConnectionMedia media;
    private Set<TrackKey> keptBack = Set.of();
    private List<RemoteTrack> peers = List.of();
    /** The media has a track until the client has answered, also if its sender is no peer any more. */
    private List<SendTrack> negotiated = List.of();
    /** As the media knows it. */
    private Set<TrackKey> blocked = Set.of();
    /** Of the negotiation before: the media hears what is blocked first, while it still has those. */
    private List<SendTrack> before = List.of();

    BlockedTracks(ConnectionMedia media) {
        this.media = media;
    }

    /** All that was blocked on the other node counts as kept back until the branch here has said what is. */
    void resume(MediaState.Orders orders) {
        keptBack = orders.blocked();
        blocked = orders.blocked();
        negotiated = orders.tracks().sends();
    }

    void keepBack(Set<TrackKey> sources, Choice choice) {
        keptBack = sources;
        blocked = with(choice);
        media.block(blocked);
    }

    void peersChanged(List<RemoteTrack> tracks, Choice choice) {
        peers = tracks;
        follow(choice);
    }

    /** Before the media hears of these tracks. */
    void negotiated(List<SendTrack> tracks, Choice choice) {
        before = negotiated;
        negotiated = tracks;
        follow(choice);
    }

    void follow(Choice choice) {
        Set<TrackKey> now = with(choice);
        if (!now.equals(blocked)) {
            blocked = now;
            media.block(now);
        }
    }

    private Set<TrackKey> with(Choice choice) {
        if (choice.equals(Choice.ALL)) {
            return keptBack;
        }
        Stream<TrackKey> tracks = Stream.concat(peers.stream().map(RemoteTrack::source),
                Stream.concat(negotiated.stream(), before.stream()).map(SendTrack::source));
        return Stream.concat(keptBack.stream(), tracks.filter(track -> !choice.takes(track)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
