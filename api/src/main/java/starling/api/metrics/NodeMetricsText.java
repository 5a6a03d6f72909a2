package starling.api.metrics;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import starling.api.disk.DiskRoom;
import starling.api.log.LogCounts;
import starling.api.tls.CertificatePeriod;
import starling.api.upload.UploadCounts;
import starling.api.webhook.OutboxGauge;
import starling.api.webhook.WebhookCounters;
import starling.cluster.ClusterNode;
import starling.cluster.NodeStatistics;
import starling.cluster.StarlingNode;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.ledger.RaftState;
import starling.cluster.node.DifferentSetting;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeStatus;
import starling.core.allocation.PictureReason;
import starling.core.terms.SoraClientType;
import starling.media.engine.LoopCounter;
import starling.media.engine.LoopHistogram;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.RelayPeerStats;
import starling.media.port.NodeCounters;
import starling.media.port.RecordingCounts;

/** What {@code GET /metrics} answers: everything a node counts, of this moment. Any thread may call; nothing blocks. */
public final class NodeMetricsText {
    private static final String PREFIX = "starling_";

    private NodeMetricsText() {}

    public static String of(StarlingNode node, WebhookCounters webhooks, LogCounts logs, List<DiskRoom> disks,
            EntranceCounts entrance, UploadCounts uploads, List<CertificatePeriod> certificates) {
        PrometheusText text = new PrometheusText();
        NodeStatistics statistics = node.control().statistics();
        status(text, node.status(), statistics.version());
        connections(text, statistics);
        clients(text, statistics.counts().clients());
        webhooks.values().forEach(
                (counter, value) -> text.single(PREFIX + counter.metric(), counter.meaning(), value));
        for (OutboxGauge gauge : OutboxGauge.values()) {
            text.single(PREFIX + gauge.text(), gauge.meaning(), webhooks.value(gauge));
        }
        media(text, statistics.media());
        LoadMetrics.write(text, statistics.media().load());
        relay(text, statistics.media().relay());
        recordings(text, statistics.recording());
        uploads(text, uploads);
        cluster(text, node.cluster().listNodes(), node.cluster().ledger());
        text.single("starling_cluster_open",
                "1 if there is no cluster_secret: whoever reaches the ports between nodes is"
                        + " taken for a node.",
                node.cluster().open() ? 1 : 0);
        text.single(PREFIX + "log_lines_lost_total", "Lines of log files lost because too many waited or the file could"
                + " not be written.", logs.lost());
        text.single(PREFIX + "log_lines_suppressed_total",
                "Lines of log files left out because clients caused too many.",
                logs.suppressed());
        text.single(PREFIX + "log_files_failing", "Log files that cannot be written.", logs.failing());
        disks(text, disks);
        certificates(text, certificates);
        entrance(text, entrance);
        ProcessMetrics.write(text);
        return text.toString();
    }

    private static void disks(PrometheusText text, List<DiskRoom> disks) {
        text.metric("starling_disk_free_bytes", "What the node may still write on the disk of a directory.");
        disks.forEach(disk -> text.sample("starling_disk_free_bytes", "directory", disk.directory().key(),
                disk.freeBytes()));
        text.metric("starling_disk_size_bytes", "Size of that disk.");
        disks.forEach(disk -> text.sample("starling_disk_size_bytes", "directory", disk.directory().key(),
                disk.sizeBytes()));
        text.metric("starling_disk_scarce", "1 if it is time to make room there.");
        disks.forEach(disk -> text.sample("starling_disk_scarce", "directory", disk.directory().key(),
                disk.scarce() ? 1 : 0));
    }

    private static void certificates(PrometheusText text, List<CertificatePeriod> periods) {
        Map<String, Long> starts = new TreeMap<>();
        Map<String, Long> ends = new TreeMap<>();
        for (CertificatePeriod period : periods) {
            starts.merge(period.file().key(), period.notBefore().getEpochSecond(), Math::max);
            ends.merge(period.file().key(), period.notAfter().getEpochSecond(), Math::min);
        }
        String expiry = "starling_certificate_expiry_timestamp_seconds";
        text.metric(expiry,
                "Unix time at which a loaded certificate chain, or the last certificate of a CA file, expires.");
        ends.forEach((key, seconds) -> text.sample(expiry, "setting", key, seconds));
        String start = "starling_certificate_valid_from_timestamp_seconds";
        text.metric(start,
                "Unix time from which a loaded certificate chain, or the first certificate of a CA file, is valid.");
        starts.forEach((key, seconds) -> text.sample(start, "setting", key, seconds));
    }

    private static void entrance(PrometheusText text, EntranceCounts counts) {
        text.single(PREFIX + "client_held_bytes",
                "Memory kept for what clients have not finished or have not read yet, and"
                        + " for sockets of clients not authorized yet.",
                counts.heldBytes());
        text.single(PREFIX + "clients_dropped_total",
                "Clients cut off because they held most of that memory when it was"
                        + " used up.",
                counts.dropped());
        text.single(PREFIX + "unfinished_requests_total",
                "Connections ended because an HTTP request head was not complete in"
                        + " time, or too long.",
                counts.late());
    }

