package starling.core.spotlight;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.spotlight.FocusChange.Step;
import starling.core.spotlight.SpeakingTurns.Turn;

/**
 * Decides who is shown large in a channel; lives where the channel's bookkeeping does. Who speaks for some time gets a place, if need be that of
 * the one who spoke longest ago. Each call returns the changes it causes, in order. Not thread safe.
 */
public final class FocusPolicy {
    /** For so long nobody loses the focus to a speaker. */
    static final long HOLD_NANOS = 3_000_000_000L;
    /** Senders may have stopped the large picture while nobody looked at it, and need a moment. */
    static final long AHEAD_NANOS = 1_000_000_000L;

    private record Held(FocusState.Place place, long sinceNanos) {
        boolean isOf(ConnectionId connection) {
            return place.connection().equals(connection);
        }
    }

    private final long delayNanos;
    private final SpeakingTurns turns = new SpeakingTurns();
    /** Who spoke longest ago comes first. */
    private final List<Held> places = new ArrayList<>();
    private int number;
    private List<FocusChange> changes = new ArrayList<>();

    /**
     * @param state what a branch knows of the bookkeeping before this one, if there was any
     * @param delayNanos from the first report in which somebody clearly speaks to the focus
     */
    public FocusPolicy(FocusState state, long delayNanos, long nowNanos) {
        this.delayNanos = delayNanos;
        number = state.number();
        state.places().forEach(place -> places.add(new Held(place, nowNanos)));
    }

    /** What all branches are to know. */
    public FocusState state() {
        return new FocusState(number, places.stream().map(Held::place).toList());
    }

    /** A gate has reported. */
    public List<FocusChange> onCandidates(List<FocusCandidate> candidates, long nowNanos) {
        turns.onCandidates(candidates, nowNanos);
        turns.present().flatMap(this::held).ifPresent(speaker -> {
            places.remove(speaker);
            places.add(speaker);
        });
        return decide(nowNanos);
    }

    /** The connection, which must be there, gets the focus at once. If all places are fixed, only another fixed one takes the first of them. */
    public List<FocusChange> focus(ConnectionId connection, boolean fixed, long nowNanos) {
        Optional<Held> before = held(connection);
        if (before.isPresent() && (before.get().place.fixed() || !fixed)) {
            return decide(nowNanos);
        }
        before.ifPresent(places::remove);
        if (places.size() >= number) {
            Optional<Held> leaving = loose().findFirst()
                    .or(() -> fixed ? places.stream().findFirst() : Optional.empty());
            if (leaving.isEmpty()) {
                return decide(nowNanos);
            }
            remove(leaving.get());
        }
        add(connection, fixed, nowNanos);
        return decide(nowNanos);
    }

    /** The connection loses the focus, a fixed one, too. It gets it back like others, by speaking. */
    public List<FocusChange> unfocus(ConnectionId connection, long nowNanos) {
        held(connection).ifPresent(held -> remove(held));
        turns.forget(connection);
        return decide(nowNanos);
    }

    /** Only these are there: whoever else has the focus loses it, and whoever else has spoken does not get it. */
    public List<FocusChange> retain(Predicate<ConnectionId> present, long nowNanos) {
        places.stream().filter(held -> !present.test(held.place.connection())).toList()
                .forEach(held -> remove(held));
        turns.retain(present);
        return decide(nowNanos);
    }

    /** So many may have the focus from now on. */
    public List<FocusChange> setNumber(int most, long nowNanos) {
        number = most;
        while (places.size() > number) {
            remove(loose().findFirst().orElse(places.get(0)));
        }
        return decide(nowNanos);
    }

    public List<FocusChange> onTimer(long nowNanos) {
        return decide(nowNanos);
    }

    /** When to call {@link #onTimer}; {@link Long#MAX_VALUE}: not at all. */
    public long nextDeadlineNanos() {
        return waiting().filter(turn -> turn.isCertain() || !turn.announced)
                .mapToLong(turn -> turn.announced ? dueNanos(turn) : dueNanos(turn) - AHEAD_NANOS).min()
                .orElse(Long.MAX_VALUE);
    }

    private List<FocusChange> decide(long nowNanos) {
        turns.end(nowNanos);
        for (Optional<Turn> next = ready(nowNanos); next.isPresent(); next = ready(nowNanos)) {
            if (places.size() >= number) {
                remove(loose().findFirst().orElseThrow());
            }
            add(next.get().speaker, false, nowNanos);
        }
        waiting().filter(turn -> !turn.announced && nowNanos >= dueNanos(turn) - AHEAD_NANOS).forEach(turn -> {
            turn.announced = true;
            changes.add(new FocusChange(turn.speaker, Step.SOON));
        });
        List<FocusChange> made = changes;
        changes = new ArrayList<>();
        return made;
    }

    private Optional<Turn> ready(long nowNanos) {
        return waiting().filter(turn -> turn.isCertain() && nowNanos >= dueNanos(turn)).findFirst();
    }

    /** Who speaks without the focus, and may get it. */
    private Stream<Turn> waiting() {
        boolean room = places.size() < number || loose().findFirst().isPresent();
        return room ? turns.turns().stream().filter(turn -> held(turn.speaker).isEmpty()) : Stream.empty();
    }

    /** When the speaker gets a place. */
    private long dueNanos(Turn turn) {
        long due = turn.sinceNanos + delayNanos;
        return places.size() < number
                ? due
                : Math.max(due, loose().findFirst().orElseThrow().sinceNanos + HOLD_NANOS);
    }

    /** The places that speech may take. */
    private Stream<Held> loose() {
        return places.stream().filter(held -> !held.place.fixed());
    }

    private Optional<Held> held(ConnectionId connection) {
        return places.stream().filter(held -> held.isOf(connection)).findFirst();
    }

    private void add(ConnectionId connection, boolean fixed, long nowNanos) {
        places.add(new Held(new FocusState.Place(connection, fixed), nowNanos));
        changes.add(new FocusChange(connection, Step.FOCUSED));
    }

    private void remove(Held leaving) {
        places.remove(leaving);
        turns.forget(leaving.place.connection());
        changes.add(new FocusChange(leaving.place.connection(), Step.UNFOCUSED));
    }
}
