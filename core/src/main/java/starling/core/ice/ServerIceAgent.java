package starling.core.ice;

import java.util.random.RandomGenerator;

/**
 * The server's end of ICE for one connection: a full agent in the controlling role, because the server offers (RFC 8445
 * section 6.1.1). It needs no candidates of the client; it learns its paths from the client's checks. It nominates the
 * first path that works, and another one when that stops working or was TCP and UDP works, too.
 */
public final class ServerIceAgent extends IceAgent {

    /** With a scratch of its own. */
    public ServerIceAgent(IceCredentials local, IceTimers timers, RandomGenerator random, Output out) {
        this(local, timers, random, new IceScratch(), out);
    }

    /**
     * @param random cryptographically strong outside of tests
     * @param scratch shared with other agents of the same thread
     */
    public ServerIceAgent(IceCredentials local, IceTimers timers, RandomGenerator random, IceScratch scratch,
            Output out) {
        super(local, true, timers, random, scratch, out);
    }

    /** The client has offered, so it controls (RFC 8445 section 6.1.1). To be said before it can have sent a check. */
    public void follow(long nowNanos) {
        beControlled(nowNanos);
    }

    /**
     * Authentic media of the client came at that time, by the selected path. For clients that answer no checks once they send, as FFmpeg 8;
     * they get nothing but reports, to which nobody need consent (RFC 7675 section 5.1).
     */
    public void onMedia(long heardNanos) {
        hear(heardNanos);
    }

    /** Requests that came earlier were answered and get their triggered check now. */
    public void setRemote(IceCredentials remote, long nowNanos) {
        begin(remote, nowNanos);
    }

    /**
     * The client begins anew with these credentials (RFC 8445 section 9), perhaps from another network. Everything stays as it is until its
     * first check with them; it may never come.
     */
    public void restart(IceCredentials local, IceCredentials remote, long nowNanos) {
        await(local, remote, nowNanos);
    }

    /**
     * The client's checks get no answer until {@link #answerChecks}, while those of this agent go out as ever: so it learns that a path works,
     * and the client, which is in a call with another node, does not take it yet.
     */
    public void withholdAnswers() {
        withholdAnswers(true);
    }

    public void answerChecks() {
        withholdAnswers(false);
    }
}
