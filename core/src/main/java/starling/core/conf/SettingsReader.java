package starling.core.conf;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import starling.core.media.Codec;
import starling.core.media.MediaOptions;
import starling.core.member.ConnectRules;
import starling.core.member.MemberNames;
import starling.core.member.RecordingTerms;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightSettings;
import starling.core.settings.AddressRange;
import starling.core.settings.ApiReadSettings;
import starling.core.settings.AudioStreamingSettings;
import starling.core.settings.CaptureSettings;
import starling.core.settings.CertificateFiles;
import starling.core.settings.ClusterFailureSettings;
import starling.core.settings.ClusterRelaySettings;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.ClusterSettings;
import starling.core.settings.EventWebhookSettings;
import starling.core.settings.ForwardingSettings;
import starling.core.settings.IpLiteral;
import starling.core.settings.JobSettings;
import starling.core.settings.JournalSettings;
import starling.core.settings.LogSettings;
import starling.core.settings.MediaSettings;
import starling.core.settings.NetworkSettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.RecordingSettings;
import starling.core.settings.SenderLimits;
import starling.core.settings.SessionSettings;
import starling.core.settings.TlsSettings;
import starling.core.settings.TurnTcpSettings;
import starling.core.settings.WebhookSettings;
import starling.core.settings.WebhookTlsSettings;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.ScalabilityMode;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;

/** From the text of a {@code sora.conf} to typed settings. */
public final class SettingsReader {
    private static final int STANDARD_TURN_PORT = 3478;
    private static final int STANDARD_TLS_PORT = 443;

    private final SoraConf conf;
    private final String version;

    private SettingsReader(SoraConf conf, String version) {
        this.conf = conf;
        this.version = version;
    }

    /**
     * Reads a configuration; an empty text gives the defaults.
     *
     * @param version the server's version, told in {@code offer}
     * @throws InvalidSettingException with one line for the operator
     * @see #check(String)
     */
    public static LoadedSettings read(String text, String version) throws InvalidSettingException {
        return read(text, version, path -> true);
    }

    /** @param exists whether there is a file or directory of this name: if not, a comment behind it is one */
    public static LoadedSettings read(String text, String version, Predicate<String> exists)
            throws InvalidSettingException {
        return read(text, version, exists, SettingVariables.NONE);
    }

    /** @param variables override the text */
    public static LoadedSettings read(String text, String version, Predicate<String> exists, SettingVariables variables)
            throws InvalidSettingException {
        SoraConf conf = SoraConf.parse(text, exists, variables);
        return new LoadedSettings(new SettingsReader(conf, version).node(), conf.unknownKeys(), conf.effective(),
                conf.doubts());
    }

    /** Every mistake in a configuration, and every key in it that means nothing. */
    public static SettingsCheck check(String text) {
        return check(text, path -> true, SettingVariables.NONE);
    }

    /** @param exists see {@link #read(String, String, Predicate)} */
    public static SettingsCheck check(String text, Predicate<String> exists, SettingVariables variables) {
        SoraConf conf = SoraConf.parse(text, exists, variables);
        new SettingsReader(conf, "").parts();
        return new SettingsCheck(conf.problems(), conf.unknownKeys(), conf.files(), conf.given(), conf.doubts());
    }

