package starling.core.terms;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.client.ClientQuirks;
import starling.core.sdp.CodecFormat;

/** The spatial (L) and temporal (T) layers that a sender is asked for, named as in the W3C's Scalable Video Coding extension for WebRTC. */
@NullMarked
public enum ScalabilityMode {
    L1T1, L1T2, L1T3, L2T3, L2T3_KEY, L3T3, L3T3_KEY;

    public static final List<String> NAMES = Arrays.stream(values()).map(Enum::name).toList();

    private static final Pattern CHROMIUM = Pattern.compile("Chrome/([0-9]{1,4})\\.");
    /** The first version that takes a mode for each simulcast encoding. */
    private static final int FIRST_CHROMIUM = 113;

    /**
     * The nearest mode that this sender is certain to have, because the JavaScript SDK ends the connection if the browser rejects the mode.
     * Only Chromium is asked for layers. Firefox ignores the mode, and native SDKs drop all of an offer's encodings if they lack it.
     */
    ScalabilityMode supportedBy(SoraClient client, CodecFormat format, boolean simulcast) {
        Matcher chromium = CHROMIUM.matcher(client.environment());
        if (!ClientQuirks.of(client.raw()).isWebPage() || !chromium.find()
                || Integer.parseInt(chromium.group(1)) < FIRST_CHROMIUM) {
            return L1T1;
        }
        return switch (format.codec()) {
            case VP9, AV1 -> simulcast ? temporalOnly() : this;
            case VP8 -> temporalOnly();
            case H264 -> hasSoftwareH264(client.environment(), format) ? temporalOnly() : L1T1;
            case H265, OPUS -> L1T1;
        };
    }

    private ScalabilityMode temporalOnly() {
        return this == L1T1 || this == L1T2 ? this : L1T3;
    }

    /** Hardware encoders may lack layers, and Android may have no other. Its tablets claim to be Linux desktops. */
    private static boolean hasSoftwareH264(String userAgent, CodecFormat format) {
        boolean maybeAndroid = userAgent.contains("Linux") && !userAgent.contains("HeadlessChrome");
        return !maybeAndroid && format.parameters().contains("profile-level-id=42");
    }
}
