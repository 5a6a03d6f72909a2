package starling.core.settings;

import java.util.Optional;

/**
 * TLS of clients that ends in the node itself.
 *
 * @param certificate shown to them; given if any port with TLS is
 * @param signalingPort of signaling with TLS; empty: that ends in front of the node, if anywhere
 * @param proxyProtocol whether trusted proxies begin each connection to that port with a PROXY protocol header
 */
public record TlsSettings(Optional<CertificateFiles> certificate, Optional<Integer> signalingPort,
        boolean proxyProtocol) {
    /** It ends in front of the node. */
    public static final TlsSettings NONE = new TlsSettings(Optional.empty(), Optional.empty());

    public TlsSettings(Optional<CertificateFiles> certificate, Optional<Integer> signalingPort) {
        this(certificate, signalingPort, false);
    }
}