    private NodeSettings node() throws InvalidSettingException {
        parts();
        if (!conf.problems().isEmpty()) {
            throw new InvalidSettingException(conf.problems());
        }
        return new NodeSettings(conf.get(SettingKeys.NODE_NAME), conf.get(SettingKeys.MAX_CONNECTIONS),
                conf.get(SettingKeys.DEVTOOLS), conf.get(SettingKeys.LOG_DIR), conf.get(SettingKeys.DATA_DIR),
                new SessionSettings(conf.get(SettingKeys.SESSION_IDLE_LIFETIME),
                        conf.find(SettingKeys.LICENSE_EXPIRED_AT)),
                network(), media(), signaling(), cluster(), journal(), webhooks(), eventWebhook(), tls(),
                new RecordingSettings(conf.get(SettingKeys.ARCHIVE_DIR),
                        new RecordingTerms.Limits(conf.get(SettingKeys.RECORDING_MAX_EXPIRE_TIME),
                                conf.get(SettingKeys.RECORDING_MAX_SPLIT_DURATION),
                                conf.get(SettingKeys.RECORDING_DUAL_OUTPUT),
                                conf.get(SettingKeys.DEFAULT_RECORDING_FORMAT),
                                conf.get(SettingKeys.DEFAULT_RECORDING_COMPOSE)),
                        new UploadReader(conf).read(), conf.get(SettingKeys.RECORDING_SPLIT_VIDEO_WAIT)),
                new ForwardingSettings(conf.find(SettingKeys.RTP_FORWARDING_ADDRESSES).orElse(List.of()),
                        conf.get(SettingKeys.RTP_FORWARDING_KEY_FRAME_INTERVAL)),
                new LogSettings(conf.get(SettingKeys.RTC_STATS_LOG), conf.get(SettingKeys.LOG_ROTATE_MAX_SIZE),
                        conf.get(SettingKeys.LOG_ROTATE_DAILY), conf.get(SettingKeys.LOG_ROTATE_MAX_BACKUPS)),
                new ApiReadSettings(conf.find(SettingKeys.API_READ_NETWORKS).orElse(List.of())),
                new CaptureSettings(conf.get(SettingKeys.CAPTURE_DECRYPTED)), audioStreaming(),
                InvitationReader.read(conf),
                conf.find(SettingKeys.CALL_PAGE).orElse(conf.get(SettingKeys.DEVTOOLS)), jobs());
    }

    private JobSettings jobs() throws InvalidSettingException {
        return new JobSettings(conf.get(SettingKeys.JOB_COMPOSITIONS), conf.get(SettingKeys.JOB_STREAMS),
                conf.get(SettingKeys.JOB_DEDICATED), conf.get(SettingKeys.JOB_NICE),
                conf.get(SettingKeys.JOB_INPUT_WAIT),
                conf.find(SettingKeys.JOB_STREAM_URLS).orElse(List.of()), conf.find(SettingKeys.JOB_INPUT_DIR),
                conf.find(SettingKeys.JOB_HLS_DIR));
    }

    private AudioStreamingSettings audioStreaming() throws InvalidSettingException {
        Optional<URI> url = conf.find(SettingKeys.AUDIO_STREAMING_URL);
        // Files for no gateway keep no node from starting: released versions ignored these keys.
        Optional<CertificateFiles> own = url.isEmpty()
                ? Optional.empty()
                : certificate(SettingKeys.AUDIO_STREAMING_TLS_FULLCHAIN_FILE,
                        SettingKeys.AUDIO_STREAMING_TLS_PRIVKEY_FILE);
        return new AudioStreamingSettings(url,
                conf.get(SettingKeys.AUDIO_STREAMING_HEADER),
                conf.find(SettingKeys.DEFAULT_AUDIO_STREAMING_LANGUAGE_CODE).orElse(""),
                conf.get(SettingKeys.DEFAULT_AUDIO_STREAMING_RESULT_PUSH),
                conf.get(SettingKeys.AUDIO_STREAMING_TIMEOUT),
                conf.find(SettingKeys.AUDIO_STREAMING_MAX_RETRIES),
                conf.get(SettingKeys.AUDIO_STREAMING_RETRY_INTERVAL),
                new WebhookTlsSettings(
                        conf.find(SettingKeys.AUDIO_STREAMING_TLS_VERIFY_CACERT_FILE).filter(file -> url.isPresent()),
                        own.map(CertificateFiles::fullChain), own.map(CertificateFiles::privateKey)));
    }

