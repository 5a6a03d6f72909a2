package starling.core.relay;

import java.nio.charset.StandardCharsets;
import starling.core.buffer.BigEndian;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.SentEncodings;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;

/**
 * What datagrams between nodes carry, as static functions over an array. All about media begins with the handle (32 bits) that the
 * fetching node gave to the stream. The parsers check lengths and say no; they never throw.
 *
 * <pre>
 * MEDIA        handle, number (48 bits), RTP packet in forward form, or nothing with SKIPPED
 * SUBSCRIBE    handle, encoding (4 bits), kind (4 bits; 0 audio, 1 video), connection id (26 characters), and with GOES_ON:
 *              highest number that the node has (48 bits)
 * UNSUBSCRIBE  handle
 * KEY_FRAME    handle
 * NACK         handle, generic NACK (RFC 4585 6.2.1) with the numbers' low 16 bits
 * STATE        handle, highest number (48 bits, all ones: none), and with REPORT: NTP time, RTP time, age in nanoseconds;
 *              its flags tell the track's encodings, too: how many (2 bits), which of them are sent (3 bits), and
 *              PICTURES_KEPT
 * LIMIT        handle, what the lines of the receivers there carry of it, kbit/s (24 bits, 0: enough); for audio, their
 *              loss in percent, which older nodes ignore
 * RATES        handle, what each of the track's encodings takes, kbit/s (3 times 24 bits)
 * MESSAGES     an SCTP packet (RFC 9260) of what clients say to each other
 * JOIN         as SUBSCRIBE with GOES_ON (all ones: none), then a {@link TreeRequest}: origin (16 bits), rank (48 bits), parent (16 bits)
 * ROUTE        handle, rank (48 bits), parent (16 bits)
 * PROBE        key of the node that it passes through (16 bits), if INDIRECT
 * DETOUR       key (16 bits) and loop (8 bits) of a node, a whole datagram for it
 * </pre>
 */
public final class RelayBody {
    public static final int MEDIA = 1;
    public static final int SUBSCRIBE = 2;
    public static final int UNSUBSCRIBE = 3;
    public static final int KEY_FRAME = 4;
    public static final int NACK = 5;
    public static final int STATE = 6;
    /** Unknown to older nodes, which leave it out. */
    public static final int RATES = 7;
    /** The same. */
    public static final int LIMIT = 8;
    /** The same. */
    public static final int MESSAGES = 9;
    /** Replaces SUBSCRIBE between nodes with regions; older nodes have none. */
    public static final int JOIN = 10;
    /** The origin's answer to a JOIN. */
    public static final int ROUTE = 11;
    /** Tests a path after subscriptions went unanswered. Older nodes drop it. */
    public static final int PROBE = 12;
    /** Asks the receiver to pass a datagram on. Older nodes drop it. */
    public static final int DETOUR = 13;

    /** MEDIA: the packet begins a key frame. */
    public static final int BEGINS_KEY_FRAME = 1;
    /** MEDIA: the number carries no media. */
    public static final int SKIPPED = 2;
    /** MEDIA: sent again on request. */
    public static final int AGAIN = 4;
    /** SUBSCRIBE: the node has had the pictures by another way until now, so it needs no key frame. Older nodes are never told: only a move makes it so. */
    public static final int GOES_ON = 1;
    /** STATE: has a sender report. */
    public static final int REPORT = 1;
    /** STATE: its sender may make no key frame when asked, so nobody is to wait for one; older nodes do not look at it. */
    public static final int PICTURES_KEPT = 1 << 6;
    /** PROBE: answers one. */
    public static final int ANSWER = 1;
    /** PROBE: passes through a third node. */
    public static final int INDIRECT = 2;
    /** PROBE: its sender uses this path, and asks the receiver to do so, too. */
    public static final int NOMINATED = 4;

    private static final int COUNT_SHIFT = 1;
    private static final int SENT_SHIFT = 3;

    public static final int HANDLE_SIZE = 4;
    public static final int MEDIA_SIZE = 10;
    public static final int DETOUR_SIZE = 3;
    private static final int PROBE_SIZE = 2;
    private static final int ID_SIZE = 26;
    private static final int SUBSCRIBE_SIZE = HANDLE_SIZE + 1 + ID_SIZE;
    private static final int GOES_ON_SIZE = SUBSCRIBE_SIZE + 6;
    private static final int JOIN_SIZE = GOES_ON_SIZE + 10;
    private static final int ROUTE_SIZE = HANDLE_SIZE + 8;
    private static final int STATE_SIZE = 10;
    private static final int REPORT_SIZE = STATE_SIZE + 20;
    private static final int RATES_SIZE = HANDLE_SIZE + 3 * SourceKey.ENCODINGS;
    private static final int LIMIT_SIZE = HANDLE_SIZE + 3;
    private static final int MAX_RATE = (1 << 24) - 1;
    private static final long MAX_SEQUENCE = (1L << 48) - 1;

