package starling.load.stay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import starling.core.json.Json;
import starling.load.stats.DelayHistogram;

/** For how long people were away from their calls. Belongs to one thread. */
public final class StayResult {
    private final int people;
    private final boolean movable;
    private MoveResult moves = new MoveResult();
    private DelayHistogram away = new DelayHistogram();
    private final Map<String, Integer> ends = new TreeMap<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private long silenceNanos;
    private long pauseNanos;
    private int there;

    /** @param movable whether their connections can move between nodes */
    StayResult(int people, boolean movable) {
        this.people = people;
        this.movable = movable;
    }

    MoveResult moves() {
        return moves;
    }

    /** Everybody is there: what was before does not count. */
    void begin() {
        away = new DelayHistogram();
        moves = new MoveResult();
        silenceNanos = 0;
        ends.clear();
        failures.clear();
    }

    /** @param attempt whether it had not been established */
    void ended(boolean attempt, String why) {
        (attempt ? failures : ends).merge(why, 1, Integer::sum);
    }

    /**
     * Somebody hears the others.
     *
     * @param nanos since the media packet before
     * @param again whether by another connection
     */
    void heard(long nanos, boolean again) {
        silenceNanos = Math.max(silenceNanos, nanos);
        if (again) {
            away.add(nanos);
        }
    }

    /** @param toolNanos the longest time this tool itself was away */
    void over(int stillThere, long toolNanos) {
        there = stillThere;
        pauseNanos = toolNanos;
    }

    /** @param seconds for which somebody may hear nothing, or a move may interrupt a track */
    public boolean passed(int seconds) {
        return there == people && silenceNanos <= seconds * 1_000_000_000L
                && moves.longestPauseMillis() <= seconds * 1_000.0;
    }

    public String text() {
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT,
                "%d of %d people are there; %d times somebody connected again: away for p50 %.0f ms, longest %.0f ms%n"
                        + "longest time that somebody heard nothing: %.0f ms (without this tool's own pauses, %.0f ms at most)",
                there, people, away.count(), away.millis(0.5), away.maxMillis(), silenceNanos / 1e6, pauseNanos / 1e6));
        if (movable) {
            text.append('\n').append(moves.text());
        }
        ends.forEach((why, count) -> text.append("\n  ended   ").append(count).append(" x ").append(why));
        failures.forEach((why, count) -> text.append("\n  failed  ").append(count).append(" x ").append(why));
        return text.toString();
    }

    public String json() {
        ObjectNode json = Json.object().put("people", people).put("there", there)
                .put("connected_again", away.count()).put("away_p50_ms", away.millis(0.5))
                .put("away_max_ms", away.maxMillis()).put("silence_max_ms", silenceNanos / 1e6)
                .put("tool_pause_ms", pauseNanos / 1e6);
        if (movable) {
            moves.write(json);
        }
        ends.forEach(json.putObject("ended")::put);
        failures.forEach(json.putObject("failed_attempts")::put);
        return json.toPrettyString();
    }
}