    private EventWebhookSettings eventWebhook() throws InvalidSettingException {
        boolean outbox = conf.get(SettingKeys.EVENT_WEBHOOK_OUTBOX);
        if (outbox) {
            conf.require(SettingKeys.EVENT_WEBHOOK_URL);
        }
        boolean recordingsToSession = conf.get(SettingKeys.RECORDING_WEBHOOK).equals("session");
        if (recordingsToSession) {
            conf.require(SettingKeys.SESSION_WEBHOOK_URL);
        }
        Set<String> ignored = new HashSet<>();
        for (Map.Entry<String, SettingKey<Boolean>> each : SettingKeys.IGNORE_WEBHOOKS.entrySet()) {
            if (conf.get(each.getValue())) {
                ignored.add(each.getKey());
            }
        }
        if (conf.get(SettingKeys.IGNORE_AUDIO_STREAMING_WEBHOOK)) {
            ignored.addAll(List.of("audio-streaming.started", "audio-streaming.stopped"));
        }
        return new EventWebhookSettings(conf.get(SettingKeys.EVENT_WEBHOOK_WORKER_NUMBER),
                conf.get(SettingKeys.CONNECTION_UPDATED_WEBHOOK_INTERVAL),
                conf.get(SettingKeys.SESSION_UPDATED_WEBHOOK_INTERVAL), ignored, recordingsToSession, outbox);
    }

    private WebhookSettings webhooks() throws InvalidSettingException {
        Optional<CertificateFiles> own = certificate(SettingKeys.WEBHOOK_TLS_FULLCHAIN_FILE,
                SettingKeys.WEBHOOK_TLS_PRIVKEY_FILE);
        Optional<WebhookSettings.BasicAuthentication> basic = Optional.empty();
        if (conf.get(SettingKeys.WEBHOOK_BASIC_AUTHN)) {
            conf.require(SettingKeys.WEBHOOK_BASIC_AUTHN_USER_ID, SettingKeys.WEBHOOK_BASIC_AUTHN_PASSWORD);
            basic = Optional.of(new WebhookSettings.BasicAuthentication(
                    conf.get(SettingKeys.WEBHOOK_BASIC_AUTHN_USER_ID),
                    conf.get(SettingKeys.WEBHOOK_BASIC_AUTHN_PASSWORD)));
        }
        return new WebhookSettings(conf.get(SettingKeys.LABEL), conf.find(SettingKeys.AUTH_WEBHOOK_URL),
                conf.get(SettingKeys.AUTH_WEBHOOK_LOG), conf.find(SettingKeys.SESSION_WEBHOOK_URL),
                conf.find(SettingKeys.EVENT_WEBHOOK_URL), conf.find(SettingKeys.STATS_WEBHOOK_URL),
                conf.get(SettingKeys.STATS_WEBHOOK_LOG),
                conf.get(SettingKeys.WEBHOOK_RESPONSE_TIMEOUT), basic, new WebhookTlsSettings(
                        conf.find(SettingKeys.WEBHOOK_TLS_VERIFY_CACERT_FILE), own.map(CertificateFiles::fullChain),
                        own.map(CertificateFiles::privateKey)),
                conf.find(SettingKeys.WEBHOOK_SIGNING_SECRET).orElse(List.of()), ProxyReader.read(conf));
    }

    private TlsSettings tls() throws InvalidSettingException {
        Optional<CertificateFiles> own = certificate(SettingKeys.TLS_FULLCHAIN_FILE, SettingKeys.TLS_PRIVKEY_FILE);
        Optional<Integer> signalingPort = conf.find(SettingKeys.SIGNALING_TLS_PORT);
        if (signalingPort.isPresent() || conf.find(SettingKeys.TURN_TLS_LISTEN_PORT).isPresent()) {
            conf.require(SettingKeys.TLS_FULLCHAIN_FILE, SettingKeys.TLS_PRIVKEY_FILE);
        }
        boolean proxyProtocol = conf.find(SettingKeys.SIGNALING_TLS_PROXY_PROTOCOL)
                .orElse(sharesTlsPort() && conf.get(SettingKeys.TURN_TCP_PROXY_PROTOCOL));
        if (proxyProtocol) {
            conf.require(SettingKeys.SIGNALING_TLS_PORT);
        }
        return new TlsSettings(own, signalingPort, proxyProtocol);
    }

