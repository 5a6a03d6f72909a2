package starling.core.forwarding;

import static java.util.Objects.requireNonNull;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import starling.core.media.MediaKind;
import starling.core.settings.AddressRange;
import starling.core.settings.IpLiteral;

/**
 * Where the RTP of a connection is sent to. RTCP goes to the port behind each.
 *
 * @param address of one receiver
 */
public record ForwardingTarget(InetAddress address, int audioPort, int videoPort) {
    private static final int MAX_PORT = 65_534;
    /** From here on IPv4 addresses are groups, reserved, or everybody. */
    private static final int FIRST_MULTICAST = 224;

    public ForwardingTarget {
        requireNonNull(address, "address");
    }

    /**
     * What was asked for.
     *
     * @param problem in words for the caller; empty: there is a target
     */
    public record Reading(Optional<ForwardingTarget> target, String problem) {
        private static Reading wrong(String problem) {
            return new Reading(Optional.empty(), problem);
        }
    }

    /** @param allowed where RTP may be sent to; empty: everywhere */
    public static Reading read(String ipAddress, long audioPort, long videoPort, List<AddressRange> allowed) {
        Optional<InetAddress> address = IpLiteral.parse(ipAddress).filter(ForwardingTarget::isUnicast);
        if (address.isEmpty()) {
            return Reading.wrong("ip_address: " + ipAddress.substring(0, Math.min(64, ipAddress.length()))
                    + " (expected: the IPv4 or IPv6 address of one receiver)");
        }
        if (!allowed.isEmpty() && allowed.stream().noneMatch(range -> range.contains(address.get()))) {
            return Reading.wrong("ip_address: " + ipAddress + " (expected: one in rtp_forwarding_addresses)");
        }
        if (!isPort(audioPort)) {
            return Reading.wrong("audio_port: " + audioPort + " (expected: 1.." + MAX_PORT + ")");
        }
        if (!isPort(videoPort)) {
            return Reading.wrong("video_port: " + videoPort + " (expected: 1.." + MAX_PORT + ")");
        }
        if (Math.abs(audioPort - videoPort) < 2) {
            return Reading.wrong("video_port: " + videoPort + " (expected: 2 or more away from audio_port, " + audioPort
                    + ": RTCP takes the port behind each)");
        }
        return new Reading(Optional.of(new ForwardingTarget(address.get(), (int) audioPort, (int) videoPort)), "");
    }

    private static boolean isUnicast(InetAddress address) {
        boolean group = address instanceof Inet4Address && (address.getAddress()[0] & 0xFF) >= FIRST_MULTICAST;
        return !group && !address.isMulticastAddress() && !address.isAnyLocalAddress();
    }

    private static boolean isPort(long port) {
        return port > 0 && port <= MAX_PORT;
    }

    /** Of RTP. */
    public int port(MediaKind kind) {
        return kind == MediaKind.AUDIO ? audioPort : videoPort;
    }

    /** For messages. {@code starling hls} finds its own forwarding in a refusal by this text. */
    public String text() {
        return "address " + address.getHostAddress() + " with ports " + audioPort + " and " + videoPort;
    }
}
