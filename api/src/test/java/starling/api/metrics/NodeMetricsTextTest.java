package starling.api.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.FakeNode;
import starling.api.GeneratedFile;
import starling.api.disk.DiskRoom;
import starling.api.disk.WrittenDirectory;
import starling.api.log.LogCounts;
import starling.api.operation.TargetDispatcher;
import starling.api.tls.CertificatePeriod;
import starling.api.tls.PemFile;
import starling.api.upload.UploadCounts;
import starling.api.webhook.WebhookCounters;
import starling.cluster.ClusterNode;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.ledger.RaftState;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.NodeUrls;
import starling.media.engine.LoopCounter;

class NodeMetricsTextTest {
    static final List<DiskRoom> DISKS = List.of(new DiskRoom(WrittenDirectory.LOG_DIR, 5, 100, true),
            new DiskRoom(WrittenDirectory.ARCHIVE_DIR, 70, 100, false));
    private static final PemFile CHAIN = new PemFile("tls_fullchain_file", "chain.pem");
    static final List<CertificatePeriod> CERTIFICATES = List.of(
            new CertificatePeriod(CHAIN, "CN=Leaf", Instant.ofEpochSecond(20), Instant.ofEpochSecond(90)),
            new CertificatePeriod(CHAIN, "CN=CA", Instant.ofEpochSecond(10), Instant.ofEpochSecond(80)));
    /** Headings of the reference. A metric belongs to the first whose pattern matches its name. */
    private static final List<Map.Entry<String, String>> SECTIONS = List.of(
            Map.entry("Cluster and relay", "starling_(cluster|raft|relay|media_relay)_.*"),
            Map.entry("Data channels", "starling_media_(message|.*sctp).*"),
            Map.entry("Media", "starling_media_.*"),
            Map.entry("Webhooks and invitations", ".*_(webhook|invitation).*"),
            Map.entry("Recording, upload and speech", "starling_(recording|upload|audio_stream).*"),
            Map.entry("Process and JVM", "(process|starling_jvm)_.*"),
            Map.entry("Connections and sessions", ".*_(connection|session|channel|join|signaling|client).*"),
            Map.entry("Node", ".*"));

    private final FakeNode node = new FakeNode(null);

    private ParsedMetrics metrics() {
        return ParsedMetrics
                .of(NodeMetricsText.of(node, new WebhookCounters(), LogCounts.NONE, DISKS, EntranceCounts.NONE,
                        UploadCounts.NONE, Map.of(), CERTIFICATES));
    }

    @Test
    void shouldTellEveryNumberOfGetStatsReportUnderItsOtherName() throws Exception {
        ParsedMetrics metrics = metrics();
        String answer = TargetDispatcher
                .create(node.cluster(), node.channels(), node.control(), new WebhookCounters(), () -> UploadCounts.NONE)
                .call("Sora_20171010.GetStatsReport", Optional.empty()).toCompletableFuture().get().body().toString();
        JsonNode report = new ObjectMapper().readTree(answer);

        for (NodeMetric metric : NodeMetric.values()) {
            if (metric.member().isPresent() && metric.metric().isPresent()) {
                double value = metrics.value("starling_" + metric.metric().get());
                assertEquals(report.get(metric.member().get()).asLong(), (long) value, metric.name());
            }
        }
        JsonNode peer = report.get("cluster_relay").get(0);
        for (RelayMetric metric : RelayMetric.values()) {
            assertEquals(peer.get(metric.member()).asDouble(),
                    metrics.value("starling_" + metric.metric() + "{node-02@127.0.0.2}"), metric.name());
        }
    }

    @Test
    void shouldListEveryMetricInTheReference() throws Exception {
        node.ledger = new LedgerStatus(RaftState.LEADER, 3, 12, Optional.empty());
        node.nodes = List.of(new ClusterNode("a@127.0.0.1", true,
                Optional.of(
                        new ClusterNode.Details(new NodeMembership(1, 1, Instant.EPOCH, false, "eu"), NodeMode.NORMAL,
                                new NodeUrls("", ""), "2026.2.0", new NodePlaces(0, 0, 1), List.of()))));
        assertEquals(1, metrics().value("starling_cluster_region_nodes{eu}"));
        Map<String, String> tables = new TreeMap<>();
        metrics().tableRows().forEach((name, row) -> tables.merge(
                SECTIONS.stream().filter(section -> name.matches(section.getValue())).findFirst().orElseThrow()
                        .getKey(),
                row, String::concat));

        Path file = Path.of("../docs/metrics.md");
        StringBuilder page = new StringBuilder(GeneratedFile.introduction(file));
        tables.forEach((title, rows) -> page.append("\n## ").append(title)
                .append("\n\n| metric | type | meaning |\n|---|---|---|\n").append(rows));
        GeneratedFile.assertCurrent(file, page.toString());
    }

    @Test
    void shouldTellEverythingTheLoopsCount() {
        ParsedMetrics metrics = metrics();

        assertEquals(100, metrics.value("starling_media_received_srtp_total"));
        assertEquals(220_000, metrics.value("starling_media_sent_srtp_bytes_total"));
        List<String> missing = Arrays.stream(LoopCounter.values()).map(c -> "starling_media_" + c.text() + "_total")
                .filter(name -> !metrics.names().contains(name)).toList();
        assertEquals(List.of(), missing);
    }