    private boolean sharesTlsPort() throws InvalidSettingException {
        Optional<Integer> turnPort = conf.find(SettingKeys.TURN_TLS_LISTEN_PORT);
        return conf.get(SettingKeys.TURN_TLS) && turnPort.orElse(0) > 0
                && turnPort.equals(conf.find(SettingKeys.SIGNALING_TLS_PORT));
    }

    private Optional<CertificateFiles> certificate(SettingKey<String> fullChainFile, SettingKey<String> privateKeyFile)
            throws InvalidSettingException {
        Optional<String> fullChain = conf.find(fullChainFile);
        Optional<String> privateKey = conf.find(privateKeyFile);
        if (fullChain.isPresent() != privateKey.isPresent()) {
            throw conf.contradiction(fullChain.isPresent() ? fullChainFile : privateKeyFile,
                    fullChainFile.name() + " and " + privateKeyFile.name() + ", both or none", fullChainFile,
                    privateKeyFile);
        }
        return fullChain.map(file -> new CertificateFiles(file, privateKey.orElseThrow()));
    }

    /** A group of settings whose values must fit each other. */
    private interface Part {
        Object read() throws InvalidSettingException;
    }

    /** Reads every part, whatever is wrong with another, so that all mistakes are found; {@link #conf} remembers them. */
    private void parts() {
        for (Part part : List.<Part>of(this::network, this::media, this::signaling, this::cluster, this::journal,
                this::webhooks, this::eventWebhook, this::tls, new UploadReader(conf)::read, this::ports,
                this::audioStreaming, () -> InvitationReader.read(conf), () -> ProxyReader.read(conf))) {
            try {
                part.read();
            } catch (InvalidSettingException e) {
                // Told later, together with the others.
            }
        }
    }

    private ListeningPorts ports() throws InvalidSettingException {
        NetworkSettings network = network();
        TurnTcpSettings turn = turnTcp();
        ListeningPorts ports = new ListeningPorts(conf);
        ports.add(SettingKeys.API_PORT, network.apiAddress(), network.apiPort());
        ports.add(SettingKeys.SIGNALING_PORT, network.signalingAddress(), network.signalingPort());
        ports.add(SettingKeys.SIGNALING_TLS_PORT, network.listenAddress(), tls().signalingPort().orElse(0));
        if (turn.required() && turn.listensPlainly()) {
            ports.add(SettingKeys.TURN_TCP_LISTEN_PORT, network.mediaIpv4Address(), turn.listenPort());
        }
        if (!turn.sharesTlsPort()) {
            ports.add(SettingKeys.TURN_TLS_LISTEN_PORT, network.mediaIpv4Address(), turn.tlsListenPort().orElse(0));
        }
        String name = conf.get(SettingKeys.NODE_NAME);
        Optional<InetAddress> own = IpLiteral.parseHost(name.substring(name.indexOf('@') + 1));
        if (own.isPresent() && conf.get(SettingKeys.CLUSTER)) {
            int first = conf.get(SettingKeys.CLUSTER_LISTEN_MIN_PORT);
            ports.add(SettingKeys.CLUSTER_LISTEN_MIN_PORT, own.get(), first);
            ports.add(SettingKeys.CLUSTER_LISTEN_MIN_PORT, own.get(), first + 1);
        }
        return ports;
    }

    private JournalSettings journal() throws InvalidSettingException {
        return new JournalSettings(conf.find(SettingKeys.JOURNAL_URL), conf.get(SettingKeys.JOURNAL_USER),
                conf.find(SettingKeys.JOURNAL_PASSWORD_FILE));
    }

