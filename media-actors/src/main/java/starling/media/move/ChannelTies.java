package starling.media.move;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.media.TrackKey;
import starling.media.channel.FeatureState;
import starling.media.channel.Moderated;

/**
 * What a branch keeps of a member, and of the session, that the next branch cannot hear from the channel's bookkeeping. Crosses nodes as JSON.
 *
 * @param counted whether other nodes know only that there is one more, and not who
 * @param created when its media came up, as webhooks have told it, by {@link Instant#toString}; empty: its age says that
 * @param senders whose tracks it was told of, in that order
 * @param forgotten how many there were in the audience of branches that are no more, of which the bookkeeping has never heard
 * @param past empty: another branch, or another member, takes care of that
 * @param states what features have exported, apart from the released {@code withheld} and {@code moderation}
 */
public record ChannelTies(boolean counted, String created, List<ConnectionId> senders, Withheld withheld, Share share,
        long forgotten, Optional<SessionPast> past, Moderated moderation,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FeatureState> states) {
    public static final ChannelTies NONE = new ChannelTies(false, "", List.of(),
            new Withheld(List.of(), List.of(), 0, ""), Share.ONE, 0, Optional.empty(), Moderated.NONE, List.of());

    public ChannelTies {
        moderation = moderation == null ? Moderated.NONE : moderation; // from a node that knows no rights yet
        states = states == null ? List.of() : List.copyOf(states);
    }

    public ChannelTies with(Withheld changed) {
        return new ChannelTies(counted, created, senders, changed, share, forgotten, past, moderation, states);
    }

    public ChannelTies with(Moderated changed) {
        return new ChannelTies(counted, created, senders, withheld, share, forgotten, past, changed, states);
    }

    public ChannelTies with(FeatureState added) {
        return new ChannelTies(counted, created, senders, withheld, share, forgotten, past, moderation,
                Stream.concat(states.stream(), Stream.of(added)).toList());
    }

    /** Returns empty if the previous node exported no state of this name. */
    public Optional<FeatureState> state(String name) {
        return states.stream().filter(state -> state.name().equals(name)).findFirst();
    }

    /**
     * What it does not get, beside what its own filters say.
     *
     * @param paused whose pictures, by an operation
     * @param blocked all that was kept from it, for whatever reason
     * @param revision of the channel's filters; 0: there never were any
     * @param channelFilters as the text of {@code ForwardingFilters}
     */
    public record Withheld(List<ConnectionId> paused, List<TrackKey> blocked, long revision, String channelFilters) {}

    /**
     * Its part of the numbers that each node has of the session, and that operations add up: itself, and perhaps those who are gone.
     *
     * @param begun the session on the node that it leaves, by {@link Instant#toString}; empty: not known
     */
    public record Share(int total, int peak, String begun) {
        public static final Share ONE = new Share(1, 1, "");
    }
}
