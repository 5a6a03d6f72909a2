package starling.core.conf;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import starling.core.media.MediaOptions.SenderRed;
import starling.core.member.RecordingFormat;
import starling.core.member.SpeechTerms;
import starling.core.settings.AddressRange;
import starling.core.settings.MinorityConnections;
import starling.core.settings.NodeSettings;
import starling.core.settings.UploadSettings;
import starling.core.terms.ScalabilityMode;

/** Every key of {@code sora.conf} that exists, in the order of the sample file. */
final class SettingKeys {
    private static final Map<String, SettingKey<?>> BY_NAME = new LinkedHashMap<>();
    private static final Map<String, String> OTHER_SPELLINGS = new LinkedHashMap<>();
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    static final SettingKey<String> NODE_NAME = key("node_name", SettingTypes.nodeName(), NodeSettings.UNNAMED,
            "Name of this node, unique in its cluster. Other nodes reach it at the part behind the at sign."
                    + " With cluster_seed_nodes the default is the seed on this machine, else starling@ and its address.");
    static final SettingKey<InetAddress> LISTEN_ADDRESS = key("listen_address", SettingTypes.address(), "0.0.0.0",
            "Signaling and media bind only to this address; the API, too, unless api_loopback_address_only = true."
                    + " 0.0.0.0 and :: stand for all addresses of this machine; signaling and the API then answer over"
                    + " IPv6, too.");
    static final SettingKey<InetAddress> IPV4_ADDRESS = key("ipv4_address", SettingTypes.ipv4Address(), "",
            "Address in candidates and TURN URLs given to clients. Without it listen_address is given, or the address"
                    + " of the default route if that is 0.0.0.0 or ::.");
    static final SettingKey<List<InetSocketAddress>> STUN_SERVERS = key("stun_servers", SettingTypes.stunServers(), "",
            "STUN servers that are asked for the public address at the start, unless ipv4_address is set. The node does"
                    + " not start without a usable answer.");
    static final SettingKey<Boolean> IPV6 = key("ipv6", SettingTypes.bool(), "false",
            "Whether media and TURN are there over IPv6, too. Between nodes it is IPv4 in any case.");
    static final SettingKey<InetAddress> IPV6_ADDRESS = key("ipv6_address", SettingTypes.ipv6Address(), "",
            "With ipv6 = true: the IPv6 address in candidates and TURN URLs given to clients. Without it listen_address"
                    + " is given if that is one, else an address of this machine that is reached from everywhere and"
                    + " does not change by itself.");
    static final SettingKey<Integer> SIGNALING_PORT = key("signaling_port", SettingTypes.port(0), "5000",
            "TCP port of WebSocket signaling, path /signaling.");
    static final SettingKey<Boolean> SIGNALING_LOOPBACK_ADDRESS_ONLY = key("signaling_loopback_address_only",
            SettingTypes.bool(), "false",
            "Whether signaling is for this machine only, for example for a proxy on it: it listens on listen_address"
                    + " if that is a loopback address, else on 127.0.0.1. Media still binds to listen_address.");
    static final SettingKey<Integer> SIGNALING_TLS_PORT = key("signaling_tls_port", SettingTypes.port(0), "",
            "TCP port, on listen_address, where signaling is there with TLS (wss), besides signaling_port. Without it TLS"
                    + " ends in a proxy. Needs tls_fullchain_file.");
    static final SettingKey<Boolean> WHIP = key("whip", SettingTypes.bool(), "true",
            "Whether clients without an SDK may send to channels (WHIP), at /whip/ on the ports of signaling.");
    static final SettingKey<Boolean> WHEP = key("whep", SettingTypes.bool(), "true",
            "Whether clients without an SDK may watch channels (WHEP), at /whep/ on the ports of signaling.");
    static final SettingKey<Integer> API_PORT = key("api_port", SettingTypes.port(0), "3000",
            "TCP port of the HTTP API, /health and /ready.");
    static final SettingKey<Boolean> API_LOOPBACK_ADDRESS_ONLY = key("api_loopback_address_only",
            SettingTypes.bool(), "true",
            "Whether the API, which by default asks nobody who they are, is for this machine only: it listens on"
                    + " listen_address if that is a loopback address, else on 127.0.0.1. false = on listen_address;"
                    + " wanted in a cluster, whose nodes send callers to each other's cluster_api_url.");
    static final SettingKey<List<String>> API_CORS_ORIGIN = key("api_cors_origin", SettingTypes.origins(), "",
            "Pages of this origin, or of these, may call the API from a browser (CORS). For development. Other pages are"
                    + " refused, but for the node's own.");
    static final SettingKey<String> API_TOKEN = key("api_token", SettingTypes.bearerToken(), "",
            "What callers of the API must send as Authorization: Bearer TOKEN, also for /metrics, /openapi.json and"
                    + " /cluster/. Never shown or logged. Without it nobody is asked: set it if"
                    + " api_loopback_address_only = false.",
            Agreement.SAME_VALUE);
    static final SettingKey<List<AddressRange>> API_READ_NETWORKS = key("api_read_networks",
            SettingTypes.addressRanges(), "",
            "Addresses and networks whose programs may read without api_token: /metrics and the operations that change"
                    + " nothing. For tools that cannot send one. Whoever comes through a proxy needs the token all the"
                    + " same.");
    static final SettingKey<Boolean> CAPTURE_DECRYPTED = key("capture_decrypted", SettingTypes.bool(), "false",
            "Whether operators may capture the media of this node's connections decrypted (scripts/starling capture"
                    + " --decrypted): who has such a file can see and hear them. false = only encrypted, as it travels.");
    static final SettingKey<List<AddressRange>> TRUSTED_PROXIES = key("trusted_proxies",
            SettingTypes.addressRanges(), "",
            "Proxies in front of signaling_port, besides those on this machine, whose X-Forwarded-For is believed. All"
                    + " clients behind another one count as one where something is limited by client address.");
    static final SettingKey<String> TLS_FULLCHAIN_FILE = key("tls_fullchain_file", SettingTypes.path("file"), "",
            "PEM file with the certificate that clients are shown on signaling_tls_port and turn_tls_listen_port, and the"
                    + " intermediate certificates. A renewed file is taken without a restart.");
    static final SettingKey<String> TLS_PRIVKEY_FILE = key("tls_privkey_file", SettingTypes.path("file"), "",
            "PEM file with the private key of tls_fullchain_file, not encrypted.");
    static final SettingKey<Integer> MEDIA_LOOPS = key("media_loops", SettingTypes.integer(0, 256), "0",
            "Threads that forward media; 0 = one per core.");
    static final SettingKey<Integer> MEDIA_UDP_PORT = key("media_udp_port", SettingTypes.port(0), "0",
            "UDP port of TURN and media. 0 = the kernel chooses one per loop (within ip_local_port_range); N = the"
                    + " first loop binds N, the second N + 1, and so on.");
    static final SettingKey<Boolean> ICE_HOST_CANDIDATE = key("ice_host_candidate", SettingTypes.bool(), "true",
            "Whether a client may send media straight to this node's address. false = only through TURN.");
    static final SettingKey<String> TURN_REALM = key("turn_realm", SettingTypes.quotable("text", 127), "starling",
            "Realm of the built-in TURN server.");
    static final SettingKey<String> TURN_FQDN = key("turn_fqdn", SettingTypes.fqdn(), "",
            "Host name in TURN URLs given to clients, instead of addresses. It must lead to ipv4_address, and over IPv6 to"
                    + " ipv6_address or nowhere; needed by clients whose network has only IPv6 (NAT64 with DNS64).");
    static final SettingKey<Boolean> TURN_TCP = key("turn_tcp", SettingTypes.bool(), "true",
            "Whether clients may use the TURN server over TCP, too: they do where no UDP gets through.");
    static final SettingKey<Integer> TURN_TCP_LISTEN_PORT = key("turn_tcp_listen_port", SettingTypes.port(0), "",
            "TCP port of the TURN server. Without it 3478; if that is taken, the node warns and goes on without TURN over"
                    + " TCP.");
    static final SettingKey<Integer> TURN_TCP_PORT = key("turn_tcp_port", SettingTypes.port(1), "",
            "That port in TURN URLs given to clients, where a proxy listens on another one, for example on 443.");
    static final SettingKey<Boolean> TURN_TCP_PROXY_PROTOCOL = key("turn_tcp_proxy_protocol", SettingTypes.bool(),
            "false",
            "Whether proxies in front of the TURN server's TCP ports, those on this machine and trusted_proxies, say first who"
                    + " their client is (PROXY protocol, version 1 or 2). Without it all clients behind one have its address."
                    + " If it is true, they must.");
    static final SettingKey<Boolean> TURN_TLS = key("turn_tls", SettingTypes.bool(), "false",
            "Whether clients get a TURN URL with TLS, which a proxy ends that passes on to turn_tcp_listen_port, or the node"
                    + " itself on turn_tls_listen_port. Needs turn_tls_fqdn or turn_fqdn.");
    static final SettingKey<String> TURN_TLS_FQDN = key("turn_tls_fqdn", SettingTypes.fqdn(), "",
            "Host name in that URL, the one in the certificate. Without it turn_fqdn.");
    static final SettingKey<Integer> TURN_TLS_PORT = key("turn_tls_port", SettingTypes.port(1), "",
            "Port in that URL. Without it turn_tls_listen_port, or 443 where a proxy ends TLS.");
    static final SettingKey<Integer> TURN_TLS_LISTEN_PORT = key("turn_tls_listen_port", SettingTypes.port(0), "",
            "With turn_tls = true: TCP port where the node ends the TLS of TURN itself. Without it a proxy does. Needs"
                    + " tls_fullchain_file.");
    static final SettingKey<Duration> ICE_DISCONNECTED_TIMEOUT = key("ice_connection_state_disconnected_timeout",
            SettingTypes.interval(SECOND, HOUR), "5 s",
            "A client whose ICE checks fail for so long in state checking becomes disconnected.");
    static final SettingKey<Duration> ICE_FAILED_TIMEOUT = key("ice_connection_state_failed_timeout",
            SettingTypes.interval(SECOND, HOUR), "10 s",
            "A client whose ICE checks fail for so long in state disconnected is dropped, and in any case 30 s after"
                    + " its last answer (RFC 7675).");
    static final SettingKey<Integer> SENDER_MAX_BIT_RATE = key("sender_max_bit_rate",
            SettingTypes.integer(1_000, 1_000_000), "60000",
            "Bit rate in kbit/s that one client may send in the long run, retransmissions and all. More is dropped.");
    static final SettingKey<Integer> SENDER_MAX_PACKET_RATE = key("sender_max_packet_rate",
            SettingTypes.integer(100, 1_000_000), "10000",
            "Packets a second that one client may send in the long run. More is dropped.");
    static final SettingKey<Boolean> STOP_UNWATCHED_ENCODINGS = key("stop_unwatched_encodings", SettingTypes.bool(),
            "true", "Senders with simulcast stop the larger pictures while nobody watches them, and begin again"
                    + " within two seconds when somebody does. While receivers choose, senders also pause what nobody takes.");
    static final SettingKey<Boolean> ADAPT_TO_RECEIVERS = key("adapt_to_receivers", SettingTypes.bool(), "true",
            "Receivers of simulcast get the largest picture that they ask for and their line carries, and who sends"
                    + " without simulcast to one receiver alone sends no more than that one can take.");
    static final SettingKey<Integer> WEAKEST_RECEIVER_MIN_BIT_RATE = key("weakest_receiver_min_bit_rate",
            SettingTypes.integer(0, 50_000), "0",
            "Who sends without simulcast to several receivers sends what the weakest of them can take, but is not brought"
                    + " below so many kbit/s by that. 0 = no picture becomes worse because of another receiver.");
    static final SettingKey<Boolean> PAUSE_VIDEO_ON_THIN_LINES = key("pause_video_on_thin_lines", SettingTypes.bool(),
            "false",
            "Receivers whose line does not carry every picture get fewer of those without simulcast, the first in"
                    + " any case, until there is room again. Clients are not told: such a picture stands still.");
    static final SettingKey<Boolean> OVERLOAD_PROTECTION = key("overload_protection", SettingTypes.bool(), "true",
            "A node whose media loops run out of CPU sends new channels to other nodes, moves calls there, redirects or refuses"
                    + " joining clients, and at last reduces video. With false the load is only measured.");
    static final SettingKey<Boolean> AUDIO_NACK = key("audio_nack", SettingTypes.bool(), "true",
            "Lost audio packets are retransmitted, from senders and to receivers.");
    static final SettingKey<Boolean> AUDIO_RED_TO_RECEIVERS = key("audio_red_to_receivers", SettingTypes.bool(), "true",
            "While a receiver loses audio, each packet to it repeats up to three earlier ones (RED).");
    static final SettingKey<SenderRed> AUDIO_RED_FROM_SENDERS = key("audio_red_from_senders",
            SettingTypes.choice(SenderRed.class), "on_loss",
            "When senders add RED, which doubles their audio. on_loss asks for it by a re-offer while their uplink loses packets.");
    static final SettingKey<Integer> AUDIO_FEC_MAX_RECEIVERS = key("audio_fec_max_receivers",
            SettingTypes.integer(0, 100), "8",
            "A sender with at most so many receivers is asked for in-band FEC while a receiver without RED loses audio."
                    + " FEC lowers the quality a little for all of them. 0 = never.");
    static final SettingKey<Boolean> RTP_HDREXT_ABS_CAPTURE_TIME = key("rtp_hdrext_abs_capture_time",
            SettingTypes.bool(), "true", "Receivers learn when audio and video were captured.");
    static final SettingKey<Boolean> RTP_HDREXT_PLAYOUT_DELAY = key("rtp_hdrext_playout_delay", SettingTypes.bool(),
            "true", "The auth webhook and invitations may set a receiver's playout delay.");
    static final SettingKey<Duration> DIAGNOSIS_HISTORY = key("diagnosis_history",
            SettingTypes.interval(Duration.ofMinutes(1), HOUR), "10 min",
            "How far back scripts/starling why knows each second of a call that goes on. A connection takes 24 KB at most for"
                    + " it, and less on a full node, where the older half gets coarser.");
    static final SettingKey<Integer> MAX_CONNECTIONS = key("max_connections",
            SettingTypes.integer(1, 1_000_000), "5000",
            "Connections this node takes. Also the measure of its load when a cluster places a channel.");
    static final SettingKey<YearMonth> LICENSE_EXPIRED_AT = key("license_expired_at", SettingTypes.month(), "",
            "Last month, UTC, in which this node takes connections; what GetLicense tells as expired_at. Afterwards"
                    + " new ones are refused and established ones go on. Without it there is no end.");
    static final SettingKey<Duration> SESSION_IDLE_LIFETIME = key("session_idle_lifetime",
            SettingTypes.interval(SECOND, HOUR), "10 s",
            "How long a session goes on without connections. Who comes back in time is in the same session.");
    static final SettingKey<String> DEFAULT_AUDIO_CODEC_TYPE = keyOfDefault("audio_codec_type",
            SettingTypes.word("OPUS"), "OPUS", "Audio codec for clients that name none. There is only one.");
    static final SettingKey<Integer> DEFAULT_AUDIO_BIT_RATE = keyOfDefault("audio_bit_rate",
            SettingTypes.integer(6, 510), "",
            "Audio bit rate in kbit/s for clients that ask for none. Without it they choose.");
    static final SettingKey<String> DEFAULT_VIDEO_CODEC_TYPE = keyOfDefault("video_codec_type",
            SettingTypes.word("VP8", "VP9", "AV1", "H264", "H265"), "VP9", "Video codec for clients that name none.");
    static final SettingKey<Integer> DEFAULT_VIDEO_BIT_RATE = keyOfDefault("video_bit_rate",
            SettingTypes.integer(1, 50_000), "500", "Video bit rate in kbit/s for clients that ask for none.");
    static final SettingKey<String> DEFAULT_SCALABILITY_MODE = keyOfDefault("scalability_mode",
            SettingTypes.word(ScalabilityMode.NAMES.toArray(String[]::new)), "L1T1",
            "The spatial (L) and temporal (T) layers that Chromium senders encode. With L1T3 a receiver with low bandwidth"
                    + " gets a lower frame rate instead of freezes. A sender that lacks the mode gets the nearest that it has."
                    + " VP9 screen shares stop with spatial layers (L2, L3).");
    static final SettingKey<Integer> VIDEO_START_BIT_RATE = key("video_start_bit_rate",
            SettingTypes.integer(0, 50_000), "600",
            "kbit/s that browsers of Chromium's family begin to send video with, never above what they may. They begin"
                    + " with 300 by themselves and then send a small picture at first, some for the whole call. 0 = as"
                    + " they like.");
    static final SettingKey<Boolean> SHARED_VIDEO_BIT_RATE = key("multistream_auto_sharing_video_bit_rate",
            SettingTypes.bool(), "true",
            "Whether all who send video in a channel share the bit rate: each may send what it asked for, divided by how"
                    + " many they are.");
    static final SettingKey<String> DEFAULT_SIMULCAST_REQUEST_RID = keyOfDefault("simulcast_request_rid",
            SettingTypes.word("auto", "none", "r0", "r1", "r2"), "auto",
            "What clients that do not say get of senders with simulcast: the largest picture that their line carries"
                    + " (auto), the same but none larger than r0, r1 or r2, or no video at all (none). With"
                    + " adapt_to_receivers = false lines do not count, and auto is r2, the largest.");
    static final SettingKey<Integer> DEFAULT_SPOTLIGHT_NUMBER = keyOfDefault("spotlight_number",
            SettingTypes.integer(1, 8), "1",
            "How many people have the focus at once in a session with spotlight, if neither its first client nor a webhook"
                    + " names a number. Five are heard in any case.");
    static final SettingKey<String> DEFAULT_SPOTLIGHT_FOCUS_RID = keyOfDefault("spotlight_focus_rid",
            SettingTypes.word("none", "r0", "r1", "r2"), "r1",
            "With spotlight: which picture clients that do not say get of those who have the focus, or none.");
    static final SettingKey<String> DEFAULT_SPOTLIGHT_UNFOCUS_RID = keyOfDefault("spotlight_unfocus_rid",
            SettingTypes.word("none", "r0", "r1", "r2"), "r0",
            "With spotlight: which picture clients that do not say get of all others, or none.");
    static final SettingKey<Duration> SPOTLIGHT_FOCUS_DELAY = key("spotlight_focus_delay",
            SettingTypes.interval(Duration.ZERO, MINUTE), "3 s",
            "With spotlight: from somebody's first words to the focus. Others hear them at once.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> DATA_CHANNEL_SIGNALING = keyWithDefault("data_channel_signaling",
            SettingTypes.bool(), "false",
            "Whether signaling moves from the WebSocket to data channels for clients that do not say.");
    static final SettingKey<Boolean> IGNORE_DISCONNECT_WEBSOCKET = keyWithDefault("ignore_disconnect_websocket",
            SettingTypes.bool(), "false", "Whether a connection whose signaling has moved to data channels outlives its"
                    + " WebSocket, for clients that do not say.");
    static final SettingKey<Boolean> DATA_CHANNEL_SIGNALING_CLOSE_MESSAGE = keyWithDefault(
            "data_channel_signaling_close_message", SettingTypes.bool(), "true",
            "Whether clients are told by data channel why their connection ends (type: close). Without it some SDKs report a"
                    + " fault.");
    static final SettingKey<Duration> DATA_CHANNEL_STATS_INTERVAL = key("data_channel_stats_timer_interval",
            SettingTypes.interval(SECOND, HOUR), "60 s",
            "So often a client whose signaling has moved to data channels is asked for its statistics.");
    static final SettingKey<Boolean> DATA_CHANNEL_MESSAGING = keyWithDefault("data_channel_messaging",
            SettingTypes.bool(), "false",
            "Whether clients may send each other messages by data channel. false = what they and the auth webhook declare for"
                    + " that is ignored.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> SIGNALING_BUNDLE_ID = key("signaling_bundle_id", SettingTypes.bool(), "false",
            "Whether bundle_id in type: connect counts. false = it is ignored.");
    static final SettingKey<Boolean> SIGNALING_NOTIFY = key("signaling_notify", SettingTypes.bool(), "true",
            "Whether clients are sent notify messages. Several SDKs report a connection only when they get their own.",
            Agreement.SAME_VALUE);
    static final SettingKey<Integer> SIGNALING_NOTIFY_AUDIENCE = key("signaling_notify_audience",
            SettingTypes.integer(0, 1_000_000), "500",
            "In channels with more connections, those who only receive hear of others who only receive once a second or less,"
                    + " by the latest event: its counts are right. Who may send hears of everybody on the same node, and"
                    + " everybody of who may send.");
    static final SettingKey<Boolean> SIGNALING_NOTIFY_METADATA_EXT = key("signaling_notify_metadata_ext",
            SettingTypes.bool(), "false",
            "Whether the application may change the metadata of a connection's notify messages by the API and the auth"
                    + " webhook.",
            Agreement.SAME_VALUE);
    static final SettingKey<String> CONNECTION_NAME = key("connection_name", SettingTypes.text("text"), "auto",
            "What lists, logs and recordings call a connection beside its ids. auto = what its signaling_notify_metadata has"
                    + " as name, display_name, username, nickname or the like, else the client_id that the application"
                    + " gave; another word = what it has by that name; none = they have the ids alone.");
    static final SettingKey<Integer> SIGNALING_METADATA_MAX_BYTES = key("signaling_metadata_max_bytes",
            SettingTypes.integer(0, 49_152), "16384",
            "Longest metadata, and longest signaling_notify_metadata, of a client's type: connect, bytes. A client"
                    + " with more is refused. More than 16384 does not reach other nodes.");
    static final SettingKey<Boolean> SIGNALING_VP9_PARAMS = key("signaling_vp9_params", SettingTypes.bool(), "false",
            "Whether video.vp9_params in type: connect counts. false = it is ignored.");
    static final SettingKey<Boolean> SIGNALING_AV1_PARAMS = key("signaling_av1_params", SettingTypes.bool(), "false",
            "Whether video.av1_params in type: connect counts. false = it is ignored.");
    static final SettingKey<Boolean> SIGNALING_H264_PARAMS = key("signaling_h264_params", SettingTypes.bool(), "false",
            "Whether video.h264_params in type: connect counts. false = it is ignored.");
    static final SettingKey<Boolean> SIGNALING_H265_PARAMS = key("signaling_h265_params", SettingTypes.bool(), "false",
            "Whether video.h265_params in type: connect counts. false = it is ignored.");
    static final SettingKey<Duration> PING_INTERVAL = key("websocket_signaling_ping_interval",
            SettingTypes.interval(SECOND, HOUR), "5 s",
            "A client is sent type: ping so often.");
    static final SettingKey<Duration> PONG_TIMEOUT = key("websocket_signaling_pong_timeout",
            SettingTypes.interval(SECOND, HOUR), "60 s",
            "A client that says nothing for so long is dropped.");
    static final SettingKey<Duration> STATS_INTERVAL = key("websocket_stats_timer_interval",
            SettingTypes.interval(SECOND, HOUR), "60 s",
            "So often a ping asks for the client's statistics (stats: true).");
    static final SettingKey<Boolean> DEVTOOLS = key("devtools", SettingTypes.bool(), "false",
            "Whether the page for trying out calls is served under /devtools/ of the signaling port.");
    static final SettingKey<Boolean> CALL_PAGE = key("call_page", SettingTypes.bool(), "",
            "Whether the page on which people meet is served under /call/ of the signaling port; without it, as devtools says."
                    + " Its chat, and its marks for who is muted, need data_channel_messaging.");
    static final SettingKey<String> LOG_DIR = key("log_dir", SettingTypes.path("directory"), "log",
            "Directory of the log files, relative to where the node was started.");
    static final SettingKey<Integer> LOG_ROTATE_MAX_SIZE = key("log_rotate_max_size",
            SettingTypes.integer(0, 1_000_000), "256",
            "MiB after which a log file is renamed and a new one begun. 0 = however large it becomes.");
    static final SettingKey<Boolean> LOG_ROTATE_DAILY = key("log_rotate_daily", SettingTypes.bool(), "false",
            "Whether log files are renamed, too, before the first line of another day (UTC).");
    static final SettingKey<Integer> LOG_ROTATE_MAX_BACKUPS = key("log_rotate_max_backups",
            SettingTypes.integer(1, 100_000), "10",
            "So many renamed files stay of internal.jsonl, quality.jsonl, signaling.jsonl, api.jsonl and rtc_stats.jsonl each; older ones"
                    + " are deleted. Those of all other log files stay until you move them.");
    static final SettingKey<Boolean> RTC_STATS_LOG = key("rtc_stats_log", SettingTypes.bool(), "true",
            "Whether rtc_stats.jsonl is written, about 30 KB a minute for each client. The API and the stats webhook tell"
                    + " the same in any case.");
    static final SettingKey<String> DATA_DIR = key("data_dir", SettingTypes.path("directory"), "data",
            "Directory of what the node must remember, relative to where the node was started.");
    static final SettingKey<String> ARCHIVE_DIR = key("archive_dir", SettingTypes.path("directory"), "archive",
            "Directory of recordings, relative to where the node was started. Each recording gets a directory in it.");
    static final SettingKey<Integer> RECORDING_MAX_EXPIRE_TIME = key("recording_max_expire_time",
            SettingTypes.integer(1, 2_592_000), "86400", "Longest expire_time of a recording, in seconds.");
    static final SettingKey<Integer> RECORDING_MAX_SPLIT_DURATION = key("recording_max_split_duration",
            SettingTypes.integer(1, 2_592_000), "86400", "Longest split_duration of a recording, in seconds.");
    static final SettingKey<Boolean> RECORDING_DUAL_OUTPUT = key("recording_dual_output", SettingTypes.bool(), "false",
            "Whether a recording may have split files and a file of the whole at once, which takes twice the disk.");
    static final SettingKey<RecordingFormat> DEFAULT_RECORDING_FORMAT = key("default_recording_format",
            SettingTypes.choice(RecordingFormat.class), "webm",
            "Container of recordings that are started without a format. Only mp4 holds H.265.");
    static final SettingKey<String> ARCHIVE_UPLOAD_BUCKET = key("archive_upload_bucket",
            SettingTypes.matching("[A-Za-z0-9][A-Za-z0-9._-]{2,254}",
                    "name of a bucket, 3 to 255 of A-Z a-z 0-9 . _ - without s3:// and path"),
            "", "Bucket of an S3-compatible storage that finished recordings go to. Without it nothing is uploaded.");
    static final SettingKey<URI> ARCHIVE_UPLOAD_ENDPOINT = key("archive_upload_endpoint", SettingTypes.webhookUrl(), "",
            "Where that storage is, for example https://s3.eu-central-1.amazonaws.com. It may have a path.");
    static final SettingKey<String> ARCHIVE_UPLOAD_REGION = key("archive_upload_region",
            SettingTypes.matching("[A-Za-z0-9][A-Za-z0-9-]{0,62}", "name of a region, for example eu-central-1"),
            "us-east-1", "Region of the bucket. Storages without regions take the default.");
    static final SettingKey<String> ARCHIVE_UPLOAD_PREFIX = key("archive_upload_prefix",
            SettingTypes.matching("(?=.{1,512}$)(?!(.*/)?\\.+(/|$))[\\w.=-]+(/[\\w.=-]+)*/?",
                    "names of A-Z a-z 0-9 . _ = - with / between them, for example calls/tokyo"),
            "", "Folder in the bucket. Without it objects are called RECORDING_ID/FILE.");
    static final SettingKey<UploadSettings.Source> ARCHIVE_UPLOAD_CREDENTIALS = key("archive_upload_credentials",
            SettingTypes.choice(UploadSettings.Source.class), "keys",
            "Source of the credentials: the keys below, AWS_* variables, or the role of the instance, container or web identity.");
    static final SettingKey<String> ARCHIVE_UPLOAD_ACCESS_KEY_ID = key("archive_upload_access_key_id",
            SettingTypes.storageKey(), "", "Who uploads. Never shown or logged.");
    static final SettingKey<String> ARCHIVE_UPLOAD_ACCESS_KEY_ID_FILE = key("archive_upload_access_key_id_file",
            SettingTypes.path("file"), "", "File with the value of archive_upload_access_key_id, and nothing else.");
    static final SettingKey<String> ARCHIVE_UPLOAD_SECRET_ACCESS_KEY = key("archive_upload_secret_access_key",
            SettingTypes.storageKey(), "", "Secret of that access key. Never shown or logged.");
    static final SettingKey<String> ARCHIVE_UPLOAD_SECRET_ACCESS_KEY_FILE = key("archive_upload_secret_access_key_file",
            SettingTypes.path("file"), "",
            "File with the value of archive_upload_secret_access_key, and nothing else.");
    static final SettingKey<String> ARCHIVE_UPLOAD_SESSION_TOKEN_FILE = key("archive_upload_session_token_file",
            SettingTypes.path("file"), "", "File with the session token of a temporary access key, and nothing else.");
    static final SettingKey<String> ARCHIVE_UPLOAD_ENCRYPTION = key("archive_upload_encryption",
            SettingTypes.word("AES256", "aws:kms", "aws:kms:dsse"), "",
            "Server-side encryption to request for each object. Without it the bucket's default applies.");
    static final SettingKey<String> ARCHIVE_UPLOAD_KMS_KEY_ID = key("archive_upload_kms_key_id",
            SettingTypes.matching("[!-~]{1,2048}", "id, alias or ARN of a KMS key"), "",
            "KMS key for archive_upload_encryption = aws:kms. Without it the storage's own key is used.");
    static final SettingKey<Boolean> ARCHIVE_UPLOAD_PATH_STYLE = key("archive_upload_path_style", SettingTypes.bool(),
            "true", "Whether the bucket is reached as HOST/BUCKET; false = as BUCKET.HOST.");
    static final SettingKey<String> ARCHIVE_UPLOAD_CACERT_FILE = key("archive_upload_cacert_file",
            SettingTypes.path("file"), "",
            "PEM file with the CA certificates that an https storage is verified by. Without it those the machine trusts.");
    static final SettingKey<Integer> ARCHIVE_UPLOAD_MAX_MBPS = key("archive_upload_max_mbps",
            SettingTypes.integer(1, 100_000), "200", "What uploads may take of the line that calls need, in Mbit/s.");
    static final SettingKey<Boolean> ARCHIVE_UPLOAD_DELETE = key("archive_upload_delete", SettingTypes.bool(), "false",
            "Whether files are deleted in archive_dir once the bucket is known to have them.");
    static final SettingKey<List<AddressRange>> RTP_FORWARDING_ADDRESSES = key("rtp_forwarding_addresses",
            SettingTypes.addressRanges(), "",
            "Where StartForwardingRtp may send to. Without it to every address of one receiver.");
    static final SettingKey<Duration> RTP_FORWARDING_KEY_FRAME_INTERVAL = key("rtp_forwarding_key_frame_interval",
            SettingTypes.interval(SECOND, MINUTE), "4 s",
            "How often a sender whose RTP is forwarded makes a key frame at least: HLS cuts only there. Each costs all"
                    + " who receive that sender some bandwidth.");
    static final SettingKey<URI> AUDIO_STREAMING_URL = key("audio_streaming_url", SettingTypes.webhookUrl(), "",
            "The speech gateway that gets each speaker's sound by HTTP/2 while a channel's audio is streamed"
                    + " (docs/speech.md).");
    static final SettingKey<Boolean> AUDIO_STREAMING_HEADER = key("audio_streaming_header", SettingTypes.bool(),
            "false",
            "Whether each packet has its time, number and length before it. Better, but the gateway must expect it.");
    static final SettingKey<String> DEFAULT_AUDIO_STREAMING_LANGUAGE_CODE = key("default_audio_streaming_language_code",
            SettingTypes.quotable("language code", SpeechTerms.MAX_LANGUAGE_CHARS), "",
            "Of connections that name none, such as en-US. Without it these are not streamed.");
    static final SettingKey<Boolean> DEFAULT_AUDIO_STREAMING_RESULT_PUSH = key("default_audio_streaming_result_push",
            SettingTypes.bool(), "true",
            "Whether a connection gets the gateway's results until the API says otherwise.");
    static final SettingKey<Duration> AUDIO_STREAMING_TIMEOUT = key("audio_streaming_timeout",
            SettingTypes.interval(SECOND, HOUR), "15 s",
            "A stream has failed when the gateway has not begun its answer, takes no sound or is not there for so long.");
    static final SettingKey<Integer> AUDIO_STREAMING_MAX_RETRIES = key("audio_streaming_max_retries",
            SettingTypes.integer(0, 1_000_000), "",
            "How often in a row a stream that has failed is begun again. Without it for as long as its speaker is there.");
    static final SettingKey<Duration> AUDIO_STREAMING_RETRY_INTERVAL = key("audio_streaming_retry_interval",
            SettingTypes.interval(Duration.ZERO, HOUR), "5 s",
            "The longest pause before that. The first is a quarter of a second, each next one twice as long.");
    static final SettingKey<String> AUDIO_STREAMING_TLS_VERIFY_CACERT_FILE = key(
            "audio_streaming_tls_verify_cacert_file",
            SettingTypes.path("file"), "",
            "PEM file with the CA certificates that an https gateway is verified by. Without it those the machine trusts.");
    static final SettingKey<String> AUDIO_STREAMING_TLS_FULLCHAIN_FILE = key("audio_streaming_tls_fullchain_file",
            SettingTypes.path("file"), "",
            "PEM file with this node's certificate for a gateway that asks for one, and the intermediate certificates.");
    static final SettingKey<String> AUDIO_STREAMING_TLS_PRIVKEY_FILE = key("audio_streaming_tls_privkey_file",
            SettingTypes.path("file"), "",
            "PEM file with the private key of audio_streaming_tls_fullchain_file, not encrypted.");
    static final SettingKey<String> JOURNAL_URL = key("journal_url", SettingTypes.postgresUrl(), "",
            "PostgreSQL database of the sessions journal. Without it the journal is a file below data_dir.");
    static final SettingKey<String> JOURNAL_USER = key("journal_user", SettingTypes.text("text"), "starling",
            "User at journal_url.");
    static final SettingKey<String> JOURNAL_PASSWORD_FILE = key("journal_password_file", SettingTypes.path("file"), "",
            "File with the password of journal_user, and nothing else. Without it no password is sent.");
    static final SettingKey<String> LABEL = key("label", SettingTypes.text("text"), "WebRTC SFU Sora",
            "The server's name in webhooks.");
    static final SettingKey<URI> AUTH_WEBHOOK_URL = key("auth_webhook_url", SettingTypes.webhookUrl(), "",
            "Asked whether a client may enter, and on what terms. Without it everybody may, or who is invited.",
            Agreement.ALL_OR_NONE);
    static final SettingKey<String> INVITATION_KEYS_FILE = key("invitation_keys_file", SettingTypes.path("file"), "",
            "Keys that sign invitations; starling invite --new-key makes the file, and changes count within 10 s. With it"
                    + " a client needs an invitation, before auth_webhook_url is asked.",
            Agreement.ALL_OR_NONE);
    static final SettingKey<URI> INVITATION_JWKS_URL = key("invitation_jwks_url", SettingTypes.webhookUrl(), "",
            "Where an identity service publishes the keys of its tokens (its jwks_uri). With it a client needs a token."
                    + " Needs invitation_issuer and invitation_audience.",
            Agreement.ALL_OR_NONE);
    static final SettingKey<String> INVITATION_JWKS_CACERT_FILE = key("invitation_jwks_tls_verify_cacert_file",
            SettingTypes.path("file"), "",
            "PEM file with the CA certificates that verify an https invitation_jwks_url. Without it those the machine trusts.");
    static final SettingKey<List<String>> INVITATION_ISSUER = key("invitation_issuer", SettingTypes.texts("issuer"), "",
            "The claim iss of every token must be exactly one of these.", Agreement.SAME_VALUE);
    static final SettingKey<List<String>> INVITATION_AUDIENCE = key("invitation_audience",
            SettingTypes.texts("audience"), "", "The claim aud of every token must name one of these.",
            Agreement.SAME_VALUE);
    static final SettingKey<List<String>> INVITATION_CHANNELS = key("invitation_channels",
            SettingTypes.texts("channel id"), "",
            "Channels that a token without channel_id opens; a final * matches any text. Without it such a token opens none."
                    + " Needs invitation_issuer and invitation_audience.",
            Agreement.SAME_VALUE);
    static final SettingKey<String> INVITATION_CLAIM_PREFIX = key("invitation_claim_prefix",
            SettingTypes.matching("[!-~&&[^\"']]{1,200}", "text without spaces and quotation marks"), "",
            "Prefix of the claims channel_id, role, rights and connection_lifetime in tokens of an identity service.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> INVITATION_OPTIONAL = key("invitation_optional", SettingTypes.bool(), "false",
            "If true, auth_webhook_url alone decides on clients without a token signed by one of these keys.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> AUTH_WEBHOOK_LOG = key("auth_webhook_log", SettingTypes.bool(), "true",
            "Whether auth_webhook.jsonl is written. It is without auth_webhook_url, too.");
    static final SettingKey<URI> SESSION_WEBHOOK_URL = key("session_webhook_url", SettingTypes.webhookUrl(), "",
            "Told of sessions. Its answer to session.created counts.",
            Agreement.ALL_OR_NONE);
    static final SettingKey<URI> EVENT_WEBHOOK_URL = key("event_webhook_url", SettingTypes.webhookUrl(), "",
            "Told of connections.");
    static final SettingKey<URI> STATS_WEBHOOK_URL = key("stats_webhook_url", SettingTypes.webhookUrl(), "",
            "Told of the clients' own statistics.");
    static final SettingKey<Boolean> STATS_WEBHOOK_LOG = key("stats_webhook_log", SettingTypes.bool(), "false",
            "Whether stats_webhook.jsonl and stats_webhook_error.jsonl are written. rtc_stats_log is about rtc_stats.jsonl.");
    static final SettingKey<Duration> WEBHOOK_RESPONSE_TIMEOUT = key("webhook_response_timeout",
            SettingTypes.interval(Duration.ofMillis(100), MINUTE), "5 s",
            "A webhook whose answer is not there after so long has failed. Only event_webhook_outbox makes a second"
                    + " attempt.");
    static final SettingKey<Boolean> WEBHOOK_BASIC_AUTHN = key("webhook_basic_authn", SettingTypes.bool(), "false",
            "Whether webhooks carry user and password (basic authentication).");
    static final SettingKey<String> WEBHOOK_BASIC_AUTHN_USER_ID = key("webhook_basic_authn_user_id",
            SettingTypes.basicUser(), "",
            "User of webhook_basic_authn.");
    static final SettingKey<String> WEBHOOK_BASIC_AUTHN_PASSWORD = key("webhook_basic_authn_password",
            SettingTypes.secret("password"), "",
            "Password of webhook_basic_authn. Never shown or logged.");
    static final SettingKey<String> WEBHOOK_TLS_VERIFY_CACERT_FILE = key("webhook_tls_verify_cacert_file",
            SettingTypes.path("file"), "",
            "PEM file with the CA certificates that https receivers of webhooks are verified by. Without it those the"
                    + " machine trusts.");
    static final SettingKey<String> WEBHOOK_TLS_FULLCHAIN_FILE = key("webhook_tls_fullchain_file",
            SettingTypes.path("file"), "",
            "PEM file with this node's certificate for https receivers of webhooks that ask for one, and the"
                    + " intermediate certificates.");
    static final SettingKey<String> WEBHOOK_TLS_PRIVKEY_FILE = key("webhook_tls_privkey_file",
            SettingTypes.path("file"), "",
            "PEM file with the private key of webhook_tls_fullchain_file, not encrypted.");
    static final SettingKey<Integer> EVENT_WEBHOOK_WORKER_NUMBER = key("event_webhook_worker_number",
            SettingTypes.integer(1, 256), "5",
            "Workers that send events, and as many that send session webhooks, each one request at a time. All events"
                    + " of a channel go through the same worker, in order.");
    static final SettingKey<Boolean> EVENT_WEBHOOK_OUTBOX = key("event_webhook_outbox", SettingTypes.bool(), "false",
            "Whether events wait in the journal until their receiver has answered 2xx, also over the end of the"
                    + " process, and are sent again until then. false = one attempt.");
    static final SettingKey<Duration> CONNECTION_UPDATED_WEBHOOK_INTERVAL = key("connection_updated_webhook_interval",
            SettingTypes.interval(SECOND, HOUR), "1 min",
            "connection.updated is sent of each connection so often.");
    static final SettingKey<Boolean> IGNORE_CONNECTION_UPDATED_WEBHOOK = key("ignore_connection_updated_webhook",
            SettingTypes.bool(), "false",
            "Whether connection.updated is neither sent nor logged.");
    static final SettingKey<Duration> SESSION_UPDATED_WEBHOOK_INTERVAL = key("session_updated_webhook_interval",
            SettingTypes.interval(SECOND, HOUR), "1 min",
            "session.updated is sent of each session so often.");
    static final SettingKey<Boolean> IGNORE_SESSION_UPDATED_WEBHOOK = key("ignore_session_updated_webhook",
            SettingTypes.bool(), "false",
            "Whether session.updated is neither sent nor logged.");
    /** By the {@code type} that each keeps back. */
    static final Map<String, SettingKey<Boolean>> IGNORE_WEBHOOKS = ignoreWebhooks("connection.created",
            "connection.destroyed", "connection.failed", "recording.started", "recording.report", "archive.started",
            "archive.available", "archive.failed", "split-archive.available", "split-archive.end", "archive.uploaded",
            "split-archive.uploaded", "split-archive-end.uploaded", "recording-report.uploaded", "spotlight.focused",
            "spotlight.unfocused", "session.destroyed", "session.vanished", "audio-streaming.failed");
    static final SettingKey<Boolean> IGNORE_AUDIO_STREAMING_WEBHOOK = key("ignore_audio_streaming_webhook",
            SettingTypes.bool(), "false",
            "Whether audio-streaming.started and audio-streaming.stopped are neither sent nor logged.");
    static final SettingKey<String> RECORDING_WEBHOOK = key("recording_webhook", SettingTypes.word("event", "session"),
            "event",
            "Where recording.started and recording.report go: to event_webhook_url or to session_webhook_url.");
    static final SettingKey<Boolean> CLUSTER = key("cluster", SettingTypes.bool(), "false",
            "Whether this node belongs to a cluster. It takes connections once InitCluster or RegisterClusterNode made"
                    + " it a member.");
    static final SettingKey<List<String>> CLUSTER_SEED_NODES = key("cluster_seed_nodes", SettingTypes.seedNodes(), "",
            "Nodes that form the cluster by themselves once all of them run; that takes two or more. Other nodes register"
                    + " themselves through them. Give all nodes the same list.");
    static final SettingKey<String> REGION = key("region", SettingTypes.region(), "",
            "The site of this node. Clients stay in the region that they contacted, and a stream is relayed to another"
                    + " region once. Nodes without it form one region.");
    static final SettingKey<String> CLUSTER_SIGNALING_URL = key("cluster_signaling_url",
            SettingTypes.url(List.of("ws", "wss")), "",
            "Where clients reach this node's signaling when another node redirects them. Needed if cluster = true,"
                    + " unless cluster_seed_nodes is set.");
    static final SettingKey<String> CLUSTER_API_URL = key("cluster_api_url",
            SettingTypes.url(List.of("http", "https")), "",
            "Where this node's HTTP API is reached. Needed if cluster = true, unless cluster_seed_nodes is set.");
    static final SettingKey<Integer> CLUSTER_LISTEN_MIN_PORT = key("cluster_listen_min_port",
            SettingTypes.port(1), "49010",
            "First port between nodes, on the address in node_name. TCP: this one and the next. UDP: one for each"
                    + " media loop, from this one on, for relayed media.",
            Agreement.SAME_VALUE);
    static final SettingKey<Integer> CLUSTER_LISTEN_MAX_PORT = key("cluster_listen_max_port", SettingTypes.port(1), "",
            "Last port between nodes, greater than the first. Without it cluster_listen_min_port + 10.");
    static final SettingKey<List<String>> CLUSTER_SECRET = key("cluster_secret", SettingTypes.clusterSecrets(), "",
            "What nodes must know to be let in by the others. The same on all nodes; to change it without a stop,"
                    + " restart the nodes one after the other with OLD, NEW, then with NEW, OLD, then with NEW. Never"
                    + " shown or logged. Without it everybody is believed who reaches the ports between nodes.");
    static final SettingKey<String> CLUSTER_SECRET_FILE = key("cluster_secret_file", SettingTypes.path("file"), "",
            "File with the value of cluster_secret, and nothing else.");
    static final SettingKey<Boolean> CLUSTER_TEMPORARY_NODE = key("cluster_temporary_node",
            SettingTypes.bool(), "false",
            "Whether this node only helps out: it does not count for the majority, and is no longer registered once it"
                    + " stops.");
    static final SettingKey<Boolean> CLUSTER_RELAY = key("cluster_relay", SettingTypes.bool(), "true",
            "Whether a channel may have connections on several nodes, which relay media to each other. false = a"
                    + " channel lives on one node.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> CLUSTER_AFFINITY = key("cluster_affinity", SettingTypes.bool(), "true",
            "Whether the connections of a session are gathered on one node as long as it has room. false = every node"
                    + " serves those that come to it.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> CLUSTER_MOVE = key("cluster_move", SettingTypes.bool(), "true",
            "Whether calls can be moved to another node: those of clients with data_channel_signaling and"
                    + " ignore_disconnect_websocket, which are then told iceTransportPolicy all in place of relay."
                    + " Needs cluster_relay and ice_host_candidate.");
    static final SettingKey<Boolean> CLUSTER_STANDBY = key("cluster_standby", SettingTypes.bool(), "false",
            "Whether each connection that can move has a standby node, which continues the call if its node dies."
                    + " Needs cluster_move.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> CLUSTER_RELAY_ENCRYPTION = key("cluster_relay_encryption",
            SettingTypes.bool(), "true",
            "Whether relayed media is encrypted. false = it is only authenticated; for private networks. Nodes may"
                    + " differ.");
    static final SettingKey<MinorityConnections> CLUSTER_MINORITY_CONNECTIONS = key("cluster_minority_connections",
            SettingTypes.choice(MinorityConnections.class), "keep",
            "What becomes of established connections on a node that has lost the majority.");
    static final SettingKey<Duration> CLUSTER_FAILURE_DETECTION = key("cluster_failure_detection",
            SettingTypes.interval(SECOND.multipliedBy(2), MINUTE), "4 s",
            "A node that says nothing for so long is taken for unreachable. Stop all nodes to change it.",
            Agreement.SAME_VALUE);
    static final SettingKey<Duration> CLUSTER_STABLE_AFTER = key("cluster_stable_after",
            SettingTypes.interval(SECOND, MINUTE), "3 s",
            "A node that was unreachable for so long is replaced, though its machine answers: its channels move. Stop all"
                    + " nodes to change it.",
            Agreement.SAME_VALUE);
    static final SettingKey<Boolean> CLUSTER_KEEP_TOTAL = key("cluster_keep_total", SettingTypes.bool(), "false",
            "Whether nodes take more than their max_connections while others are down, up to the sum over all"
                    + " registered nodes.");

