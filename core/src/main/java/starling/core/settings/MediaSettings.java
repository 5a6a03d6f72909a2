package starling.core.settings;

import java.time.Duration;
import java.util.Optional;

/**
 * The media half of the node.
 *
 * @param loops event loops; 0 = one per core
 * @param udpPort 0 = the kernel chooses one per loop; N = loop i binds N + i
 * @param iceHostCandidate whether clients may come straight to the node's own candidate, without TURN
 * @param iceDisconnectedTimeout in checking for so long without success = disconnected
 * @param iceFailedTimeout in disconnected for so long without success = failed
 * @param turnFqdn the host in TURN URLs; empty: the address in candidates
 * @param senders what one client may send
 * @param turnTcp empty: clients come over UDP only
 * @param history how far back it is remembered what flowed in calls
 */
public record MediaSettings(int loops, int udpPort, boolean iceHostCandidate, Duration iceDisconnectedTimeout,
        Duration iceFailedTimeout, String turnRealm, Optional<String> turnFqdn, SenderLimits senders,
        Optional<TurnTcpSettings> turnTcp, Duration history, boolean overloadProtection) {
    /** With the node's address in TURN URLs and the usual limits. */
    public MediaSettings(int loops, int udpPort, boolean iceHostCandidate, Duration iceDisconnectedTimeout,
            Duration iceFailedTimeout, String turnRealm) {
        this(loops, udpPort, iceHostCandidate, iceDisconnectedTimeout, iceFailedTimeout, turnRealm, Optional.empty(),
                SenderLimits.STANDARD, Optional.empty(), Duration.ofMinutes(10), true);
    }
}
