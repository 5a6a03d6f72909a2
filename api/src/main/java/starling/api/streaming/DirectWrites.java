package starling.api.streaming;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.reactor.IOSession;
import org.jspecify.annotations.Nullable;

/**
 * Lets the library's thread sleep while another one writes. After each frame the library asks to be called when the socket has room, also if
 * the socket has taken all of it: a wake-up and two changes of the selector, which cost more than the write (ADR 53).
 */
final class DirectWrites implements InvocationHandler {
    private static final ThreadLocal<Boolean> WRITING = ThreadLocal.withInitial(() -> false);

    private final IOSession session;
    /** Whether the socket has taken all of the latest write; guarded by the session's lock. */
    private boolean taken;

    private DirectWrites(IOSession session) {
        this.session = session;
    }

    /** Not for TLS, whose records only the library's thread sends. */
    static IOSession decorate(IOSession session) {
        return (IOSession) Proxy.newProxyInstance(IOSession.class.getClassLoader(), new Class<?>[]{IOSession.class},
                new DirectWrites(session));
    }

    /** As {@link DataStreamChannel#write}, which it is on a session that is not decorated. */
    static int write(DataStreamChannel channel, ByteBuffer bytes) throws IOException {
        WRITING.set(true);
        try {
            return channel.write(bytes);
        } finally {
            WRITING.set(false);
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("setEvent") && WRITING.get() && taken) {
            return null;
        }
        if (method.getName().equals("write") && arguments != null && arguments[0] instanceof ByteBuffer bytes) {
            int written = session.write(bytes);
            taken = !bytes.hasRemaining();
            return written;
        }
        try {
            return method.invoke(session, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