    /** Prometheus wants of each range how much is in it or below. */
    @Test
    void shouldTellWhatTheLoopsObserve() {
        ParsedMetrics metrics = metrics();

        String name = "starling_media_picture_wait_seconds";
        List<Double> counts = Stream.of("0.1", "0.25", "0.5", "1", "2.5", "5", "10", "+Inf")
                .map(border -> metrics.value(name + "_bucket{" + border + "}")).toList();
        assertEquals(List.of(5.0, 5.0, 7.0, 7.0, 7.0, 7.0, 7.0, 8.0), counts);
        assertEquals(8, metrics.value(name + "_count"));
        assertEquals(13.5, metrics.value(name + "_sum"));
        assertEquals(0, metrics.value("starling_media_line_kbps_bucket{25000}"));
        assertEquals(9, metrics.value("starling_media_picture_seconds_total{line}"));
        assertEquals(0, metrics.value("starling_media_picture_seconds_total{asked}"));
        assertEquals(1, metrics.value("starling_load_level{busy}"));
        assertEquals(2.5, metrics.value("starling_media_loop_busy_seconds_total{0}"));
        assertEquals(0.12, metrics.value("starling_media_loop_late_seconds{0}"));
        assertEquals(4, metrics.value("starling_media_loop_paused_videos{0}"));
    }

    @Test
    void shouldKeepTheFractionOfASecond() {
        assertEquals(1.5, metrics().value("starling_connection_setup_seconds_total"));
    }

    @Test
    void shouldTellWhereTheNodeStands() {
        node.mode = NodeMode.BLOCK_NEW_CONNECTION;

        ParsedMetrics metrics = metrics();

        assertEquals(0, metrics.value("starling_ready"));
        assertEquals(1, metrics.value("starling_state{ready}"));
        assertEquals(0, metrics.value("starling_state{joining}"));
        assertEquals(1, metrics.value("starling_mode{block_new_connection}"));
        assertEquals(0, metrics.value("starling_mode{normal}"));
        assertEquals(1, metrics.value("starling_node_info{node-01@127.0.0.1}"));
        assertEquals(5000, metrics.value("starling_max_connections"));
    }

    @Test
    void shouldTellTheStateOfTheLedgerWhereThereIsOne() {
        assertFalse(metrics().names().contains("starling_raft_term"));

        node.ledger = new LedgerStatus(RaftState.LEADER, 3, 12, Optional.of("node-01@127.0.0.1"));

        assertEquals(1, metrics().value("starling_raft_state{leader}"));
        assertEquals(3, metrics().value("starling_raft_term"));
        assertEquals(12, metrics().value("starling_raft_commit_index"));
    }

    @Test
    void shouldTellWhatRecordingsLackAndWhatWaits() {
        ParsedMetrics metrics = metrics();

        assertEquals(1 << 20, metrics.value("starling_recording_waiting_bytes"));
        assertEquals(12, metrics.value("starling_recording_lost_packets_total"));
        assertEquals(34, metrics.value("starling_recording_lost_pictures_total"));
    }

    @Test
    void shouldTellThatTheClusterHasNoSecret() {
        assertEquals(0, metrics().value("starling_cluster_open"));

        node.open = true;

        assertEquals(1, metrics().value("starling_cluster_open"));
    }

    @Test
    void shouldTellWhatTheProcessUses() {
        ParsedMetrics metrics = metrics();

        assertTrue(metrics.value("process_cpu_seconds_total") > 0);
        assertTrue(metrics.value("process_max_fds") >= metrics.value("process_open_fds"));
        assertTrue(metrics.value("starling_jvm_heap_used_bytes") > 0);
    }

    @Test
    void shouldReportWhenAllCertificatesOfAChainAreValid() {
        assertEquals(20, metrics().value("starling_certificate_valid_from_timestamp_seconds{tls_fullchain_file}"));
        assertEquals(80, metrics().value("starling_certificate_expiry_timestamp_seconds{tls_fullchain_file}"));
    }

    @Test
    void shouldTellTheRoomOfEachDisk() {
        ParsedMetrics metrics = metrics();

        assertEquals(5, metrics.value("starling_disk_free_bytes{log_dir}"));
        assertEquals(100, metrics.value("starling_disk_size_bytes{log_dir}"));
        assertEquals(1, metrics.value("starling_disk_scarce{log_dir}"));
        assertEquals(0, metrics.value("starling_disk_scarce{archive_dir}"));
    }

    @Test
    void shouldEscapeWhatALabelHolds() {
        PrometheusText text = new PrometheusText().metric("a", "b\\c\nd").sample("a", "l", "\"\\\n", 0.25);

        assertEquals("# HELP a b\\\\c\\nd\n# TYPE a gauge\na{l=\"\\\"\\\\\\n\"} 0.25\n", text.toString());
        assertEquals(0.25, ParsedMetrics.of(text.toString()).value("a{\\\"\\\\\\n}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a 1\n", "# HELP a b\n# TYPE a gauge\na 1", "# HELP a b\n# TYPE a counter\na 1\n",
            "# HELP a b\n# TYPE a gauge\na 1\na 1\n", "# HELP a b\n# TYPE a gauge\na{b=1} 1\n"})
    void shouldBeReadByATestThatRefusesMistakes(String text) {
        assertThrows(IllegalArgumentException.class, () -> ParsedMetrics.of(text));
    }
}
