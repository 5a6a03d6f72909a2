package starling.core.member;

/**
 * What of a client's {@code connect} counts; the rest is ignored.
 *
 * @param bundleId its {@code bundle_id}
 * @param maxMetadataBytes of each metadata, UTF-8; a client with more is refused
 * @param vp9Params and the three that follow: its parameters for this codec
 * @param whip whether it may come by WHIP
 * @param whep whether it may come by WHEP
 * @param agents whether it may come as an agent
 * @param e2ee whether it may declare end-to-end encryption, which keeps it out of recordings
 */
public record ConnectRules(boolean bundleId, int maxMetadataBytes, boolean vp9Params, boolean av1Params,
        boolean h264Params, boolean h265Params, boolean whip, boolean whep, boolean agents, boolean e2ee) {
    /** The defaults of {@code sora.conf}. */
    public static final ConnectRules STANDARD = new ConnectRules(false, 16_384, false, false, false, false);

    /** With WHIP and WHEP, without agents and encryption. */
    public ConnectRules(boolean bundleId, int maxMetadataBytes, boolean vp9Params, boolean av1Params,
            boolean h264Params, boolean h265Params) {
        this(bundleId, maxMetadataBytes, vp9Params, av1Params, h264Params, h265Params, true, true, false, false);
    }
}
