package starling.browser;

import java.util.concurrent.atomic.AtomicInteger;
import starling.partition.FreePorts;

/** What all browser tests share, those that run side by side, too: clusters and one driver. Everything ends after the last test. */
final class SharedStage implements AutoCloseable {
    /** Twice as patient as usual: nodes must not lose each other because tests have the processors. */
    static final String PATIENT = """
            cluster_failure_detection = 8 s
            cluster_stable_after = 6 s
            """;
    /** Clients bring the auth webhook's answer with them. */
    private static final String SPREAD = PATIENT + """
            cluster_affinity = false
            agents = true
            capture_decrypted = true
            e2ee_allowed = true
            data_channel_messaging = true
            signaling_notify_metadata_ext = true
            default_spotlight_number = 2
            auth_webhook_url = %s
            audio_streaming_url = http://127.0.0.1:%d/speech
            audio_streaming_header = true
            audio_streaming_retry_interval = 1 s
            """;

    private final AtomicInteger names = new AtomicInteger();
    private final int gatewayPort = FreePorts.freePorts(1, "127.0.0.1");
    private final Backend backend;
    private final OneAttempt<Cluster> cluster;
    private final OneAttempt<Cluster> spread;
    private final PageServer pages;
    private final Driver driver;

    SharedStage() throws Exception {
        backend = new Backend(question -> question.path("metadata").isObject()
                ? question.path("metadata").toString()
                : "{\"allowed\":true}");
        cluster = new OneAttempt<>(() -> Cluster.start("cluster", "127.0.0.2", "agents = true\n" + PATIENT));
        spread = new OneAttempt<>(
                () -> Cluster.start("spread", "127.0.42.", SPREAD.formatted(backend.url(), gatewayPort)));
        pages = PageServer.start();
        driver = Driver.start();
    }

    /** A channel of it lives on one node, to which the others redirect. */
    Cluster cluster() {
        return cluster.get();
    }

    /** Here whichever node is asked serves. */
    Cluster spread() {
        return spread.get();
    }

    /** Where {@link #spread} expects a speech gateway. */
    int gatewayPort() {
        return gatewayPort;
    }

    PageServer pages() {
        return pages;
    }

    Browser launch(Browser.Kind kind, String name, String... arguments) {
        return Browser.launch(driver, kind, name + "-" + names.incrementAndGet(), arguments);
    }

    /** A channel nobody has used. */
    String channel() {
        return "channel-" + names.incrementAndGet();
    }

    @Override
    public void close() throws Exception {
        try (backend; cluster; spread) {
            driver.close();
            pages.close();
        }
    }
}
