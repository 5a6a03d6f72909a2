package starling.core.settings;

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
        InvitationSettings invitations, boolean callPage) {
    /** The name of a node that nobody has given one. */
    public static final String UNNAMED = "starling@127.0.0.1";

    /** With what is standard of the last nine. */
    public NodeSettings(String nodeName, int maxConnections, boolean devtools, String logDir, String dataDir,
            SessionSettings sessions, NetworkSettings network, MediaSettings media, SignalingSettings signaling,
            ClusterSettings cluster, JournalSettings journal, WebhookSettings webhooks,
            EventWebhookSettings eventWebhook) {
        this(nodeName, maxConnections, devtools, logDir, dataDir, sessions, network, media, signaling, cluster, journal,
                webhooks, eventWebhook, TlsSettings.NONE, RecordingSettings.STANDARD, ForwardingSettings.STANDARD,
                LogSettings.STANDARD, ApiReadSettings.STANDARD, CaptureSettings.STANDARD,
                AudioStreamingSettings.STANDARD, InvitationSettings.NONE, devtools);
    }

    /** The part of the node name behind the at sign. */
    public String nodeHost() {
        return nodeName.substring(nodeName.indexOf('@') + 1);
    }
}
