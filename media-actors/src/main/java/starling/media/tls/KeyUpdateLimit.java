package starling.media.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Limits the TLS 1.3 key updates of one connection. Against RFC 8446 section 5.1 the JDK accepts 3,000 KeyUpdate messages in one record,
 * and derives all their keys in one call, which would stall a media loop. It has no setting or callback for them. But for each key it asks the
 * security providers for a cipher, so a provider that offers nothing can count the keys and fail the call.
 */
@NullMarked
final class KeyUpdateLimit {
    /** An update takes one or two keys, and the end of the handshake a few. Clients update after gigabytes, if ever. */
    private static final int KEYS_PER_MINUTE = 32;
    private static final ThreadLocal<@Nullable KeyUpdateLimit> READING = new ThreadLocal<>();

    static {
        Security.insertProviderAt(new Counter(), 1);
    }

    private final LongSupplier nanoClock;
    private long sinceNanos;
    private int keys;

    KeyUpdateLimit(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.sinceNanos = nanoClock.getAsLong();
    }

    /** Beyond the limit the JDK closes its engine and throws an {@code SSLException}. */
    int read(ReadableByteChannel tls, ByteBuffer into) throws IOException {
        READING.set(this);
        try {
            return tls.read(into);
        } finally {
            READING.set(null); // after remove() each read would allocate
        }
    }

    void countKey() {
        long nowNanos = nanoClock.getAsLong();
        if (nowNanos - sinceNanos >= TimeUnit.MINUTES.toNanos(1)) {
            sinceNanos = nowNanos;
            keys = 0;
        }
        if (++keys > KEYS_PER_MINUTE) {
            throw new ProviderException("too many TLS key updates");
        }
    }

    private static final class Counter extends Provider {
        private static final long serialVersionUID = 1;

        Counter() {
            super("StarlingKeyUpdateLimit", "1", "counts TLS key updates and offers no service");
        }

        @Override
        public @Nullable Service getService(String type, String algorithm) {
            if (type.equals("Cipher") && (algorithm.equalsIgnoreCase("AES/GCM/NoPadding")
                    || algorithm.equalsIgnoreCase("ChaCha20-Poly1305"))) {
                KeyUpdateLimit limit = READING.get();
                if (limit != null) {
                    limit.countKey();
                }
            }
            return null;
        }
    }
}
