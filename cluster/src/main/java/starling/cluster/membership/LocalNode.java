package starling.cluster.membership;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.core.load.LoadLevel;
import starling.media.engine.MediaLoad;
import starling.media.port.ConnectionLimit;

/** This node: what stays the same in all lives of its clustered half, and its figures of the moment. Thread safe. */
public final class LocalNode {
    private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
    /** Each change is a report to all other nodes. */
    private static final int LOAD_STEP_PERCENT = 5;

    private final NodeName name;
    private final NodeUrls urls;
    private final String version;
    private final ConnectionLimit connections;
    private final Optional<RelayFacts> relay;
    private final boolean temporary;
    private final String region;
    private final SharedSettings settings;
    private final SettingsWatch watch;
    private final LongAdder lookupBroadcasts = new LongAdder();
    private volatile NodeMode mode = NodeMode.NORMAL;
    private volatile boolean journalFailing;
    private volatile boolean logsFailing;
    private volatile boolean hosts;
    private volatile Supplier<MediaLoad> load = () -> MediaLoad.IDLE;

    public LocalNode(NodeName name, NodeUrls urls, String version, ConnectionLimit connections,
            Optional<RelayFacts> relay, boolean temporary, String region, SharedSettings settings) {
        this.name = requireNonNull(name, "name");
        this.urls = requireNonNull(urls, "urls");
        this.version = requireNonNull(version, "version");
        this.connections = requireNonNull(connections, "connections");
        this.relay = requireNonNull(relay, "relay");
        this.temporary = temporary;
        this.region = region;
        this.settings = requireNonNull(settings, "settings");
        this.watch = new SettingsWatch(settings);
    }

    public NodeName name() {
        return name;
    }

    public NodeUrls urls() {
        return urls;
    }

    public String version() {
        return version;
    }

    public ConnectionLimit connections() {
        return connections;
    }

    /** The same in figures. */
    public NodePlaces places() {
        MediaLoad now = load.get();
        LoadLevel level = connections.joinsBacklogged() ? LoadLevel.OVERLOADED : now.level();
        return new NodePlaces(connections.count(), connections.displaceable(), connections.max(),
                new CpuLoad(level, now.percent() / LOAD_STEP_PERCENT * LOAD_STEP_PERCENT));
    }

    /** Before the start. */
    public void measureBy(Supplier<MediaLoad> mediaLoad) {
        load = mediaLoad;
    }

    /** Whether the media loops have no CPU left for another client. */
    public boolean isOverloaded() {
        return load.get().level() == LoadLevel.OVERLOADED;
    }

    /** How other nodes exchange media with it; empty if it does not. */
    public Optional<RelayFacts> relay() {
        return relay;
    }

    /** Whether it is not registered and vanishes when it stops. */
    public boolean temporary() {
        return temporary;
    }

    /** Empty if it has none. */
    public String region() {
        return region;
    }

    /** What it has of the settings that all nodes must agree on. */
    public SharedSettings settings() {
        return settings;
    }

    SettingsWatch watch() {
        return watch;
    }

    /** A connection of another node is on its way here. */
    public void beginHosting() {
        hosts = true;
    }

    public void countLookupBroadcast() {
        lookupBroadcasts.increment();
    }

    /** How often this node has asked all others for a connection. */
    public long lookupBroadcasts() {
        return lookupBroadcasts.sum();
    }

    /** Whether it may have a connection that began elsewhere. */
    boolean hosts() {
        return hosts;
    }

    /** The mode in force. */
    public NodeMode mode() {
        return journalFailing || logsFailing || connections.expired() ? NodeMode.BLOCK_NEW_CONNECTION : mode;
    }

    /** What the operator wants. */
    public NodeMode chosenMode() {
        return mode;
    }

    /** What cannot be remembered is not begun: newcomers are refused while the sessions journal cannot be written. */
    public synchronized void journalFailing(boolean failing) {
        if (journalFailing == failing) {
            return;
        }
        journalFailing = failing;
        if (failing) {
            LOG.atError().addKeyValue("event", "journal.failing").log("JOURNAL | cannot be written: new connections"
                    + " are refused until it can; free the disk below data_dir, or repair the server of journal_url");
        } else {
            LOG.atInfo().addKeyValue("event", "journal.recovered").addKeyValue("mode", mode.text())
                    .log("JOURNAL | can be written again, mode {}", mode.text());
        }
    }

    /** A node that cannot tell what happens on it leaves newcomers to others. */
    public synchronized void logsFailing(boolean failing) {
        if (logsFailing == failing) {
            return;
        }
        logsFailing = failing;
        if (failing) {
            LOG.atError().addKeyValue("event", "logs.failing").log("LOGS | cannot be written: new connections are"
                    + " refused until they can; free the disk of log_dir");
        } else {
            LOG.atInfo().addKeyValue("event", "logs.recovered").addKeyValue("mode", mode.text())
                    .log("LOGS | can be written again, mode {}", mode.text());
        }
    }

    public void changeMode(NodeMode newMode) {
        NodeMode before = mode;
        mode = newMode;
        if (before != newMode) {
            LOG.atInfo().addKeyValue("event", "mode.changed").addKeyValue("mode", newMode.text()).log(
                    "MODE | {} after {}",
                    newMode.text(), before.text());
        }
    }
}