    private SettingKeys() {}

    private static Map<String, SettingKey<Boolean>> ignoreWebhooks(String... types) {
        Map<String, SettingKey<Boolean>> keys = new LinkedHashMap<>();
        keys.put("connection.updated", IGNORE_CONNECTION_UPDATED_WEBHOOK);
        keys.put("session.updated", IGNORE_SESSION_UPDATED_WEBHOOK);
        for (String type : types) {
            keys.put(type, key("ignore_" + type.replaceAll("[.-]", "_") + "_webhook", SettingTypes.bool(), "false",
                    "Whether " + type + " is neither sent nor logged."));
        }
        return keys;
    }

    /** A default for clients that do not say: {@code default_NAME}, in other files {@code NAME}. */
    private static <T> SettingKey<T> keyOfDefault(String name, SettingType<T> type, String standard, String meaning) {
        OTHER_SPELLINGS.put(name, "default_" + name);
        return key("default_" + name, type, standard, meaning);
    }

    /** {@code NAME}, in other files {@code default_NAME}. */
    private static <T> SettingKey<T> keyWithDefault(String name, SettingType<T> type, String standard, String meaning) {
        return keyWithDefault(name, type, standard, meaning, Agreement.NONE);
    }

    private static <T> SettingKey<T> keyWithDefault(String name, SettingType<T> type, String standard, String meaning,
            Agreement agreement) {
        OTHER_SPELLINGS.put("default_" + name, name);
        return key(name, type, standard, meaning, agreement);
    }

