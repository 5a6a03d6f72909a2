package starling.media.actor.connection;

import java.net.InetAddress;
import java.util.Optional;
import starling.core.media.TransportKind;
import starling.media.actor.command.ControlQueue;
import starling.media.port.FairPlaces;

/**
 * What a connection finds on the node that it comes to.
 *
 * @param move by which it comes
 * @param path by which its client has got through
 * @param takeover its job in the queue; empty for a migration
 */
public record ArrivalPlace(long move, InetAddress client, FairPlaces.Place inLimit, ConnectionInput input,
        ConnectionMedia media, TransportKind path, Optional<ControlQueue.Job> takeover) {}
