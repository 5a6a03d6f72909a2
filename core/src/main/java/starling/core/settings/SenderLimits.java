package starling.core.settings;

/**
 * What one client may send: kbit/s and packets a second, far above legal use.
 *
 * @param watchedOnly whether it stops the simulcast encodings that nobody watches
 * @param receivableOnly whether of its video only that is forwarded, and asked of it, which receivers' lines carry
 * @param weakestKbps of several receivers the weakest counts for it down to so many kbit/s; 0: only one that is alone counts
 * @param pausable whether its picture, if it has one size only, is kept from a receiver whose line does not carry all pictures
 * @param fecMaxReceivers it is asked for in-band FEC only while it has at most so many receivers
 */
public record SenderLimits(int kilobitsPerSecond, int packetsPerSecond, boolean watchedOnly, boolean receivableOnly,
        int weakestKbps, boolean pausable, int fecMaxReceivers) {
    public static final SenderLimits STANDARD = new SenderLimits(60_000, 10_000, true, true, 0, false, 8);
}
