package starling.core.buffer;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/**
 * What goes to many clients, a notify event or a push, is one text for all of them, and is encoded for the wire once, too. Ten
 * thousand queues then hold one array of bytes. Keeps no text and no encoding alive. Thread safe.
 */
public final class SharedEncoding<T> {
    /** Shorter ones are encoded faster than found. */
    static final int MIN_CHARS = 256;
    /** Events that go out at the same moment. */
    private static final int SIZE = 64;

    private record Entry<T>(WeakReference<String> text, WeakReference<T> encoded) {}

    private final AtomicReferenceArray<Entry<T>> entries = new AtomicReferenceArray<>(SIZE);

    /**
     * The encoding of this very text, which is the same object for all who get it; it must not be changed.
     *
     * @param encoder makes a new one
     */
    public T of(String text, Function<String, T> encoder) {
        if (text.length() < MIN_CHARS) {
            return encoder.apply(text);
        }
        int place = System.identityHashCode(text) & SIZE - 1;
        Entry<T> known = entries.get(place);
        T shared = known != null && known.text().refersTo(text) ? known.encoded().get() : null;
        if (shared != null) {
            return shared;
        }
        T encoded = encoder.apply(text);
        entries.set(place, new Entry<>(new WeakReference<>(text), new WeakReference<>(encoded)));
        return encoded;
    }
}
