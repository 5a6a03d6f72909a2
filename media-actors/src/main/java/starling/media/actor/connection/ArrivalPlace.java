package starling.media.actor.connection;

import java.net.InetAddress;
import starling.core.media.TransportKind;
import starling.media.actor.command.ControlQueue;
import starling.media.port.FairPlaces;

/**
 * What a connection finds on the node that it comes to.
 *
 * @param move by which it comes
 * @param path by which its client has got through
 * @param job that has brought it
 */
public record ArrivalPlace(long move, InetAddress client, FairPlaces.Place inLimit, ConnectionInput input,
        ConnectionMedia media, TransportKind path, ControlQueue.Job job) {}
