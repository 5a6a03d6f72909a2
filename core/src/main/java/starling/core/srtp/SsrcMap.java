package starling.core.srtp;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;

/** SSRC to state without boxing: open addressing with linear probing. */
final class SsrcMap<T> {
    private static final int INITIAL_SLOTS = 4;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final int maxSize;
    private int[] keys = new int[INITIAL_SLOTS];
    private Object[] values = new Object[INITIAL_SLOTS];
    private int size;

    SsrcMap(int maxSize) {
        this.maxSize = maxSize;
    }

    boolean isFull() {
        return size >= maxSize;
    }

    int size() {
        return size;
    }

    /** The state of that SSRC, or null. */
    @SuppressWarnings("unchecked")
    T get(int ssrc) {
        return (T) values[slot(ssrc)];
    }

    /** Adds the state of an SSRC that is not there yet. */
    void put(int ssrc, T value) {
        if (isFull()) {
            throw new IllegalStateException("size: " + size + " (expected: < " + maxSize + ")");
        }
        add(ssrc, value);
    }

    private void add(int ssrc, Object value) {
        if (2 * (size + 1) > keys.length) {
            refill(2 * keys.length, all -> true);
        }
        int slot = slot(ssrc);
        keys[slot] = ssrc;
        values[slot] = value;
        size++;
    }

    private int slot(int ssrc) {
        int mask = keys.length - 1;
        int slot = ssrc * GOLDEN_RATIO >>> 1 & mask;
        while (values[slot] != null && keys[slot] != ssrc) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    /** Forgets all others, and the room they took. */
    void retain(IntPredicate wanted) {
        refill(INITIAL_SLOTS, wanted);
    }

    private void refill(int slots, IntPredicate wanted) {
        int[] oldKeys = keys;
        Object[] oldValues = values;
        keys = new int[slots];
        values = new Object[slots];
        size = 0;
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != null && wanted.test(oldKeys[i])) {
                add(oldKeys[i], oldValues[i]);
            }
        }
    }

    @SuppressWarnings("unchecked")
    void forEach(Consumer<T> action) {
        for (Object value : values) {
            if (value != null) {
                action.accept((T) value);
            }
        }
    }

    /** A number of each state, by SSRC. */
    @SuppressWarnings("unchecked")
    Map<Integer, Long> numbers(ToLongFunction<T> number) {
        Map<Integer, Long> all = new TreeMap<>();
        for (int i = 0; i < keys.length; i++) {
            if (values[i] != null) {
                all.put(keys[i], number.applyAsLong((T) values[i]));
            }
        }
        return all;
    }
}
