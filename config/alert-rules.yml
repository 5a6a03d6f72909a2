# Prometheus alerts for Starling nodes. The scrape job must be named "starling" and scrape /metrics on api_port;
# with api_token set, the job needs authorization: { credentials_file: FILE }, a file with the token and nothing else.
# docs/metrics.md describes the metrics.
groups:
  - name: starling
    rules:
      - alert: StarlingDown
        expr: up{job="starling"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Look at console.log and sora.jsonl in its log_dir; scripts/starling status says whether the process runs."
      - alert: StarlingNotReady
        expr: starling_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not accept new clients"
          description: "GET /ready reports its state and mode. This is expected during a drain or a start. Otherwise see cluster.jsonl."
      - alert: StarlingNoMajority
        expr: starling_state{state="no_majority"} == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has lost the majority of its cluster"
          description: "It refuses new clients. Check the network between the nodes (docs/cluster.md)."
      - alert: StarlingNodeUnreachable
        expr: starling_cluster_nodes_connected < starling_cluster_nodes
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reaches only {{ $value }} of the nodes it knows"
          description: "GET /cluster/ shows which are unreachable. Remove a permanently lost node with PurgeClusterNode."
      - alert: StarlingClusterOpen
        expr: starling_cluster_open == 1
        for: 1h
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.instance }} does not authenticate connections to its cluster ports"
          description: "Set cluster_secret (docs/cluster.md), or silence this alert if only nodes can reach these ports."
      - alert: StarlingSettingsDiffer
        expr: starling_cluster_different_settings > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} differs from another node in {{ $value }} settings that must be equal"
          description: "GET /cluster/ and SETTINGS-DIFFER in cluster.jsonl list them. This is expected during a rolling change of such a setting."
      - alert: StarlingElectionLasts
        expr: starling_raft_state{state="candidate"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} finds no leader for the list of registered nodes"
          description: "More than half of the registered nodes must run and reach each other on cluster_listen_min_port + 1."
      - alert: StarlingRestarts
        expr: changes(process_start_time_seconds[30m]) > 2
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has restarted several times within half an hour"
          description: "Look for crash reports (hs_err_pid*.log) and heap dumps in its log_dir."
      - alert: StarlingClientsDropped
        expr: increase(starling_clients_dropped_total[10m]) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} disconnects clients whose incomplete messages use too much memory"
          description: "This is an attack, or all clients share the address of a proxy that is missing from trusted_proxies (docs/limits.md, Unauthenticated clients)."
      - alert: StarlingDataChannelsDropped
        expr: increase(starling_media_sctp_out_of_memory_total[10m]) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} closed connections because data channel messages exceeded their memory budget"
          description: "The connections that used the most memory were closed. If the traffic is legitimate, raise -Xmx in STARLING_JAVA_OPTS."
      - alert: StarlingRecordingGaps
        expr: increase(starling_recording_lost_packets_total[10m]) + increase(starling_recording_lost_pictures_total[10m]) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Recordings of {{ $labels.instance }} have gaps"
          description: "The disk of archive_dir is too slow (RECORDING-BEHIND in sora.jsonl), the node has too little memory (RECORDING-MEMORY), or a part began without a key frame (RECORDING-SPLIT). See docs/recording.md."
      - alert: StarlingUploadFails
        expr: increase(starling_upload_failures_total[10m]) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Recordings of {{ $labels.instance }} do not reach the bucket"
          description: "The files stay in archive_dir. UPLOAD-FAILING or UPLOAD-FILE in sora.jsonl gives the reason (docs/upload.md)."
      - alert: StarlingLogsFail
        expr: starling_log_files_failing > 0
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write {{ $value }} of its log files"
          description: "Check that log_dir exists, is writable and has free space. In a cluster, the node refuses new clients until then."
      - alert: StarlingDiskScarce
        expr: starling_disk_scarce == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} is nearly full"
          description: "Free some space. Once the disk is full, new clients are refused (log_dir, data_dir) or recordings have gaps (archive_dir)."
      - alert: StarlingDiskFills
        expr: predict_linear(starling_disk_free_bytes[6h], 4 * 3600) < 0 and starling_disk_free_bytes / starling_disk_size_bytes < 0.5
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} will be full within four hours"
          description: "Find the files that are growing. Diagnostic logs beyond log_rotate_max_backups are deleted automatically, but the other logs and recordings are not."
      - alert: StarlingCertificateExpiring
        expr: (starling_certificate_expiry_timestamp_seconds - time()) <= 14 * 86400 >= 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A certificate in {{ $labels.setting }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Renew it. CERTIFICATE-EXPIRING in sora.jsonl names it. Only tls_fullchain_file is reloaded without a restart."
      - alert: StarlingCertificateInvalid
        expr: starling_certificate_expiry_timestamp_seconds < time() or starling_certificate_valid_from_timestamp_seconds > time()
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A certificate in {{ $labels.setting }} of {{ $labels.instance }} has expired or is not yet valid"
          description: "Replace it. CERTIFICATE-EXPIRED or CERTIFICATE-NOT-YET-VALID in sora.jsonl names it."
      - alert: StarlingLogLinesLost
        expr: increase(starling_log_lines_lost_total[5m]) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} loses lines of its log files"
          description: "The disk of log_dir is too slow for the log volume, or is not writable."
      - alert: StarlingNearlyFull
        expr: starling_connections / starling_max_connections > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its connection limit"
          description: "Add nodes, or raise max_connections if the machine has spare capacity."
      - alert: StarlingConnectionsFail
        expr: rate(starling_connections_failed_total[10m]) / (rate(starling_connections_failed_total[10m]) + rate(starling_connections_created_total[10m])) > 0.2 and rate(starling_connections_failed_total[10m]) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the clients that join {{ $labels.instance }} get no media"
          description: "Clients must reach ipv4_address on the UDP ports of the node."
      - alert: StarlingSendBufferFull
        expr: rate(starling_media_send_buffer_full_total[5m]) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} drops media because the socket's send buffer is full"
          description: "The network card or its queue is at its limit: raise net.core.wmem_max, or move connections."
      - alert: StarlingSendFailed
        expr: rate(starling_media_send_failed_total[5m]) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The kernel of {{ $labels.instance }} refuses to send datagrams"
          description: "Look at routes, firewall and interface errors."
      - alert: StarlingLoopOverloaded
        expr: rate(starling_media_cross_loop_overflow_total[5m]) > 0 or rate(starling_media_command_queue_full_total[5m]) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A media loop of {{ $labels.instance }} does not keep up"
          description: "Media is lost. Move connections to other nodes (ChangeMode, drain) and look at the machine's load."
      - alert: StarlingNodeOverloaded
        expr: starling_load_level{level="overloaded"} == 1 or sum without (loop) (starling_media_loop_paused_videos) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has run out of CPU for media"
          description: "It refuses joining clients or pauses video. Add a node or cores, and check the container's CPU limit."
      - alert: StarlingRelayLoss
        expr: rate(starling_relay_lost_packets_total[5m]) / (rate(starling_relay_received_packets_total[5m]) + rate(starling_relay_lost_packets_total[5m])) > 0.01
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the media from {{ $labels.peer }} does not reach {{ $labels.instance }}"
          description: "Look at the network between these two nodes."
      - alert: StarlingRelayRejected
        expr: rate(starling_relay_rejected_datagrams_total[5m]) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} receives forged or damaged datagrams that claim to be from {{ $labels.peer }}"
          description: "Check which other hosts can reach the cluster ports. They should be on a private network."
      - alert: StarlingDefect
        expr: increase(starling_media_handler_failed_total[10m]) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has hit a bug in Starling"
          description: "sora.jsonl has the details. Please report it."
      - alert: StarlingHeapFull
        expr: starling_jvm_heap_used_bytes / starling_jvm_heap_max_bytes > 0.9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap"
          description: "Raise -Xmx in STARLING_JAVA_OPTS."
      - alert: StarlingCollectsGarbage
        expr: sum by (instance) (rate(starling_jvm_gc_seconds_total[5m])) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time collecting garbage"
          description: "Media stops during collector pauses. Raise -Xmx in STARLING_JAVA_OPTS, or look for a memory leak."
      - alert: StarlingFileDescriptors
        expr: process_open_fds / process_max_fds > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has opened {{ $value | humanizePercentage }} of its file descriptors"
          description: "Raise LimitNOFILE in the unit, or ulimit -n."
      - alert: StarlingWebhooksFail
        expr: rate(starling_failed_event_webhooks_total[10m]) > 0.05 or rate(starling_failed_session_webhooks_total[10m]) > 0.05 or rate(starling_failed_stats_webhooks_total[10m]) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Webhooks of {{ $labels.instance }} fail"
          description: "See event_webhook_error.jsonl, session_webhook_error.jsonl and, with stats_webhook_log, stats_webhook_error.jsonl. Only the outbox (event_webhook_outbox) retries them."
      - alert: StarlingWebhooksDropped
        expr: increase(starling_dropped_event_webhooks_total[10m]) > 0 or increase(starling_dropped_session_webhooks_total[10m]) > 0 or increase(starling_dropped_stats_webhooks_total[10m]) > 0
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} drops webhooks because the queue is full"
          description: "The receiver is too slow. The dropped events are only in the logs."
      - alert: StarlingOutboxWaits
        expr: starling_event_webhook_outbox_oldest_seconds > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "An event has waited for {{ $value | humanizeDuration }} in the outbox of {{ $labels.instance }}"
          description: "event_webhook_error.jsonl has the receiver's responses. The event is dropped after 24 h."
      - alert: StarlingOutboxFails
        expr: starling_event_webhook_outbox_failing == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write its outbox"
          description: "Free or repair the disk of data_dir, or start the server of journal_url. Events are queued in memory, and are lost when that queue is full."
