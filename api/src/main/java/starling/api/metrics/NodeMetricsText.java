package starling.api.metrics;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import starling.api.disk.DiskRoom;
import starling.api.jobs.Job;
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
import starling.core.client.SoraClientType;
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
            EntranceCounts entrance, UploadCounts uploads, Map<Job.State, Long> jobs,
            List<CertificatePeriod> certificates) {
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
        jobs(text, jobs);
        cluster(text, node.cluster().listNodes(), node.cluster().ledger());
        text.single("starling_cluster_open",
                "1 if cluster_secret is unset, so that anyone who can reach the cluster ports is trusted as a node.",
                node.cluster().open() ? 1 : 0);
        text.single(PREFIX + "log_lines_lost_total", "Log lines lost to a full queue or a write error.", logs.lost());
        text.single(PREFIX + "log_lines_suppressed_total",
                "Log lines suppressed because clients caused too many.",
                logs.suppressed());
        text.single(PREFIX + "log_files_failing", "Log files that cannot be written.", logs.failing());
        disks(text, disks);
        certificates(text, certificates);
        entrance(text, entrance);
        ProcessMetrics.write(text);
        return text.toString();
    }

    private static void disks(PrometheusText text, List<DiskRoom> disks) {
        text.metric("starling_disk_free_bytes", "Space available to the node on the directory's disk.");
        disks.forEach(disk -> text.sample("starling_disk_free_bytes", "directory", disk.directory().key(),
                disk.freeBytes()));
        text.metric("starling_disk_size_bytes", "Size of the directory's disk.");
        disks.forEach(disk -> text.sample("starling_disk_size_bytes", "directory", disk.directory().key(),
                disk.sizeBytes()));
        text.metric("starling_disk_scarce", "1 if the directory's disk is low on space.");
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
                "Memory held for incomplete client messages, unread output and unauthenticated sockets.",
                counts.heldBytes());
        text.single(PREFIX + "clients_dropped_total",
                "Clients disconnected because they held the most memory when the budget for clients ran out, or because"
                        + " too many waited for a TLS handshake.",
                counts.dropped());
        text.single(PREFIX + "unfinished_requests_total",
                "Connections closed because the HTTP request headers timed out or were too long.",
                counts.late());
    }

    private static void status(PrometheusText text, NodeStatus status, String version) {
        text.metric("starling_version_info", "The version this node runs.")
                .sample("starling_version_info", "version", version, 1);
        text.metric("starling_node_info", "The name of this node.")
                .sample("starling_node_info", "node_name", status.nodeName(), 1);
        text.single("starling_ready", "1 if the node accepts new clients.", status.ready() ? 1 : 0);
        text.metric("starling_state", "1 for the state the node is in.");
        for (NodeStatus.State state : NodeStatus.State.values()) {
            text.sample("starling_state", "state", state.name().toLowerCase(Locale.ROOT),
                    status.state() == state ? 1 : 0);
        }
        text.metric("starling_mode", "1 for the node's current mode.");
        for (NodeMode mode : NodeMode.values()) {
            text.sample("starling_mode", "mode", mode.text(), status.mode() == mode ? 1 : 0);
        }
        text.single("starling_max_connections", "Connection limit of this node.", status.maxConnections());
        text.single("starling_channels", "Channels with participants on this node.", status.channels());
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
                "Media: seconds of subscribed video over all receivers, by the reason that limited its quality.");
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
        text.single(PREFIX + "recording_waiting_bytes", "Recorded media that is buffered in memory.",
                counts.waitingBytes());
        text.single(PREFIX + "recording_lost_packets_total",
                "Packets missing in recordings because the disk was too slow.", counts.lostPackets());
        text.single(PREFIX + "recording_lost_pictures_total",
                "Frames missing in recordings because the frame buffers were full, or a part of a split recording had no key frame yet.",
                counts.lostPictures());
    }

    private static void uploads(PrometheusText text, UploadCounts counts) {
        text.single(PREFIX + "upload_waiting_files", "Finished files of recordings that are not in the bucket yet.",
                counts.waitingFiles());
        text.single(PREFIX + "upload_waiting_bytes", "Size of the files waiting for upload.", counts.waitingBytes());
        text.single(PREFIX + "upload_files_total", "Files that have arrived in the bucket.", counts.files());
        text.single(PREFIX + "upload_bytes_total", "Size of the uploaded files.", counts.bytes());
        text.single(PREFIX + "upload_failures_total", "Attempts to upload that have failed.", counts.failures());
    }

    private static void jobs(PrometheusText text, Map<Job.State, Long> counts) {
        text.metric("starling_jobs", "Jobs of this node that are queued or running.");
        Stream.of(Job.State.QUEUED, Job.State.RUNNING)
                .forEach(state -> text.sample("starling_jobs", "state", state.text(), counts.getOrDefault(state, 0L)));
        text.metric("starling_jobs_ended_total", "Jobs that have ended on this node.");
        Stream.of(Job.State.SUCCEEDED, Job.State.FAILED, Job.State.CANCELED).forEach(
                state -> text.sample("starling_jobs_ended_total", "state", state.text(),
                        counts.getOrDefault(state, 0L)));
    }

    private static void cluster(PrometheusText text, List<ClusterNode> nodes, LedgerStatus ledger) {
        text.single("starling_cluster_nodes", "Nodes of the cluster known here, this one included.", nodes.size());
        text.single("starling_cluster_nodes_connected", "Cluster nodes that this node is in contact with.",
                nodes.stream().filter(ClusterNode::connected).count());
        text.single("starling_cluster_different_settings",
                "Settings that must be the same on all nodes but differ on another node.",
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
        text.metric("starling_raft_state", "This node's Raft role in the membership ledger.")
                .sample("starling_raft_state", "state", ledger.raftState().text(), 1);
        text.single("starling_raft_term", "Raft term of the membership ledger.", ledger.term());
        text.single("starling_raft_commit_index", "Raft commit index of the membership ledger.",
                Math.max(0, ledger.commitIndex()));
    }
}
