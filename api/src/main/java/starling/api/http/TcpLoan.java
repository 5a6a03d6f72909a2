package starling.api.http;

import akka.actor.ActorRef;
import akka.io.TcpMessage;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.NullMarked;
import starling.api.websocket.SocketLoan;

/** Lends a socket of Akka IO, which still owns and closes it. */
@NullMarked
record TcpLoan(SocketChannel socket, ActorRef connection) implements SocketLoan {
    @Override
    public ByteChannel begin() {
        connection.tell(TcpMessage.suspendReading(), ActorRef.noSender());
        return socket;
    }

    @Override
    public void end() {
        connection.tell(TcpMessage.resumeReading(), ActorRef.noSender());
    }
}
