package starling.api.start;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.disk.DiskWatch;
import starling.api.http.HttpServers;
import starling.api.http.PortInUseException;
import starling.api.jobs.ComposeTrigger;
import starling.api.jobs.JobService;
import starling.api.log.LogFile;
import starling.api.log.LogFiles;
import starling.api.metrics.GarbageCollector;
import starling.api.metrics.MemoryRelease;
import starling.api.stats.ConnectionLog;
import starling.api.stats.PastQuality;
import starling.api.stats.QualityLog;
import starling.api.tls.CertificateWatch;
import starling.api.tls.ServerTls;
import starling.api.upload.Uploads;
import starling.api.webhook.WebhookCounters;
import starling.api.webhook.Webhooks;
import starling.cluster.StarlingNode;
import starling.cluster.node.NodeAddressCheck;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeStartException;
import starling.core.conf.EffectiveSetting;
import starling.core.conf.LoadedSettings;
import starling.core.conf.SettingWarning;
import starling.core.conf.UnknownKey;
import starling.core.settings.IpLiteral;
import starling.core.settings.MediaIpv6;
import starling.core.settings.NodeSettings;
import starling.media.engine.SocketBuffers;
import starling.media.port.NodeEvents;

/** Everything one node process has started, in order, and its end in the other order. */
public final class RunningProcess {
    private static final Logger LOG = LoggerFactory.getLogger(RunningProcess.class);
    private static final int START_SECONDS = 60;
    private static final int STOP_SECONDS = 10;
    private static final int STEP_SECONDS = 5;
    /** For all that comes before the webhooks: they write down what is left before {@code scripts/starling stop} kills, after 30 s. */
    private static final Duration BEFORE_WEBHOOKS = Duration.ofSeconds(15);
    /** A minute; each client that is not let in takes 4 KiB at most. */
    private static final int STRANGERS_MIB = 4;
    /** A minute; a join takes about 20 KiB. */
    private static final int SIGNALING_MIB = 16;

    private final LogFiles logs;
    private final PidFile pidFile;
    private final StarlingNode node;
    private final HttpServers servers;
    private final Webhooks webhooks;
    private final ConnectionLog connections;
    private final QualityLog quality;
    private final DiskWatch disks;
    private final CertificateWatch certificates;
    private final Uploads uploads;
    private final JobService jobs;
    private final ComposeTrigger compositions;
    private volatile boolean stopping;

    private RunningProcess(LogFiles logs, PidFile pidFile, StarlingNode node, HttpServers servers,
            Webhooks webhooks, ConnectionLog connections, QualityLog quality, DiskWatch disks, Uploads uploads,
            CertificateWatch certificates, JobService jobs, ComposeTrigger compositions) {
        this.jobs = jobs;
        this.compositions = compositions;
        this.logs = logs;
        this.pidFile = pidFile;
        this.node = node;
        this.servers = servers;
        this.webhooks = webhooks;
        this.connections = connections;
        this.quality = quality;
        this.disks = disks;
        this.certificates = certificates;
        this.uploads = uploads;
    }

    /**
     * Checks the environment, prints the effective settings, starts the node, listens.
     *
     * @param out gets the settings and, at the end, a line that begins with {@code started}
     */
    public static RunningProcess start(Arguments arguments, Optional<Path> pidPath, NodeStart nodeStart,
            PrintStream out)
            throws StartException {
        String version = Version.current();
        LoadedSettings loaded = Discovery.complete(Environment.settings(arguments.config(), version), out);
        LogFiles logs = LogFiles.start(Environment.directory("log_dir", loaded.settings().logDir()),
                loaded.settings().logs(), loaded.settings().nodeName(), version);
        try {
            LOG.info("STARTING | version={} config={}", version,
                    arguments.config().map(Path::toString).orElse("defaults"));
            return start(arguments, loaded, version, pidPath, nodeStart, logs, out);
        } catch (IOException | StartException | NodeStartException | InvalidPathException e) {
            StartException why = StartException.of(e);
            LOG.error(LogFiles.NOT_ON_CONSOLE, "NOT-STARTED | {}", why.getMessage());
            logs.close();
            throw why;
        } catch (RuntimeException | Error e) {
            LOG.error(LogFiles.NOT_ON_CONSOLE, "NOT-STARTED | a fault, or too little time: a new start may help", e);
            logs.close();
            throw e;
        }
    }

