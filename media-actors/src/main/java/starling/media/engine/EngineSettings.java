package starling.media.engine;

import java.net.InetAddress;
import java.util.Optional;
import starling.core.ice.IceTimers;
import starling.core.id.NodeKey;
import starling.core.settings.ClusterSettings;
import starling.core.settings.MediaIpv6;
import starling.core.settings.MediaSettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.core.terms.SignalingLimits;

/**
 * What the media half of a node needs to know ({@code sora.conf}; defaults and ranges there).
 *
 * @param listenAddress IPv4 sockets bind only to it
 * @param advertisedAddress written into candidates and TURN URLs ({@code ipv4_address}); an IPv4 address
 * @param loops event loops, at least 1
 * @param udpPort 0 = kernel's choice for each loop; N = loop i binds N + i
 * @param hostCandidate whether clients may come directly, without TURN ({@code ice_host_candidate})
 * @param setupTimeoutNanos a session that has no media connection by then is closed
 * @param relay empty: no media is exchanged with other nodes
 * @param turnFqdn the host in TURN URLs; empty: the advertised address
 * @param senders what one client may send
 * @param turnTcp empty: the TURN server is there over UDP only
 * @param ipv6 the same two addresses for IPv6; empty: clients come over IPv4 only
 * @param historySeconds how far back it is remembered what flowed
 */
public record EngineSettings(InetAddress listenAddress, InetAddress advertisedAddress, int loops, int udpPort,
        boolean hostCandidate, String turnRealm, IceTimers iceTimers, long setupTimeoutNanos,
        Optional<RelaySettings> relay, Optional<String> turnFqdn, SenderLimits senders,
        Optional<TurnTcpSettings> turnTcp, Optional<MediaIpv6> ipv6, int historySeconds, boolean overloadProtection) {
    private static final int HISTORY_SECONDS = 600;

    public EngineSettings {
        if (loops < 1) {
            throw new IllegalArgumentException("loops: " + loops + " (expected: >= 1)");
        }
    }

    /** Of a node that exchanges no media with others. */
    public EngineSettings(InetAddress listenAddress, InetAddress advertisedAddress, int loops, int udpPort,
            boolean hostCandidate, String turnRealm, IceTimers iceTimers, long setupTimeoutNanos) {
        this(listenAddress, advertisedAddress, loops, udpPort, hostCandidate, turnRealm, iceTimers, setupTimeoutNanos,
                Optional.empty());
    }

    /** With the advertised address in TURN URLs. */
    public EngineSettings(InetAddress listenAddress, InetAddress advertisedAddress, int loops, int udpPort,
            boolean hostCandidate, String turnRealm, IceTimers iceTimers, long setupTimeoutNanos,
            Optional<RelaySettings> relay) {
        this(listenAddress, advertisedAddress, loops, udpPort, hostCandidate, turnRealm, iceTimers, setupTimeoutNanos,
                relay, Optional.empty(), SenderLimits.STANDARD, Optional.empty());
    }

    /** Remembers ten minutes. */
    public EngineSettings(InetAddress listenAddress, InetAddress advertisedAddress, int loops, int udpPort,
            boolean hostCandidate, String turnRealm, IceTimers iceTimers, long setupTimeoutNanos,
            Optional<RelaySettings> relay, Optional<String> turnFqdn, SenderLimits senders,
            Optional<TurnTcpSettings> turnTcp, Optional<MediaIpv6> ipv6) {
        this(listenAddress, advertisedAddress, loops, udpPort, hostCandidate, turnRealm, iceTimers, setupTimeoutNanos,
                relay, turnFqdn, senders, turnTcp, ipv6, HISTORY_SECONDS, true);
    }

    /** Reached over IPv4 only. */
    public EngineSettings(InetAddress listenAddress, InetAddress advertisedAddress, int loops, int udpPort,
            boolean hostCandidate, String turnRealm, IceTimers iceTimers, long setupTimeoutNanos,
            Optional<RelaySettings> relay, Optional<String> turnFqdn, SenderLimits senders,
            Optional<TurnTcpSettings> turnTcp) {
        this(listenAddress, advertisedAddress, loops, udpPort, hostCandidate, turnRealm, iceTimers, setupTimeoutNanos,
                relay, turnFqdn, senders, turnTcp, Optional.empty());
    }

    /**
     * From {@code sora.conf}; its 0 loops become one for each core.
     *
     * @param ipv6 empty: clients come over IPv4 only
     */
    public static EngineSettings of(NodeSettings node, InetAddress advertisedAddress, Optional<MediaIpv6> ipv6,
            int cores) {
        MediaSettings media = node.media();
        SignalingLimits limits = node.signaling().limits();
        return new EngineSettings(node.network().mediaIpv4Address(), advertisedAddress,
                media.loops() == 0 ? cores : media.loops(), media.udpPort(), media.iceHostCandidate(),
                media.turnRealm(),
                IceTimers.of(media.iceDisconnectedTimeout().toNanos(), media.iceFailedTimeout().toNanos()),
                limits.answered().plus(limits.mediaConnected()).toNanos(), relay(node), media.turnFqdn(),
                media.senders(), media.turnTcp().filter(TurnTcpSettings::listens), ipv6,
                (int) media.history().toSeconds(), media.overloadProtection());
    }

    /** The same for a node that clients find elsewhere. */
    public EngineSettings at(InetAddress advertised, Optional<MediaIpv6> advertisedIpv6) {
        return new EngineSettings(listenAddress, advertised, loops, udpPort, hostCandidate, turnRealm, iceTimers,
                setupTimeoutNanos, relay, turnFqdn, senders, turnTcp, advertisedIpv6, historySeconds,
                overloadProtection);
    }

    private static Optional<RelaySettings> relay(NodeSettings node) {
        ClusterSettings cluster = node.cluster();
        if (!cluster.enabled() || !cluster.relay().enabled()) {
            return Optional.empty();
        }
        return Optional.of(new RelaySettings(node.nodeName(), NodeKey.of(node.nodeName()), node.nodeHost(),
                cluster.listenMinPort(), cluster.listenMaxPort(), cluster.relay().encrypted(), cluster.region()));
    }
}