    private NetworkSettings network() throws InvalidSettingException {
        InetAddress listen = conf.get(SettingKeys.LISTEN_ADDRESS);
        boolean ipv6 = conf.get(SettingKeys.IPV6);
        if (!ipv6 && listen instanceof Inet6Address && !listen.isAnyLocalAddress()) {
            throw conf.contradiction(SettingKeys.IPV6, "true, since listen_address is an IPv6 address",
                    SettingKeys.LISTEN_ADDRESS);
        }
        return new NetworkSettings(listen, conf.find(SettingKeys.IPV4_ADDRESS), ipv6,
                conf.find(SettingKeys.IPV6_ADDRESS), conf.get(SettingKeys.SIGNALING_PORT),
                conf.get(SettingKeys.SIGNALING_LOOPBACK_ADDRESS_ONLY),
                conf.get(SettingKeys.API_PORT),
                conf.get(SettingKeys.API_LOOPBACK_ADDRESS_ONLY),
                conf.find(SettingKeys.API_CORS_ORIGIN).orElse(List.of()),
                conf.find(SettingKeys.API_TOKEN), conf.find(SettingKeys.TRUSTED_PROXIES).orElse(List.of()),
                conf.find(SettingKeys.STUN_SERVERS).orElse(List.of()));
    }

    private MediaSettings media() throws InvalidSettingException {
        int loops = conf.get(SettingKeys.MEDIA_LOOPS);
        int udpPort = conf.get(SettingKeys.MEDIA_UDP_PORT);
        if (udpPort > 0 && udpPort + Math.max(loops, 1) - 1 > 65_535) {
            throw conf.contradiction(SettingKeys.MEDIA_UDP_PORT, "room for " + loops + " ports up to 65535",
                    SettingKeys.MEDIA_LOOPS);
        }
        return new MediaSettings(loops, udpPort, conf.get(SettingKeys.ICE_HOST_CANDIDATE),
                conf.get(SettingKeys.ICE_DISCONNECTED_TIMEOUT), conf.get(SettingKeys.ICE_FAILED_TIMEOUT),
                conf.get(SettingKeys.TURN_REALM), conf.find(SettingKeys.TURN_FQDN),
                new SenderLimits(conf.get(SettingKeys.SENDER_MAX_BIT_RATE),
                        conf.get(SettingKeys.SENDER_MAX_PACKET_RATE),
                        conf.get(SettingKeys.STOP_UNWATCHED_ENCODINGS), conf.get(SettingKeys.ADAPT_TO_RECEIVERS),
                        conf.get(SettingKeys.WEAKEST_RECEIVER_MIN_BIT_RATE),
                        conf.get(SettingKeys.PAUSE_VIDEO_ON_THIN_LINES), conf.get(SettingKeys.AUDIO_FEC_MAX_RECEIVERS)),
                Optional.of(turnTcp()), conf.get(SettingKeys.DIAGNOSIS_HISTORY),
                conf.get(SettingKeys.OVERLOAD_PROTECTION));
    }

    private TurnTcpSettings turnTcp() throws InvalidSettingException {
        Optional<String> name = conf.find(SettingKeys.TURN_TLS_FQDN).or(() -> conf.find(SettingKeys.TURN_FQDN));
        boolean tls = conf.get(SettingKeys.TURN_TLS);
        if (tls && name.isEmpty()) {
            throw conf.contradiction(SettingKeys.TURN_TLS, "turn_tls_fqdn or turn_fqdn, the name in the certificate",
                    SettingKeys.TURN_TLS_FQDN, SettingKeys.TURN_FQDN);
        }
        Optional<Integer> listenPort = conf.find(SettingKeys.TURN_TCP_LISTEN_PORT);
        int port = listenPort.orElse(STANDARD_TURN_PORT);
        Optional<Integer> tlsListenPort = conf.find(SettingKeys.TURN_TLS_LISTEN_PORT).filter(given -> tls);
        int tlsPort = conf.find(SettingKeys.TURN_TLS_PORT).or(() -> tlsListenPort).orElse(STANDARD_TLS_PORT);
        List<AddressRange> proxies = new ArrayList<>();
        if (conf.get(SettingKeys.TURN_TCP_PROXY_PROTOCOL)) {
            proxies.addAll(AddressRange.THIS_MACHINE);
            proxies.addAll(conf.find(SettingKeys.TRUSTED_PROXIES).orElse(List.of()));
        }
        return new TurnTcpSettings(conf.get(SettingKeys.TURN_TCP), port, listenPort.isPresent(),
                conf.find(SettingKeys.TURN_TCP_PORT).orElse(port), tls, name, tlsPort, tlsListenPort,
                proxies, sharesTlsPort());
    }