    private static RunningProcess start(Arguments arguments, LoadedSettings loaded, String version,
            Optional<Path> pidPath, NodeStart nodeStart, LogFiles logs, PrintStream out)
            throws IOException, StartException {
        NodeSettings settings = loaded.settings();
        Path dataDir = Environment.directory("data_dir", settings.dataDir());
        int cores = Runtime.getRuntime().availableProcessors();
        int loops = settings.media().loops() == 0 ? cores : settings.media().loops();
        InetAddress advertised = AdvertisedAddress.find(settings.network())
                .orElseGet(InetAddress::getLoopbackAddress);
        Optional<MediaIpv6> ipv6 = Ipv6Address.resolve(settings.network());
        Environment.checkPorts(settings, ipv6, loops);
        print(out, version, arguments, loaded, advertised, ipv6, loops);
        String memory = JvmMemory.text(JvmMemory.currentHeapMib(), JvmMemory.Machine.current(),
                settings.maxConnections()) + "; "
                + GarbageCollector.text();
        out.println("  memory: " + memory);
        LOG.info("MEMORY | {}", memory);
        StartCache.current().ifPresent(cache -> {
            out.println("  cache for starts: " + cache);
            LOG.info("START-CACHE | {}", cache);
        });
        SocketBuffers.granted().shortage().ifPresent(shortage -> {
            out.println("  warning: " + shortage);
            LOG.warn("SOCKET-BUFFERS | {}", shortage);
        });
        loaded.unknownKeys().stream().filter(UnknownKey::matters)
                .forEach(key -> LOG.warn("UNKNOWN-SETTING | {}", key.text()));
        List<SettingWarning> warnings = new ArrayList<>(loaded.warnings());
        AdvertisedAddress.warning(settings.network()).ifPresent(warnings::add);
        Environment.nodeNameWarning(settings, NodeAddressCheck.SYSTEM).ifPresent(warnings::add);
        for (SettingWarning warning : warnings) {
            out.println("  warning: " + warning.text());
            LOG.warn("{} | {}", warning.tag(), warning.text());
        }
        DataFormat.claim(dataDir, version);
        PidFile pidFile = PidFile.write(pidPath);
        try {
            return launch(settings, version, advertised, ipv6, loops, pidFile, nodeStart, logs, out);
        } catch (IOException | StartException | RuntimeException | Error e) {
            pidFile.remove();
            throw e;
        }
    }

    private static RunningProcess launch(NodeSettings settings, String version, InetAddress advertised,
            Optional<MediaIpv6> ipv6, int loops, PidFile pidFile, NodeStart nodeStart, LogFiles logs,
            PrintStream out)
            throws IOException, StartException {
        Webhooks webhooks = Webhooks.start(settings, version, logs);
        try {
            return launch(settings, version, advertised, ipv6, loops, pidFile, nodeStart, logs, out, webhooks);
        } catch (IOException | StartException | RuntimeException | Error e) {
            webhooks.close(); // they have been told things by now that nobody tells again
            throw e;
        }
    }

    private static RunningProcess launch(NodeSettings settings, String version, InetAddress advertised,
            Optional<MediaIpv6> ipv6, int loops, PidFile pidFile, NodeStart nodeStart, LogFiles logs,
            PrintStream out, Webhooks webhooks) throws IOException, StartException {
        Supplier<SSLContext> tls = ServerTls.open(settings.tls());
        CertificateWatch certificates = new CertificateWatch(settings, tls);
        ConnectionLog connections = new ConnectionLog(logs.lines(LogFile.CONNECTION)::write, InstantSource.system());
        QualityLog quality = new QualityLog(logs.lines(LogFile.QUALITY)::write, InstantSource.system());
        Uploads uploads = Uploads.of(settings.recording(), webhooks::uploaded);
        ComposeTrigger compositions = new ComposeTrigger();
        StarlingNode node = nodeStart.start(settings, advertised, ipv6, loops, tls,
                webhooks.listeners().and(connections, connections::vanished)
                        .and(signaling(logs), vanished -> {}).and(quality, vanished -> {})
                        .and(uploads, vanished -> {}).and(compositions, vanished -> {}));
        if (settings.jobs().dedicated()) {
            node.cluster().changeMode(NodeMode.BLOCK_NEW_CONNECTION);
        }
        JobService jobs = new JobService(settings, node, uploads, webhooks::uploaded);
        quality.start(node.control());
        node.control().follow(new PastQuality(quality, time -> logs.since(LogFile.QUALITY, time)));
        logs.namesKnownBy(node.control()::connectionName);
        DiskWatch disks = DiskWatch.of(settings);
        webhooks.resume();
        HttpServers servers = listen(node, settings, version, webhooks.counters(), logs, disks, uploads, jobs, tls,
                certificates);
        disks.start();
        certificates.start();
        uploads.start();
        jobs.start();
        compositions.start(jobs);
        if (settings.cluster().enabled()) {
            logs.whenFailing(node.control()::logsFailing);
        }
        String media = node.mediaAddresses().text();
        out.println("  media: " + media);
        LOG.info("MEDIA | {}", media);
        String withTls = settings.tls().signalingPort()
                .map(port -> ", wss://" + shown(settings.network().listenAddress(), port) + "/signaling").orElse("");
        out.println("started: signaling ws://"
                + shown(settings.network().signalingAddress(), settings.network().signalingPort())
                + "/signaling" + withTls + ", API http://"
                + shown(settings.network().apiAddress(), settings.network().apiPort()) + "/");
        LOG.info("STARTED | signaling_port={} api_port={}", settings.network().signalingPort(),
                settings.network().apiPort());
        MemoryRelease.start(() -> node.status().connections());
        return new RunningProcess(logs, pidFile, node, servers, webhooks, connections, quality, disks, uploads,
                certificates, jobs, compositions);
    }

