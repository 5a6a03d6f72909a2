package starling.core.signaling;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.member.RemoteTrack;
import starling.core.sdp.PlayerAnswer;

/**
 * Whom a client sees and hears that plays one stream ({@code docs/whip.md}): one of those who send what it takes. It stays with that one until he
 * is gone, loses the focus to somebody, or somebody comes who sends more kinds; then the oldest of the best follows. The client's tracks are always
 * there, also while nobody sends: under their SSRCs everything goes on.
 *
 * <p>When the shown sender stalls, every sender counts as silent until its media arrives, and silent senders are passed over.
 * So a player leaves a stalled sender only for one that sends, and returns only to one that ranks higher.
 */
final class PlayedTracks {
    /** A probe may fetch a track from another node. Senders that send leave the list and make room for the next ones. */
    private static final int MAX_PROBED_TRACKS = 32;

    /** Only senders that are in the channel. */
    private final Set<ConnectionId> silent = new HashSet<>();
    /** Null until the client is answered, and if it publishes. */
    private PlayerAnswer player;
    private List<RemoteTrack> peers = List.of();
    private Set<ConnectionId> focused = Set.of();
    /** Null: nobody. */
    private ConnectionId shown;
    private List<SendTrack> told = List.of();

    /** The client has this answer: what it gets to begin with. */
    NegotiatedMedia begin(PlayerAnswer answer) {
        player = answer;
        choose();
        return media();
    }

    private NegotiatedMedia media() {
        return new NegotiatedMedia(List.of(), told, player.extensions());
    }

    /**
     * @param tracks of everybody, oldest first
     * @return what the client gets from now on, if that is something else than before
     */
    Optional<NegotiatedMedia> peersChanged(List<RemoteTrack> tracks) {
        peers = tracks;
        silent.retainAll(present());
        if (silent.contains(shown)) {
            silent.addAll(present());
        }
        return choose();
    }

    /** @param speakers who have the focus of the channel's spotlight; the same otherwise */
    Optional<NegotiatedMedia> focusChanged(Set<ConnectionId> speakers) {
        focused = speakers;
        return choose();
    }

    Optional<NegotiatedMedia> senderStalled(ConnectionId sender) {
        if (sender.equals(shown)) {
            silent.addAll(present());
        }
        return choose();
    }

    Optional<NegotiatedMedia> senderActive(ConnectionId sender) {
        silent.remove(sender);
        return choose();
    }

    /** The playable tracks of silent senders: the shown one's, then the newest first, since a publisher that reconnects is the newest. */
    List<TrackKey> probed() {
        List<TrackKey> tracks = new ArrayList<>();
        for (RemoteTrack peer : peers) {
            if (silent.contains(peer.source().connection()) && taken(peer).isPresent()) {
                tracks.add(peer.source());
            }
        }
        Collections.reverse(tracks);
        return tracks.stream().sorted(Comparator.comparing(track -> !track.connection().equals(shown)))
                .limit(MAX_PROBED_TRACKS).toList();
    }

    private Set<ConnectionId> present() {
        return peers.stream().map(peer -> peer.source().connection()).collect(Collectors.toSet());
    }

    private Optional<NegotiatedMedia> choose() {
        if (player == null) {
            return Optional.empty();
        }
        Map<ConnectionId, List<SendTrack>> senders = new LinkedHashMap<>();
        for (RemoteTrack peer : peers) {
            taken(peer).ifPresent(track -> senders
                    .computeIfAbsent(peer.source().connection(), sender -> new ArrayList<>()).add(track));
        }
        if (!silent.containsAll(senders.keySet())) {
            senders.keySet().removeAll(silent);
        } else if (senders.containsKey(shown)) {
            senders.keySet().retainAll(Set.of(shown));
        }
        int most = senders.values().stream().mapToInt(List::size).max().orElse(0);
        senders.values().removeIf(tracks -> tracks.size() < most);
        if (senders.keySet().stream().anyMatch(focused::contains)) {
            senders.keySet().retainAll(focused);
        }
        if (!senders.containsKey(shown)) {
            shown = senders.keySet().stream().findFirst().orElse(null);
        }
        List<SendTrack> next = tracks(senders.getOrDefault(shown, List.of()));
        if (next.equals(told)) {
            return Optional.empty();
        }
        told = next;
        return Optional.of(media());
    }

    /** As the client gets it, if it takes the codec. */
    private Optional<SendTrack> taken(RemoteTrack peer) {
        return player.tracks().stream().filter(track -> track.codec() == peer.format().codec()).findFirst()
                .map(track -> track.from(peer.source()));
    }

    /** One of each kind: what is not sent waits. */
    private List<SendTrack> tracks(List<SendTrack> sent) {
        List<SendTrack> all = new ArrayList<>();
        for (MediaKind kind : MediaKind.values()) {
            sent.stream().filter(track -> track.codec().kind() == kind).findFirst()
                    .or(() -> player.tracks().stream().filter(track -> track.codec().kind() == kind).findFirst())
                    .ifPresent(all::add);
        }
        return all;
    }
}
