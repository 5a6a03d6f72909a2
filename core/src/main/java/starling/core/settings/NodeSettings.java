package starling.core.settings;

import java.net.InetAddress;
import java.util.Optional;
import starling.core.terms.SignalingSettings;

/**
 * Everything {@code sora.conf} says about one node, checked.
 *
 * @param nodeName {@code name@address}; other nodes reach it at the address
 * @param maxConnections how many connections this node takes
 * @param devtools whether the page for engineers is served, and {@code callPage} the one for people
 * @param logDir and {@code dataDir}: directories, relative to where the node was started
 */
public record NodeSettings(String nodeName, int maxConnections, boolean devtools, String logDir, String dataDir,
        SessionSettings sessions, NetworkSettings network, MediaSettings media, SignalingSettings signaling,
        ClusterSettings cluster, JournalSettings journal, WebhookSettings webhooks, EventWebhookSettings eventWebhook,
        TlsSettings tls, RecordingSettings recording, ForwardingSettings forwarding, LogSettings logs,
        ApiReadSettings apiReading, CaptureSettings capture, AudioStreamingSettings audioStreaming,
        InvitationSettings invitations, boolean callPage, JobSettings jobs) {
    /** The name of a node that nobody has given one. */
    public static final String UNNAMED = "starling@127.0.0.1";

    /** With what is standard of the rest. */
    public NodeSettings(String nodeName, int maxConnections, boolean devtools, String logDir, String dataDir,
            SessionSettings sessions, NetworkSettings network, MediaSettings media, SignalingSettings signaling,
            ClusterSettings cluster, JournalSettings journal, WebhookSettings webhooks,
            EventWebhookSettings eventWebhook) {
        this(nodeName, maxConnections, devtools, logDir, dataDir, sessions, network, media, signaling, cluster, journal,
                webhooks, eventWebhook, TlsSettings.NONE, RecordingSettings.STANDARD, ForwardingSettings.STANDARD,
                LogSettings.STANDARD, ApiReadSettings.STANDARD, CaptureSettings.STANDARD,
                AudioStreamingSettings.STANDARD, InvitationSettings.NONE, devtools, JobSettings.OFF);
    }

    /** With the name and public address found at the start. A node with seeds derives from them the URLs that it was not given. */
    public NodeSettings withIdentity(String name, Optional<InetAddress> ipv4Address) {
        String host = name.substring(name.indexOf('@') + 1);
        // A certificate is for a host name, not for the public address.
        String origin = tls.signalingPort().map(port -> "wss://" + host + ":" + port).orElse(
                "ws://" + ipv4Address.map(InetAddress::getHostAddress).orElse(host) + ":" + network.signalingPort());
        ClusterSettings withUrls = cluster.seedNodes().isEmpty()
                ? cluster
                : cluster.withDefaultUrls(origin + "/signaling", "http://" + host + ":" + network.apiPort() + "/");
        return new NodeSettings(name, maxConnections, devtools, logDir, dataDir, sessions,
                network.withIpv4Address(ipv4Address), media, signaling, withUrls, journal, webhooks, eventWebhook, tls,
                recording, forwarding, logs, apiReading, capture, audioStreaming, invitations, callPage, jobs);
    }

    /** The part of the node name behind the at sign. */
    public String nodeHost() {
        return nodeName.substring(nodeName.indexOf('@') + 1);
    }
}