    private static NodeEvents signaling(LogFiles logs) {
        return logs.signaling(logs.budget("signaling.jsonl about clients that are not let in", STRANGERS_MIB),
                logs.budget("signaling.jsonl", SIGNALING_MIB));
    }

    private static HttpServers listen(StarlingNode node, NodeSettings settings, String version,
            WebhookCounters counters, LogFiles logs, DiskWatch disks, Uploads uploads, JobService jobs,
            Supplier<SSLContext> tls,
            CertificateWatch certificates) throws StartException {
        try {
            return HttpServers
                    .bind(node, settings, version, counters, logs::counts, disks::rooms, uploads, jobs::counts, tls,
                            certificates::periods)
                    .toCompletableFuture().get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            node.terminate();
            Throwable cause = e.getCause() instanceof CompletionException && e.getCause().getCause() != null
                    ? e.getCause().getCause()
                    : e.getCause();
            if (cause instanceof PortInUseException) {
                throw new StartException(cause.getMessage());
            }
            throw new IllegalStateException("HTTP servers did not start", cause);
        } catch (TimeoutException e) {
            throw new IllegalStateException("HTTP servers did not start in " + START_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting", e);
        }
    }

    private static void print(PrintStream out, String version, Arguments arguments, LoadedSettings loaded,
            InetAddress advertised, Optional<MediaIpv6> ipv6, int loops) {
        out.println("Starling " + version + ", Java " + Runtime.version() + ", "
                + arguments.config().map(file -> "configuration " + file).orElse("no configuration file"));
        for (EffectiveSetting setting : loaded.effective()) {
            String origin = " (" + setting.origin() + ")";
            String value = switch (setting.key()) {
                case "ipv4_address" -> setting.value().isEmpty() ? advertised.getHostAddress() : setting.value();
                case "ipv6_address" -> ipv6.map(told -> told.advertised().getHostAddress()).orElse(setting.value());
                case "media_loops" -> setting.value().equals("0") ? "0 = " + loops : setting.value();
                case "node_name" -> loaded.settings().nodeName();
                case "cluster_signaling_url" ->
                    setting.value().isEmpty() ? loaded.settings().cluster().signalingUrl() : setting.value();
                case "cluster_api_url" ->
                    setting.value().isEmpty() ? loaded.settings().cluster().apiUrl() : setting.value();
                default -> setting.value();
            };
            out.println("  " + setting.key() + " = " + value + origin);
        }
        loaded.unknownKeys().forEach(key -> out.println("  " + key.text()));
    }

    private static String shown(InetAddress address, int port) {
        return IpLiteral.text(new InetSocketAddress(address, port));
    }

    /** Calls back when the node ends although nobody asked it to. */
    public void whenFailed(Runnable callback) {
        node.failed().thenAccept(why -> {
            LOG.error("ENDING | {}: only a new process helps", why);
            callback.run();
        });
        node.system().getWhenTerminated().thenRun(() -> {
            if (!stopping) {
                LOG.error("ENDED | the local actor system ended by itself");
                callback.run();
            }
        });
    }

    /** Closes all connections, leaves the cluster, ends everything; returns after at most a few seconds. Again: nothing. */
    public synchronized void stop() {
        if (stopping) {
            return;
        }
        stopping = true;
        LOG.info("STOPPING");
        logs.stopping();
        long deadline = System.nanoTime() + BEFORE_WEBHOOKS.toNanos();
        CompletionStage<Void> jobsStopped = jobs.stop();
        uploads.close();
        await("stop listening", servers.stopAccepting(), atMost(STEP_SECONDS, deadline));
        await("stop the node", node.stop(), atMost(STOP_SECONDS, deadline));
        await("close HTTP connections", servers.close(), atMost(STEP_SECONDS, deadline));
        await("store jobs", jobsStopped.thenCompose(done -> compositions.stored()), atMost(STEP_SECONDS, deadline));
        await("end the actor system", node.terminate(), atMost(STEP_SECONDS, deadline));
        webhooks.close();
        disks.close();
        certificates.close();
        quality.close();
        await("write connection.jsonl", connections.written(), STEP_SECONDS);
        LOG.info("STOPPED");
        pidFile.remove();
        logs.close();
    }

    private static int atMost(int seconds, long deadlineNanos) {
        return (int) Math.max(0, Math.min(seconds, TimeUnit.NANOSECONDS.toSeconds(deadlineNanos - System.nanoTime())));
    }

    private static void await(String what, CompletionStage<Void> stage, int seconds) {
        try {
            stage.toCompletableFuture().get(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.error("STOP-FAILED | step={}", what, e.getCause());
        } catch (TimeoutException e) {
            LOG.error("STOP-TIMEOUT | step={} seconds={}", what, seconds);
        }
    }
}