    private RelayBody() {}

    /** Whether the body is long enough for its kind, and the kind is known. */
    public static boolean isValid(int kind, int flags, int length) {
        return switch (kind) {
            case MEDIA -> (flags & SKIPPED) != 0 ? length == MEDIA_SIZE : length > MEDIA_SIZE;
            case SUBSCRIBE -> length == ((flags & GOES_ON) != 0 ? GOES_ON_SIZE : SUBSCRIBE_SIZE);
            case UNSUBSCRIBE, KEY_FRAME -> length == HANDLE_SIZE;
            case NACK -> length > HANDLE_SIZE;
            case STATE -> length == ((flags & REPORT) != 0 ? REPORT_SIZE : STATE_SIZE);
            case RATES -> length == RATES_SIZE;
            case LIMIT -> length == LIMIT_SIZE;
            case MESSAGES -> length > 0;
            case JOIN -> length == JOIN_SIZE;
            case ROUTE -> length == ROUTE_SIZE;
            case PROBE -> length == PROBE_SIZE;
            case DETOUR -> length >= DETOUR_SIZE + RelayHeader.SIZE + RelayHeader.TAG_SIZE;
            default -> false;
        };
    }

    public static int handle(byte[] b, int off) {
        return (int) BigEndian.u32(b, off);
    }

    public static int writeHandle(byte[] b, int off, int handle) {
        BigEndian.put32(b, off, handle);
        return HANDLE_SIZE;
    }

    /** Writes what stands before the packet. */
    public static int writeMedia(byte[] b, int off, int handle, long sequence) {
        BigEndian.put32(b, off, handle);
        putSequence(b, off + HANDLE_SIZE, sequence);
        return MEDIA_SIZE;
    }

    /** MEDIA: the packet's number at its source; STATE: the highest, -1 if there is none; ROUTE: the rank. */
    public static long sequence(byte[] b, int off) {
        return sequenceAt(b, off + HANDLE_SIZE);
    }

    private static long sequenceAt(byte[] b, int at) {
        long value = (long) BigEndian.u16(b, at) << 32 | BigEndian.u32(b, at + 2);
        return value == MAX_SEQUENCE ? -1 : value;
    }

    public static int writeSubscribe(byte[] b, int off, int handle, SourceKey key) {
        BigEndian.put32(b, off, handle);
        BigEndian.put8(b, off + HANDLE_SIZE, key.encoding() << 4 | (key.kind() == MediaKind.AUDIO ? 0 : 1));
        byte[] id = key.connection().value().getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(id, 0, b, off + HANDLE_SIZE + 1, ID_SIZE);
        return SUBSCRIBE_SIZE;
    }

    /** With {@link #GOES_ON}. */
    public static int writeSubscribe(byte[] b, int off, int handle, SourceKey key, long highest) {
        putSequence(b, off + writeSubscribe(b, off, handle, key), highest);
        return GOES_ON_SIZE;
    }

    /** SUBSCRIBE: the highest number that the node has; -1: none. */
    public static long goesOnAfter(byte[] b, int off, int flags) {
        return (flags & GOES_ON) == 0 ? -1 : sequenceAt(b, off + SUBSCRIBE_SIZE);
    }

    /** The request's flags go into the header. */
    public static int writeJoin(byte[] b, int off, int handle, SourceKey key, long highest, TreeRequest request) {
        int at = off + writeSubscribe(b, off, handle, key, highest);
        BigEndian.put16(b, at, request.origin());
        putSequence(b, at + 2, request.rank());
        BigEndian.put16(b, at + 8, request.parent());
        return JOIN_SIZE;
    }

    /** Of a JOIN. */
    public static TreeRequest request(byte[] b, int off, int flags) {
        int at = off + GOES_ON_SIZE;
        return new TreeRequest(BigEndian.u16(b, at), sequenceAt(b, at + 2), BigEndian.u16(b, at + 8), flags);
    }

    public static int writeRoute(byte[] b, int off, int handle, long rank, int parent) {
        BigEndian.put32(b, off, handle);
        putSequence(b, off + HANDLE_SIZE, rank);
        BigEndian.put16(b, off + ROUTE_SIZE - 2, parent);
        return ROUTE_SIZE;
    }

