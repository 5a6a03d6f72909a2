package starling.media.engine.node;

import java.security.SecureRandom;
import starling.core.limit.SharedBudget;
import starling.media.engine.route.LoopExchange;
import starling.media.engine.route.RingBudget;
import starling.media.engine.session.SessionHost;

/** What a loop needs of the node around it. Every method may be called from any loop's thread. */
interface LoopHost extends SessionHost, LoopExchange.Directory {
    /** Memory for the sent packets of all sources, in bytes. */
    SharedBudget sentPackets();

    RingBudget rings();

    /** For one loop alone, so that loops never wait for each other. */
    default SecureRandom newRandom() {
        return new SecureRandom();
    }
}
