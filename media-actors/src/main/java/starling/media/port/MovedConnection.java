package starling.media.port;

import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.media.move.Belonging;

/**
 * A connection that goes on on another node than before.
 *
 * @param to name of that node
 * @param transport how the client reaches it
 */
public record MovedConnection(Member member, Belonging belonging, String to, TransportKind transport) {}