    private SignalingSettings signaling() throws InvalidSettingException {
        ClientDefaults defaults = new ClientDefaults(conf.find(SettingKeys.DEFAULT_AUDIO_BIT_RATE).orElse(0),
                Codec.valueOf(conf.get(SettingKeys.DEFAULT_VIDEO_CODEC_TYPE)),
                conf.get(SettingKeys.DEFAULT_VIDEO_BIT_RATE), conf.get(SettingKeys.VIDEO_START_BIT_RATE),
                conf.get(SettingKeys.DATA_CHANNEL_SIGNALING), conf.get(SettingKeys.IGNORE_DISCONNECT_WEBSOCKET),
                SimulcastTerms.wanted(conf.get(SettingKeys.DEFAULT_SIMULCAST_REQUEST_RID)),
                conf.get(SettingKeys.SHARED_VIDEO_BIT_RATE),
                new SpotlightSettings(conf.get(SettingKeys.DEFAULT_SPOTLIGHT_NUMBER),
                        SimulcastTerms.wanted(conf.get(SettingKeys.DEFAULT_SPOTLIGHT_FOCUS_RID)),
                        SimulcastTerms.wanted(conf.get(SettingKeys.DEFAULT_SPOTLIGHT_UNFOCUS_RID)),
                        conf.get(SettingKeys.SPOTLIGHT_FOCUS_DELAY)),
                new MediaOptions(conf.get(SettingKeys.AUDIO_NACK), conf.get(SettingKeys.AUDIO_RED_TO_RECEIVERS),
                        conf.get(SettingKeys.AUDIO_RED_FROM_SENDERS), conf.get(SettingKeys.RTP_HDREXT_ABS_CAPTURE_TIME),
                        Optional.empty()),
                conf.get(SettingKeys.RTP_HDREXT_PLAYOUT_DELAY),
                ScalabilityMode.valueOf(conf.get(SettingKeys.DEFAULT_SCALABILITY_MODE)),
                conf.get(SettingKeys.SENDRECV_RECEIVES_ALL),
                EncodingsFiles.read(conf, SettingKeys.SIMULCAST_ENCODINGS_FILE),
                EncodingsFiles.read(conf, SettingKeys.SPOTLIGHT_ENCODINGS_FILE));
        ConnectRules connect = new ConnectRules(conf.get(SettingKeys.SIGNALING_BUNDLE_ID),
                conf.get(SettingKeys.SIGNALING_METADATA_MAX_BYTES), conf.get(SettingKeys.SIGNALING_VP9_PARAMS),
                conf.get(SettingKeys.SIGNALING_AV1_PARAMS), conf.get(SettingKeys.SIGNALING_H264_PARAMS),
                conf.get(SettingKeys.SIGNALING_H265_PARAMS), conf.get(SettingKeys.WHIP), conf.get(SettingKeys.WHEP),
                conf.get(SettingKeys.AGENTS), conf.get(SettingKeys.E2EE));
        KeepAliveSettings keepAlive = new KeepAliveSettings(conf.get(SettingKeys.PING_INTERVAL),
                conf.get(SettingKeys.PONG_TIMEOUT), conf.get(SettingKeys.STATS_INTERVAL),
                conf.get(SettingKeys.DATA_CHANNEL_STATS_INTERVAL));
        return new SignalingSettings(version, defaults, connect, conf.get(SettingKeys.SIGNALING_NOTIFY),
                conf.get(SettingKeys.SIGNALING_NOTIFY_AUDIENCE),
                conf.get(SettingKeys.SIGNALING_NOTIFY_METADATA_EXT),
                conf.get(SettingKeys.DATA_CHANNEL_SIGNALING_CLOSE_MESSAGE),
                conf.get(SettingKeys.DATA_CHANNEL_MESSAGING), moves(), moves() && conf.get(SettingKeys.CLUSTER_STANDBY),
                keepAlive, SignalingLimits.STANDARD,
                MemberNames.of(conf.get(SettingKeys.CONNECTION_NAME)));
    }

