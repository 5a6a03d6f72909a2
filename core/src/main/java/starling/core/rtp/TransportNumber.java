package starling.core.rtp;

import starling.core.media.HeaderExtension;

/**
 * Puts the transport-wide sequence number (draft-holmer-rmcat-transport-wide-cc-extensions-01) into a finished packet, by moving its header
 * towards the front: the payload stays where it is.
 */
public final class TransportNumber {
    /** How much longer the packet gets, at its front. */
    public static final int SIZE = RtpExtensionWriter.PREPENDED;
    private static final int DATA_SIZE = 2;

    private TransportNumber() {}

    /**
     * Begins the packet at {@code off} anew at {@code off - SIZE}.
     *
     * @param number its low 16 bits count
     */
    public static void insert(byte[] b, int off, int number) {
        RtpExtensionWriter.prepend(b, off, HeaderExtension.TRANSPORT_CC.id(), number, DATA_SIZE);
    }
}
