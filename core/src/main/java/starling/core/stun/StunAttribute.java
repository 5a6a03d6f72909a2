package starling.core.stun;

/** Attribute types (RFC 8489 section 18.3, RFC 8656 section 18, RFC 8445 section 16.1). */
public final class StunAttribute {
    public static final int MAPPED_ADDRESS = 0x0001;
    public static final int USERNAME = 0x0006;
    public static final int MESSAGE_INTEGRITY = 0x0008;
    public static final int ERROR_CODE = 0x0009;
    public static final int UNKNOWN_ATTRIBUTES = 0x000A;
    public static final int CHANNEL_NUMBER = 0x000C;
    public static final int LIFETIME = 0x000D;
    public static final int XOR_PEER_ADDRESS = 0x0012;
    public static final int DATA = 0x0013;
    public static final int REALM = 0x0014;
    public static final int NONCE = 0x0015;
    public static final int XOR_RELAYED_ADDRESS = 0x0016;
    public static final int REQUESTED_ADDRESS_FAMILY = 0x0017;
    public static final int EVEN_PORT = 0x0018;
    public static final int REQUESTED_TRANSPORT = 0x0019;
    public static final int MESSAGE_INTEGRITY_SHA256 = 0x001C;
    public static final int XOR_MAPPED_ADDRESS = 0x0020;
    public static final int RESERVATION_TOKEN = 0x0022;
    public static final int PRIORITY = 0x0024;
    public static final int USE_CANDIDATE = 0x0025;
    /** From here on an unknown attribute may be ignored (RFC 8489 section 14). */
    public static final int FIRST_OPTIONAL = 0x8000;
    public static final int SOFTWARE = 0x8022;
    public static final int FINGERPRINT = 0x8028;
    public static final int ICE_CONTROLLED = 0x8029;
    public static final int ICE_CONTROLLING = 0x802A;
    /** draft-thatcher-ice-renomination: libwebrtc takes the pair with the highest value. USE-CANDIDATE alone counts as 1. */
    public static final int NOMINATION = 0xC001;
    /** draft-thatcher-ice-network-cost: the id and the cost of the sender's network, 16 bits each. */
    public static final int GOOG_NETWORK_INFO = 0xC057;

    /** The types above that must be understood, as bits: all of them are less than 64. */
    private static final long KNOWN = bits(MAPPED_ADDRESS, USERNAME, MESSAGE_INTEGRITY, ERROR_CODE, UNKNOWN_ATTRIBUTES,
            CHANNEL_NUMBER, LIFETIME, XOR_PEER_ADDRESS, DATA, REALM, NONCE, XOR_RELAYED_ADDRESS,
            REQUESTED_ADDRESS_FAMILY, EVEN_PORT, REQUESTED_TRANSPORT, MESSAGE_INTEGRITY_SHA256, XOR_MAPPED_ADDRESS,
            RESERVATION_TOKEN, PRIORITY, USE_CANDIDATE);

    private StunAttribute() {}

    /** Whether an attribute that must be understood is. Those of RFC 3489 and of TURN over TCP are not. */
    static boolean isKnown(int type) {
        return type < Long.SIZE && (KNOWN >>> type & 1) != 0;
    }

    private static long bits(int... types) {
        long bits = 0;
        for (int type : types) {
            bits |= 1L << type;
        }
        return bits;
    }
}
