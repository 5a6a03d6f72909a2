package starling.media.actor.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.health.Withheld;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.RemoteTrack;

/**
 * What the members of a channel on this node are to get, as its branch knows it at one moment. No larger than the channel: who wants to know all
 * tracks of all receivers puts them together on a thread of his own.
 *
 * @param receivers the members here
 * @param seconds how long each member has been in the channel, wherever it is connected
 * @param silenced what nobody gets, as its sender is muted or may not send it
 * @param choices of the members here who have made one
 */
public record ExpectedTracks(Map<ConnectionId, Receiver> receivers, Map<ConnectionId, Integer> seconds,
        Set<TrackKey> silenced, Map<ConnectionId, Choice> choices) {
    public static final ExpectedTracks NONE = new ExpectedTracks(Map.of(), Map.of(), Set.of(), Map.of());

    /**
     * @param tracks that it is told of
     * @param blocked those that are kept back
     * @param paused whose pictures are, by an operation
     */
    public record Receiver(List<RemoteTrack> tracks, Set<TrackKey> blocked, Set<ConnectionId> paused) {
        private static final Receiver NOBODY = new Receiver(List.of(), Set.of(), Set.of());

        private Optional<Withheld> withheld(TrackKey track) {
            boolean isPaused = track.kind() == MediaKind.VIDEO && paused.contains(track.connection());
            return !blocked.contains(track)
                    ? Optional.empty()
                    : Optional.of(isPaused ? Withheld.PAUSE : Withheld.FILTER);
        }
    }

    public Receiver receiver(ConnectionId id) {
        return receivers.getOrDefault(id, Receiver.NOBODY);
    }

    /** Why a receiver is not to get a track; what it could not change comes before its choice. */
    public Optional<Withheld> withheld(ConnectionId receiver, TrackKey track) {
        if (silenced.contains(track)) {
            return Optional.of(Withheld.MODERATION);
        }
        boolean taken = choices.getOrDefault(receiver, Choice.ALL).takes(track);
        return receiver(receiver).withheld(track).or(() -> taken ? Optional.empty() : Optional.of(Withheld.CHOICE));
    }

    /** How long both have been here, seconds. */
    public int together(ConnectionId one, ConnectionId other) {
        return Math.min(seconds.getOrDefault(one, 0), seconds.getOrDefault(other, 0));
    }
}