    /** Of a ROUTE. */
    public static int parent(byte[] b, int off) {
        return BigEndian.u16(b, off + ROUTE_SIZE - 2);
    }

    public static int writeProbe(byte[] b, int off, int via) {
        BigEndian.put16(b, off, via);
        return PROBE_SIZE;
    }

    /** Writes what stands before the datagram. */
    public static int writeDetour(byte[] b, int off, int node, int loop) {
        BigEndian.put16(b, off, node);
        BigEndian.put8(b, off + 2, loop);
        return DETOUR_SIZE;
    }

    /** Of a PROBE or DETOUR. */
    public static int node(byte[] b, int off) {
        return BigEndian.u16(b, off);
    }

    /** Of a DETOUR. */
    public static int loop(byte[] b, int off) {
        return BigEndian.u8(b, off + 2);
    }

    /** SUBSCRIBE: what is wanted, or null if that is no source. */
    public static SourceKey source(byte[] b, int off) {
        int kind = BigEndian.u8(b, off + HANDLE_SIZE) & 0xF;
        int encoding = BigEndian.u8(b, off + HANDLE_SIZE) >> 4;
        String id = new String(b, off + HANDLE_SIZE + 1, ID_SIZE, StandardCharsets.US_ASCII);
        if (kind > 1 || encoding >= SourceKey.ENCODINGS || !ConnectionId.isValid(id)) {
            return null;
        }
        return new SourceKey(new TrackKey(new ConnectionId(id), kind == 0 ? MediaKind.AUDIO : MediaKind.VIDEO),
                encoding);
    }

    /** What the flags of a STATE say of the track's encodings. */
    public static int flags(SentEncodings encodings) {
        return encodings.count() << COUNT_SHIFT | encodings.sent() << SENT_SHIFT;
    }

    /** The inverse; {@link SentEncodings#UNKNOWN} if they say nothing, or nonsense. */
    public static SentEncodings encodings(int flags) {
        int count = flags >> COUNT_SHIFT & 3;
        int sent = flags >> SENT_SHIFT & 7;
        return sent >> count == 0 ? new SentEncodings(count, sent) : SentEncodings.UNKNOWN;
    }

    /** @param highest -1 if nothing was sent yet */
    public static int writeState(byte[] b, int off, int handle, long highest) {
        BigEndian.put32(b, off, handle);
        putSequence(b, off + HANDLE_SIZE, highest);
        return STATE_SIZE;
    }

    /** @param ageNanos since the report arrived at the source's node */
    public static int writeState(byte[] b, int off, int handle, long highest, long ntp, long rtp, long ageNanos) {
        writeState(b, off, handle, highest);
        BigEndian.put64(b, off + STATE_SIZE, ntp);
        BigEndian.put32(b, off + STATE_SIZE + 8, rtp);
        BigEndian.put64(b, off + STATE_SIZE + 12, ageNanos);
        return REPORT_SIZE;
    }

    /** @param kbps by encoding */
    public static int writeRates(byte[] b, int off, int handle, int[] kbps) {
        BigEndian.put32(b, off, handle);
        for (int i = 0; i < kbps.length; i++) {
            BigEndian.put24(b, off + HANDLE_SIZE + 3 * i, Math.min(MAX_RATE, kbps[i]));
        }
        return RATES_SIZE;
    }

    public static int writeLimit(byte[] b, int off, int handle, int kbps) {
        BigEndian.put32(b, off, handle);
        BigEndian.put24(b, off + HANDLE_SIZE, Math.min(MAX_RATE, kbps));
        return LIMIT_SIZE;
    }

    /** Of one encoding; with 0 that of a LIMIT. */
    public static int rate(byte[] b, int off, int encoding) {
        return BigEndian.u24(b, off + HANDLE_SIZE + 3 * encoding);
    }

    public static long ntp(byte[] b, int off) {
        return BigEndian.u64(b, off + STATE_SIZE);
    }

    public static long rtp(byte[] b, int off) {
        return BigEndian.u32(b, off + STATE_SIZE + 8);
    }

    public static long ageNanos(byte[] b, int off) {
        return BigEndian.u64(b, off + STATE_SIZE + 12);
    }

    private static void putSequence(byte[] b, int off, long sequence) {
        BigEndian.put16(b, off, (int) (sequence >> 32));
        BigEndian.put32(b, off + 2, sequence);
    }
}
