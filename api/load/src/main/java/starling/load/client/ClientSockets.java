package starling.load.client;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Where a client gets its UDP sockets. All of this is called on its loop's thread. */
interface ClientSockets {
    /** Towards one address. */
    interface Socket {
        /** What the system does not take is counted, and lost. */
        void send(byte[] b, int off, int len);

        void close();
    }

    /** Takes datagrams; the array is only valid during the call. */
    interface Receiver {
        void received(byte[] b, int len, long nowNanos);
    }

    Socket open(InetSocketAddress to, Receiver receiver) throws IOException;
}