    private static void status(PrometheusText text, NodeStatus status, String version) {
        text.metric("starling_version_info", "The version this node runs.")
                .sample("starling_version_info", "version", version, 1);
        text.metric("starling_node_info", "The name of this node.")
                .sample("starling_node_info", "node_name", status.nodeName(), 1);
        text.single("starling_ready", "1 if the node takes newcomers.", status.ready() ? 1 : 0);
        text.metric("starling_state", "1 for the state the node is in.");
        for (NodeStatus.State state : NodeStatus.State.values()) {
            text.sample("starling_state", "state", state.name().toLowerCase(Locale.ROOT),
                    status.state() == state ? 1 : 0);
        }
        text.metric("starling_mode", "1 for the mode in force.");
        for (NodeMode mode : NodeMode.values()) {
            text.sample("starling_mode", "mode", mode.text(), status.mode() == mode ? 1 : 0);
        }
        text.single("starling_max_connections", "Connections this node takes.", status.maxConnections());
        text.single("starling_channels", "Channels with members on this node.", status.channels());
    }

    private static void connections(PrometheusText text, NodeStatistics statistics) {
        for (NodeMetric metric : NodeMetric.values()) {
            metric.metric().ifPresent(
                    name -> text.single(PREFIX + name, metric.meaning(), metric.value(statistics)));
        }
    }

    private static void clients(PrometheusText text, NodeCounters.Clients clients) {
        clients(text, "client_connections_total", "Connections created, by the client's software.",
                clients.successful());
        clients(text, "client_connections_failed_total", "Connections failed, by the client's software.",
                clients.failed());
    }

    private static void clients(PrometheusText text, String name, String meaning, Map<SoraClientType, Long> counts) {
        text.metric(PREFIX + name, meaning);
        counts.forEach((type, count) -> text.sample(PREFIX + name, "sora_client", type.text(), count));
    }

    private static void media(PrometheusText text, NodeMediaStats media) {
        for (LoopCounter counter : LoopCounter.values()) {
            text.single(PREFIX + "media_" + counter.text() + "_total", "Media: " + counter.description() + ".",
                    media.counters().getOrDefault(counter.text(), 0L));
        }
        text.metric("starling_media_picture_seconds_total",
                "Media: seconds of video that receivers got or should have got,"
                        + " of all pictures together, by why it was no larger.");
        for (PictureReason reason : PictureReason.values()) {
            text.sample("starling_media_picture_seconds_total", "reason", reason.text(),
                    media.pictureSeconds().getOrDefault(reason, 0L));
        }
        for (LoopHistogram histogram : LoopHistogram.values()) {
            LoopHistogram.Observed observed = media.histograms().getOrDefault(histogram,
                    histogram.observed(histogram.cells()));
            text.histogram(PREFIX + "media_" + histogram.text(), "Media: " + histogram.description() + ".",
                    histogram.borders(), observed.counts(), observed.sum());
        }
    }

    private static void relay(PrometheusText text, List<RelayPeerStats> peers) {
        for (RelayMetric metric : RelayMetric.values()) {
            String name = PREFIX + metric.metric();
            text.metric(name, metric.meaning());
            peers.forEach(peer -> text.sample(name, "peer", peer.nodeName(), metric.value(peer)));
        }
    }

    private static void recordings(PrometheusText text, RecordingCounts counts) {
        text.single(PREFIX + "recording_waiting_bytes", "Memory taken by what is recorded and not written yet.",
                counts.waitingBytes());
        text.single(PREFIX + "recording_lost_packets_total",
                "Packets missing in recordings because the disk was too slow.", counts.lostPackets());
        text.single(PREFIX + "recording_lost_pictures_total",
                "Pictures missing in recordings because such took too much memory.", counts.lostPictures());
    }

    private static void uploads(PrometheusText text, UploadCounts counts) {
        text.single(PREFIX + "upload_waiting_files", "Finished files of recordings that are not in the bucket yet.",
                counts.waitingFiles());
        text.single(PREFIX + "upload_waiting_bytes", "Size of these files.", counts.waitingBytes());
        text.single(PREFIX + "upload_files_total", "Files that have arrived in the bucket.", counts.files());
        text.single(PREFIX + "upload_bytes_total", "Size of these files.", counts.bytes());
        text.single(PREFIX + "upload_failures_total", "Attempts to upload that have failed.", counts.failures());
    }

    private static void cluster(PrometheusText text, List<ClusterNode> nodes, LedgerStatus ledger) {
        text.single("starling_cluster_nodes", "Nodes of the cluster known here, this one included.", nodes.size());
        text.single("starling_cluster_nodes_connected", "Those of them this node is in contact with.",
                nodes.stream().filter(ClusterNode::connected).count());
        text.single("starling_cluster_different_settings",
                "Settings that all nodes must agree on and another node has other than this one.",
                nodes.stream().flatMap(node -> node.details().stream()).flatMap(node -> node.differing().stream())
                        .map(DifferentSetting::key).distinct().count());
        Map<String, Integer> regions = new TreeMap<>();
        nodes.stream().flatMap(node -> node.details().stream()).map(node -> node.membership().region())
                .filter(region -> !region.isEmpty()).forEach(region -> regions.merge(region, 1, Integer::sum));
        if (!regions.isEmpty()) {
            text.metric("starling_cluster_region_nodes", "Connected nodes in each region.");
            regions.forEach((region, count) -> text.sample("starling_cluster_region_nodes", "region", region, count));
        }
        if (ledger.raftState() == RaftState.NONE) {
            return;
        }
        text.metric("starling_raft_state", "The role of this node in keeping the list of registered nodes.")
                .sample("starling_raft_state", "state", ledger.raftState().text(), 1);
        text.single("starling_raft_term", "Term of the list of registered nodes.", ledger.term());
        text.single("starling_raft_commit_index", "Entries agreed on in the list of registered nodes.",
                Math.max(0, ledger.commitIndex()));
    }
}
