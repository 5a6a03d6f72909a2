package starling.core.health;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;

/**
 * Something that is wrong at one connection, as its node sees it; crosses nodes, and stays in logs.
 *
 * @param connection where it is
 * @param other whose media it is about, if it is not the connection's own
 * @param media of which kind, if it is about one alone
 * @param since when it began
 * @param until when it was seen last; empty: it goes on
 * @param figures what it rests on, by name
 */
public record Finding(Trouble trouble, ConnectionId connection, Optional<ConnectionId> other, Optional<MediaKind> media,
        Instant since, Optional<Instant> until, Map<String, Integer> figures) {
    /** So many of one connection are told, the worst first. */
    public static final int MAX_TOLD = 8;

    public Finding {
        requireNonNull(trouble, "trouble");
        requireNonNull(connection, "connection");
        requireNonNull(other, "other");
        requireNonNull(media, "media");
        requireNonNull(since, "since");
        requireNonNull(until, "until");
        figures = Map.copyOf(figures);
    }

    /** The same, of a connection that has ended. */
    public Finding endedBy(Instant end) {
        return until.isPresent() ? this : until(Optional.of(end));
    }

    Finding until(Optional<Instant> last) {
        return new Finding(trouble, connection, other, media, since, last, figures);
    }

    /** The same, seen again later: what was worst counts. */
    Finding and(Finding later) {
        Map<String, Integer> worst = new HashMap<>(figures);
        later.figures.forEach((name, value) -> worst.merge(name, value, Math::max));
        return new Finding(trouble, connection, other, media, since.isBefore(later.since) ? since : later.since,
                later.until, worst);
    }

    /** Whether it was so then. */
    public boolean isAt(Instant time) {
        return !since.isAfter(time) && until.filter(time::isAfter).isEmpty();
    }

    /** Somebody has muted himself, or has no camera: nothing to write down each minute. */
    boolean isUsual() {
        return trouble == Trouble.MICROPHONE_MUTED || figures.containsKey(ConnectionJudge.NEVER_SENT);
    }

    /** The lower, the worse. Who takes few of many senders has a finding for each other one, which are not to crowd out what is wrong. */
    public int rank() {
        return isFor(Withheld.CHOICE) ? Trouble.values().length : trouble.ordinal();
    }

    boolean isFor(Withheld why) {
        return trouble == Trouble.HELD_BACK && figures.containsKey(why.text());
    }

    /** A figure, or 0. */
    public int figure(String name) {
        return figures.getOrDefault(name, 0);
    }
}
