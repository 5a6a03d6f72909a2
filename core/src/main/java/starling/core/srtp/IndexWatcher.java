package starling.core.srtp;

import org.jspecify.annotations.NullMarked;

/** Is told, while a packet is protected, how much is left of the SRTP indices below a standby's. */
@NullMarked
public interface IndexWatcher {
    /** Half of them are used. */
    void checkpointDue();

    /** Three quarters are used. Without a confirmation the SSRC has to be replaced. */
    void indicesRunOut();
}
