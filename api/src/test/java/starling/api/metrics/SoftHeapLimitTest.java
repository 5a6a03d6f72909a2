package starling.api.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SoftHeapLimitTest {
    private final List<String> flags = new ArrayList<>();
    private final HotSpotDiagnosticMXBean jvm = fake(HotSpotDiagnosticMXBean.class,
            (bean, method, args) -> flags.add(args[0] + "=" + args[1]));

    @Test
    void shouldSetAnUnchangedTargetOnce() {
        SoftHeapLimit limit = new SoftHeapLimit(jvm, fake(GarbageCollectorMXBean.class, (bean, method, args) -> 0L));

        limit.onSecond();
        limit.onSecond();

        assertEquals(1, flags.size(), flags.toString());
    }

    @Test
    void shouldAllowTheWholeHeapAfterAFailure() {
        SoftHeapLimit limit = new SoftHeapLimit(jvm, fake(GarbageCollectorMXBean.class, (bean, method, args) -> {
            throw new IllegalStateException("no statistics");
        }));

        assertThrows(IllegalStateException.class, limit::onSecond);

        assertEquals(List.of("SoftMaxHeapSize=" + Runtime.getRuntime().maxMemory()), flags);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, handler));
    }
}
