package starling.media.actor.connection;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import starling.core.media.LocalTransport;
import starling.core.signaling.ClientProtocol;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.command.NodeCommand;
import starling.media.move.Handover;
import starling.media.port.NodeContext;

/**
 * What all connections of a node share.
 *
 * @param protocols restores the signaling of a connection from another node
 * @param parts creates a connection's parts, in the order in which they filter effects
 */
@NullMarked
public record ConnectionHost(NodeContext node, Turnstile turnstile, ControlQueue queue, ActorRef<NodeCommand> nodeActor,
        BiFunction<Handover, LocalTransport, ClientProtocol> protocols,
        Function<Connection, List<ConnectionPart>> parts) {}
