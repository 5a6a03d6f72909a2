package starling.core.media;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;

/**
 * Whose sound and picture a receiver takes of all that it may get ({@code docs/choice.md}). Crosses nodes.
 *
 * @param others of all who are not named, whenever they come
 * @param senders of these instead; {@value #MAX_SENDERS} at most
 */
public record Choice(Taken others, Map<ConnectionId, Taken> senders) {
    public static final int MAX_SENDERS = 500;
    /** Of who has not chosen. */
    public static final Choice ALL = new Choice(Taken.ALL, Map.of());

    /**
     * What is taken of one sender.
     *
     * @param encoding of simulcast, or the spatial layer; empty: the one that the receiver would get anyway
     * @param priority on a thin line the higher goes first
     * @param maxFrameRate frames a second, reached by dropping temporal layers; 0 = no limit
     */
    public record Taken(boolean audio, boolean video, Optional<Integer> encoding, int priority, int maxFrameRate) {
        public static final int MAX_FRAME_RATE = 240;
        public static final int MAX_PRIORITY = 100;
        public static final Taken ALL = new Taken(true, true, Optional.empty(), 0);

        public Taken {
            requireNonNull(encoding, "encoding");
        }

        /** At the full frame rate. */
        public Taken(boolean audio, boolean video, Optional<Integer> encoding, int priority) {
            this(audio, video, encoding, priority, 0);
        }

        private Taken within(Taken limit) {
            return new Taken(audio && limit.audio, video && limit.video,
                    Stream.concat(encoding.stream(), limit.encoding.stream()).min(Integer::compare),
                    priority == 0 ? limit.priority : priority,
                    IntStream.of(maxFrameRate, limit.maxFrameRate).filter(rate -> rate > 0).min().orElse(0));
        }
    }

    public Choice {
        requireNonNull(others, "others");
        senders = Map.copyOf(senders);
    }

    public Taken of(ConnectionId sender) {
        return senders.getOrDefault(sender, others);
    }

    public boolean takes(TrackKey track) {
        Taken taken = of(track.connection());
        return track.kind() == MediaKind.AUDIO ? taken.audio() : taken.video();
    }

    /** Of the others, and of each who is named. */
    public Stream<Taken> all() {
        return Stream.concat(Stream.of(others), senders.values().stream());
    }

    /** Without what it says of anybody but these. */
    public Choice among(Set<ConnectionId> present) {
        Map<ConnectionId, Taken> named = new HashMap<>(senders);
        named.keySet().retainAll(present);
        return new Choice(others, named);
    }

    /** What both allow. It names the senders of both, and a priority of this one wins. */
    public Choice within(Choice limit) {
        if (limit.equals(ALL)) {
            return this;
        }
        Map<ConnectionId, Taken> named = new HashMap<>(senders);
        named.putAll(limit.senders);
        named.replaceAll((sender, any) -> of(sender).within(limit.of(sender)));
        return new Choice(others.within(limit.others), named);
    }
}