    private boolean moves() throws InvalidSettingException {
        return conf.get(SettingKeys.CLUSTER_MOVE) && conf.get(SettingKeys.CLUSTER)
                && conf.get(SettingKeys.CLUSTER_RELAY) && conf.get(SettingKeys.ICE_HOST_CANDIDATE);
    }

    private ClusterSettings cluster() throws InvalidSettingException {
        boolean enabled = conf.get(SettingKeys.CLUSTER);
        List<String> seeds = conf.find(SettingKeys.CLUSTER_SEED_NODES).orElse(List.of());
        if (!enabled && !seeds.isEmpty()) {
            throw conf.contradiction(SettingKeys.CLUSTER, "true, since cluster_seed_nodes is set");
        }
        boolean needsUrls = enabled && !conf.gives(SettingKeys.CLUSTER_SEED_NODES);
        if (needsUrls) {
            conf.require(SettingKeys.CLUSTER_SIGNALING_URL, SettingKeys.CLUSTER_API_URL);
        }
        String signalingUrl = needsUrls
                ? conf.get(SettingKeys.CLUSTER_SIGNALING_URL)
                : conf.find(SettingKeys.CLUSTER_SIGNALING_URL).orElse("");
        String apiUrl = needsUrls
                ? conf.get(SettingKeys.CLUSTER_API_URL)
                : conf.find(SettingKeys.CLUSTER_API_URL).orElse("");
        int minPort = conf.get(SettingKeys.CLUSTER_LISTEN_MIN_PORT);
        int maxPort = conf.find(SettingKeys.CLUSTER_LISTEN_MAX_PORT).orElse(Math.min(minPort + 10, 65_535));
        if (maxPort <= minPort) {
            throw conf.contradiction(SettingKeys.CLUSTER_LISTEN_MIN_PORT,
                    "less than cluster_listen_max_port, " + maxPort, SettingKeys.CLUSTER_LISTEN_MAX_PORT);
        }
        return new ClusterSettings(enabled, signalingUrl, apiUrl, minPort, maxPort,
                conf.get(SettingKeys.CLUSTER_TEMPORARY_NODE), clusterSecret(),
                clusterRelay(), clusterFailure(), conf.shared(), seeds, conf.find(SettingKeys.REGION).orElse(""));
    }

    private ClusterSecretSettings clusterSecret() throws InvalidSettingException {
        Optional<String> file = conf.find(SettingKeys.CLUSTER_SECRET_FILE);
        Optional<List<String>> secrets = conf.find(SettingKeys.CLUSTER_SECRET);
        if (file.isPresent() && secrets.isPresent()) {
            throw conf.contradiction(SettingKeys.CLUSTER_SECRET_FILE, "cluster_secret or cluster_secret_file, not both",
                    SettingKeys.CLUSTER_SECRET);
        }
        return new ClusterSecretSettings(secrets.orElse(List.of()), file);
    }

    private ClusterRelaySettings clusterRelay() throws InvalidSettingException {
        return new ClusterRelaySettings(conf.get(SettingKeys.CLUSTER_RELAY), conf.get(SettingKeys.CLUSTER_AFFINITY),
                conf.get(SettingKeys.CLUSTER_RELAY_ENCRYPTION));
    }

    private ClusterFailureSettings clusterFailure() throws InvalidSettingException {
        return new ClusterFailureSettings(conf.get(SettingKeys.CLUSTER_FAILURE_DETECTION),
                conf.get(SettingKeys.CLUSTER_STABLE_AFTER), conf.get(SettingKeys.CLUSTER_MINORITY_CONNECTIONS),
                conf.get(SettingKeys.CLUSTER_KEEP_TOTAL));
    }
}
