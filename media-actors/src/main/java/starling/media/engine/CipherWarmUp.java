package starling.media.engine;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.srtp.SrtpProfile;
import starling.core.srtp.SrtpWarmUp;

/** Has the JVM compile the media ciphers while the node starts. It touches no socket, counter or log. */
@NullMarked
public final class CipherWarmUp {
    /** Together well above the 15,000 calls after which the JVM optimizes a method. */
    private static final int CONNECTIONS = 100;
    private static final int PACKETS = 400;
    private static final String OPTIMIZING_TIER = "4";

    private CipherWarmUp() {}

    /** Call it first: later the compiler has a backlog of several seconds. */
    public static void start() {
        Thread thread = new Thread(CipherWarmUp::run, "warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    private static void run() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (!jvm.getVMOption("TieredStopAtLevel").getValue().equals(OPTIMIZING_TIER)) {
            return;
        }
        // In turns, or the second cipher would discard the code that was compiled for the first.
        List<SrtpWarmUp> ciphers = List.of(new SrtpWarmUp(SrtpProfile.AEAD_AES_128_GCM),
                new SrtpWarmUp(SrtpProfile.AES128_CM_HMAC_SHA1_80));
        for (int i = 0; i < CONNECTIONS; i++) {
            ciphers.forEach(cipher -> cipher.run(PACKETS));
        }
    }
}
