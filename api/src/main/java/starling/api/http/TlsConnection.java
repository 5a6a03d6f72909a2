package starling.api.http;

import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import starling.media.tls.TlsBytes;

/** The TLS state of one client. It passes from thread to thread, and only one uses it at a time. */
@NullMarked
record TlsConnection(EncryptedBytes encrypted, TlsBytes plain) {
    static TlsConnection open(SSLContext context) {
        EncryptedBytes encrypted = new EncryptedBytes();
        return new TlsConnection(encrypted, new TlsBytes(encrypted, context));
    }
}
