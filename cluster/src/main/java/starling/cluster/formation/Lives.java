package starling.cluster.formation;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** To which processes memberships belong, and which of them are over because their process has ended for certain. Not thread safe. */
final class Lives {
    /** More than are of interest at a time. */
    static final int MAX_LIVES = 1000;
    private static final int MAX_REPORTED = 16;

    private final Map<Long, Long> processes = new Latest<>();
    private final Map<Long, Boolean> over = new Latest<>();

    /** Forgets the oldest. */
    private static final class Latest<V> extends LinkedHashMap<Long, V> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, V> eldest) {
            return size() > MAX_LIVES;
        }
    }

    /**
     * A process has told which membership it has.
     *
     * @param incarnation of the membership; 0: none
     * @param process 0: a node of an earlier release does not tell
     */
    void belongs(long incarnation, long process) {
        if (incarnation != 0 && process != 0) {
            processes.put(incarnation, process);
        }
    }

    /** This process has ended, and with it what it has told of. If it tells of another membership afterwards, it lives all the same. */
    void end(long process) {
        processes.forEach((incarnation, owner) -> {
            if (owner == process) {
                over.put(incarnation, true);
            }
        });
    }

    /** Those of these memberships by virtue of which nobody can be served any more. */
    List<Long> over(Collection<Long> incarnations) {
        return incarnations.stream().filter(this::isOver).toList();
    }

    /** Whether nobody can be served by virtue of this membership any more. */
    boolean isOver(long incarnation) {
        return over.containsKey(incarnation);
    }

    /** The memberships that ended last. */
    List<Long> latestOver() {
        return over.keySet().stream().skip(Math.max(0, over.size() - MAX_REPORTED)).toList();
    }
}
