package starling.media.channel;

import starling.core.id.ConnectionId;

/**
 * A member has come over from another node, which waits to hear of that; crosses nodes.
 *
 * @param moves how often it has moved, this time included
 * @param from name of that node
 */
public record Arrived(ConnectionId connection, int moves, String from) {}
