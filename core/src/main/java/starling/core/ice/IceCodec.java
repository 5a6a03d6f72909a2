package starling.core.ice;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.core.stun.StunAttribute;
import starling.core.stun.StunReader;
import starling.core.stun.StunType;
import starling.core.stun.StunWriter;

/** The messages of connectivity checks (RFC 8445 section 7): what is in them and whether to believe it. */
final class IceCodec {
    /** Type preference of a peer-reflexive candidate, one local address, component 1 (RFC 8445 section 5.1.2.1). */
    private static final long PRIORITY = 110L << 24 | 65535L << 8 | 255;

    final StunReader reader;
    final StunWriter writer;
    private IceNames names;
    /** Once the peer uses them; null: it has not been told of others. */
    private IceNames next;
    /** See {@link #offer}; null unless an offered restart is incomplete. */
    private @Nullable IceNames interim;
    /** See {@link StunAttribute#NOMINATION}. */
    int nomination = 1;

    IceCodec(IceCredentials local, IceScratch scratch) {
        reader = scratch.reader;
        writer = scratch.writer;
        names = new IceNames(local, null);
    }

    IceCredentials local() {
        return names.local;
    }

    void setRemote(IceCredentials remote) {
        names = new IceNames(names.local, remote);
    }

    /** These count from the peer's first request with them on; until then it uses those before. */
    void await(IceCredentials local, IceCredentials remote) {
        next = new IceNames(local, remote);
    }

    /**
     * An offer restarts ICE. Up to M152, libwebrtc then replaces its working pair by one with our new credentials and its old ones. That pair has to
     * work at once, because the answer may come through it by data channel.
     */
    void offer(IceCredentials local) {
        interim = new IceNames(local, (next == null ? names : next).remote);
    }

    /** All local user name fragments that a request may have now. */
    List<String> ufrags() {
        return Stream.of(names, next, interim).filter(Objects::nonNull).map(each -> each.local.ufrag()).distinct()
                .toList();
    }

    /** The interim credentials, if the request in the reader is authentic by them. */
    @Nullable
    IceNames interimOfRequest() {
        return interim != null && isAuthenticRequest(interim) ? interim : null;
    }

    /** Whether the request proves the offered password, while the peer's new credentials are still unknown. */
    boolean isEarlyRequest() {
        return interim != null && !isOfferAnswered() && isAuthenticRequest(new IceNames(interim.local, null));
    }

    boolean isOfferAnswered() {
        return interim != null && next != null && interim.local.equals(next.local);
    }

    /** libwebrtc's number for the network that the request in the reader came from; 0 if it names none. */
    int networkOfRequest() {
        return (int) (reader.number(StunAttribute.GOOG_NETWORK_INFO, 0) >>> 16);
    }

    boolean hasRemote() {
        return names.remoteKey != null;
    }

    /** Whether the request in the reader is for us, and by the peer once that is known (RFC 8445 section 7.3). */
    boolean isAuthenticRequest() {
        return isAuthenticRequest(names);
    }

    /** The same for the credentials that are awaited. */
    boolean isFirstAfterRestart() {
        return next != null && isAuthenticRequest(next);
    }

    /** The awaited credentials replace all earlier ones. */
    void completeRestart() {
        interim = isOfferAnswered() ? null : interim;
        names = next;
        next = null;
    }

    private IceNames namesOf(IcePair pair) {
        return pair.interim == null ? names : pair.interim;
    }

    private boolean isAuthenticRequest(IceNames to) {
        boolean named = to.remoteKey == null
                ? reader.valueStartsWith(StunAttribute.USERNAME, to.requestUsername)
                : reader.valueIs(StunAttribute.USERNAME, to.requestUsername);
        return named && reader.hasValidFingerprint() && reader.isAuthentic(to.localKey);
    }

    /** Whether the response in the reader was made by the peer. */
    boolean isAuthenticResponse(IcePair pair) {
        return hasRemote() && reader.hasValidFingerprint() && reader.isAuthentic(namesOf(pair).remoteKey);
    }

    void writeCheck(IcePair pair, long transactionHigh, int transactionLow, IceRole role, boolean nominate) {
        writer.begin(StunType.BINDING_REQUEST, transactionHigh, transactionLow)
                .value(StunAttribute.USERNAME, namesOf(pair).checkUsername).number(StunAttribute.PRIORITY, PRIORITY)
                .number64(role.attribute(), role.tieBreaker());
        if (nominate) {
            writer.flag(StunAttribute.USE_CANDIDATE);
        }
        if (nominate && nomination > 1) {
            writer.number(StunAttribute.NOMINATION, nomination);
        }
        writer.integrity(namesOf(pair).remoteKey).fingerprint();
    }

    /** The answer to the request that waits on this path. */
    void writeSuccess(IcePair pair) {
        writer.begin(StunType.BINDING_SUCCESS, pair.waitingHigh, pair.waitingLow)
                .xorAddress(StunAttribute.XOR_MAPPED_ADDRESS, pair.source)
                .integrity(namesOf(pair).localKey).fingerprint();
    }

    void writeRoleConflict() {
        writer.begin(StunType.BINDING_ERROR, reader).error(487, "Role Conflict").integrity(names.localKey)
                .fingerprint();
    }

    void writeUnknownAttributes() {
        writer.begin(StunType.BINDING_ERROR, reader).error(420, "Unknown Attribute").unknownAttributes(reader)
                .integrity(names.localKey).fingerprint();
    }
}
