package starling.core.ice;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.jspecify.annotations.Nullable;
import starling.core.stun.StunKey;

/** The credentials of both ends as messages need them; another object after a restart (RFC 8445 section 9). */
final class IceNames {
    final IceCredentials local;
    final StunKey localKey;
    /** Null before the peer's credentials are known, as is what follows. */
    final StunKey remoteKey;
    final @Nullable IceCredentials remote;
    /** Of the peer's requests; its begin if the rest is not known. */
    final byte[] requestUsername;
    /** Of our own. */
    final byte[] checkUsername;

    /** @param remote null: not known yet */
    IceNames(IceCredentials local, @Nullable IceCredentials remote) {
        this.local = local;
        this.remote = remote;
        localKey = StunKey.shortTerm(local.password());
        remoteKey = remote == null ? null : StunKey.shortTerm(remote.password());
        requestUsername = (local.ufrag() + ':' + (remote == null ? "" : remote.ufrag())).getBytes(US_ASCII);
        checkUsername = remote == null ? null : (remote.ufrag() + ':' + local.ufrag()).getBytes(US_ASCII);
    }
}
