package starling.core.signaling;

import java.util.Optional;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;

/** A client's way to another node, as far as offer and answer go. Part of {@link OldRenegotiation}. */
final class OldRelocation {
    private final LocalTransport there;
    private boolean offered;
    /** With which ICE begins anew, once the client has answered. */
    private Optional<IceCredentials> client = Optional.empty();
    private Optional<String> doubted = Optional.empty();

    OldRelocation(LocalTransport there) {
        this.there = there;
    }

    boolean isOffered() {
        return offered;
    }

    /** The offer goes out now. */
    LocalTransport offer() {
        offered = true;
        return there;
    }

    /**
     * An answer by which ICE does not begin anew is one to an older offer, or else that of a client which does not know how. The latest is put
     * aside until it is known whether another one comes.
     */
    void doubt(String sdp) {
        doubted = Optional.of(sdp);
    }

    /** What was put aside, unless the true answer has come. */
    Optional<String> doubted() {
        return client.isPresent() ? Optional.empty() : doubted;
    }

    Effect answered(IceCredentials by) {
        client = Optional.of(by);
        return new Effect.Follows(by);
    }

    /** By which this node takes the checks that were meant for the other one; empty: the client has not answered. */
    Optional<Effect> callBack() {
        return client.map(known -> new Effect.Restart(there.ice(), known));
    }
}
