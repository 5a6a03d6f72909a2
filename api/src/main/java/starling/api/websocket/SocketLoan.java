package starling.api.websocket;

import akka.http.javadsl.model.AttributeKey;
import java.nio.channels.ByteChannel;
import org.jspecify.annotations.NullMarked;

/** Lets a media loop use a connection's socket directly, past Akka's stages (ADR 66). Called on the thread of those stages. */
@NullMarked
public interface SocketLoan {
    /** Of each HTTP request. */
    AttributeKey<SocketLoan> ATTRIBUTE = AttributeKey.create("loan", SocketLoan.class);

    /** Akka stops reading. Returns the connection's decrypted bytes, which do not block. Until {@link #end}, push only empty elements. */
    ByteChannel begin();

    /** Whether TLS holds a record that the next write, even an empty one, would send. Called by the borrower. */
    default boolean hasUnsent() {
        return false;
    }

    /** Akka reads again. */
    void end();
}
