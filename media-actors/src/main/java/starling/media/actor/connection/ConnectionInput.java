package starling.media.actor.connection;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Label;
import starling.media.actor.command.ConnectionCommand;
import starling.media.port.SignalingInput;

/**
 * Passes what a client sends to its actor, which is started a moment later than the WebSocket; keeps the order of each way, and bounds
 * what may wait.
 */
public final class ConnectionInput implements SignalingInput {
    /** No client has more than a few messages under way; statistics come once a minute. */
    static final int MAX_WAITING = 64;
    /** Of data channels, beside the last one. The memory for WebSockets' frames has a bound of its own. */
    static final int MAX_WAITING_BYTES = 1 << 18;

    record TextReceived(String frame) implements ConnectionCommand.Always {}

    /** By a data channel; perhaps compressed. */
    record MessageReceived(Label label, byte[] message) implements ConnectionCommand.Always {}

    record ProtocolViolated() implements ConnectionCommand.UntilClosing {}

    private final List<ConnectionCommand> early = new ArrayList<>();
    private final Runnable needsActor;
    private @Nullable ActorRef<ConnectionCommand> actor;
    private int waiting;
    private int waitingBytes;
    private boolean socketEnded;
    private boolean violated;

    public ConnectionInput() {
        this(() -> {});
    }

    /** @param needsActor runs on the loop's thread at the first data channel message that has to wait for the actor */
    public ConnectionInput(Runnable needsActor) {
        this.needsActor = needsActor;
    }

    @Override
    public synchronized boolean text(String frame) {
        if (socketEnded || violated) {
            return true;
        }
        if (waiting == MAX_WAITING) {
            violate();
            return false;
        }
        waiting++;
        pass(new TextReceived(frame));
        return true;
    }

    /** By a data channel; called on the media loop's thread. */
    synchronized void message(Label label, byte[] message) {
        if (actor == null && waiting == 0) {
            needsActor.run();
        }
        if (waiting == MAX_WAITING || waitingBytes > MAX_WAITING_BYTES) {
            violate();
        }
        if (!violated) {
            waiting++;
            waitingBytes += message.length;
            pass(new MessageReceived(label, message));
        }
    }

    @Override
    public synchronized void protocolError() {
        if (!socketEnded) {
            violate();
        }
    }

    private void violate() {
        if (!violated) {
            violated = true;
            pass(new ProtocolViolated());
        }
    }

    @Override
    public synchronized void closed() {
        socketEnded = true;
        pass((ConnectionEvent) ClientProtocol::onSignalingClosed);
    }

    /** Keeps an event for the actor, in order with the client's messages. The caller sets a limit. */
    public synchronized void defer(ConnectionCommand event) {
        pass(event);
    }

    /** The actor exists: from now on everything goes straight to it. */
    synchronized void bind(ActorRef<ConnectionCommand> started) {
        actor = started;
        early.forEach(actor::tell);
        early.clear();
    }

    /** The actor has handled a frame. */
    synchronized void handled() {
        waiting--;
    }

    /** The actor has handled a message of a data channel. */
    synchronized void handled(byte[] message) {
        waiting--;
        waitingBytes -= message.length;
    }

    private void pass(ConnectionCommand command) {
        if (actor == null) {
            early.add(command);
        } else {
            actor.tell(command);
        }
    }
}
