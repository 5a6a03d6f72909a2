package starling.core.dtls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Most associations only wait for their end, thousands of them at a time. */
@Tag("slow")
class DtlsMemoryTest {
    private static final int ASSOCIATIONS = 300;
    /** Half as much again as there was when this was written. */
    private static final int MAX_BYTES = 1_900;

    private static DtlsAssociation accept() throws Exception {
        DtlsWarmUp pair = new DtlsWarmUp(Handshakes.SERVER, Handshakes.RANDOM);
        CompletableFuture<DtlsAssociation> server = Handshakes.run("server", pair::server);
        Handshakes.run("client", pair::client).get();
        return server.get();
    }

    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Test
    void shouldKeepLittleOfAHandshake() throws Exception {
        List<DtlsAssociation> idle = new ArrayList<>();
        idle.add(accept());
        long before = usedBytes();

        for (int i = 0; i < ASSOCIATIONS; i++) {
            idle.add(accept());
        }

        long each = (usedBytes() - before) / ASSOCIATIONS;
        System.out.println("An idle DTLS association takes " + each + " bytes");
        assertTrue(each < MAX_BYTES, each + " bytes (expected: < " + MAX_BYTES + ")");
        assertEquals(ASSOCIATIONS + 1, idle.size());
    }
}
