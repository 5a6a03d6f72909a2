package starling.media.tls;

import java.io.IOException;

/** A proxy that is believed began with something else than the PROXY protocol. */
public final class InvalidProxyHeaderException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidProxyHeaderException() {
        super("no header of the PROXY protocol");
    }
}