    /** The name under which a key is known that a configuration spells in this way. */
    static String nameOf(String spelling) {
        return OTHER_SPELLINGS.getOrDefault(spelling, spelling);
    }

    private static <T> SettingKey<T> key(String name, SettingType<T> type, String standard, String meaning) {
        return key(name, type, standard, meaning, Agreement.NONE);
    }

    private static <T> SettingKey<T> key(String name, SettingType<T> type, String standard, String meaning,
            Agreement agreement) {
        SettingKey<T> key = new SettingKey<>(name, type, standard, meaning + agreement.phrase(), agreement);
        if (BY_NAME.put(name, key) != null) {
            throw new IllegalStateException("key: " + name + " (expected: defined once)");
        }
        return key;
    }

    static List<SettingKey<?>> all() {
        return new ArrayList<>(BY_NAME.values());
    }

    /** Every key, and the names that they have in other files. */
    static List<String> spellings() {
        List<String> all = new ArrayList<>(BY_NAME.keySet());
        all.addAll(OTHER_SPELLINGS.keySet());
        return all;
    }

    /** Whether the key's value is the path of a file that has to be there. */
    static boolean namesFile(String name) {
        return exists(name) && name.endsWith("_file");
    }

    /** Whether the key's value must not be shown; unknown keys have no secrets. */
    static boolean isSecret(String name) {
        SettingKey<?> key = BY_NAME.get(name);
        return key != null && key.type().secret();
    }

    static boolean exists(String name) {
        return BY_NAME.containsKey(name);
    }
}
