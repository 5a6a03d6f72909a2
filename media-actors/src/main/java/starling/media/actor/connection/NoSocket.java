package starling.media.actor.connection;

import java.net.InetAddress;
import starling.media.port.SignalingSocket;

/** Stands for the WebSocket of a client that has come from another node without one. */
record NoSocket(InetAddress client) implements SignalingSocket {
    @Override
    public boolean send(String text) {
        return false;
    }

    @Override
    public void handled(String text) {}

    @Override
    public void authorize() {}

    @Override
    public void close(int code, String reason) {}
}
