package starling.media.engine.way;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.ice.IceAgent;
import starling.core.ice.IceCredentials;
import starling.core.ice.IcePath;
import starling.core.turn.TurnCounters;

/**
 * What one session has in its loop's {@link FlowTable}: the names that its client calls it, its user of the TURN server, and the addresses that
 * its ICE agent keeps. The agent's checks leave here. Used by the loop's thread alone.
 */
public final class ClientPaths implements IceAgent.Output {
    private final FlowTable flows;
    private final MediaPath.Owner owner;
    private final SessionTools session;
    private final String turnUsername;
    private List<String> ufrags = List.of();
    /** Those that the ICE agent keeps, so no more than it can have. */
    private final List<MediaPath.Direct> direct = new ArrayList<>(2);
    /** The same over TCP, and those that were closed since the latest has come. */
    private final List<MediaPath.Streamed> streamed = new ArrayList<>(0);

    public ClientPaths(FlowTable flows, MediaPath.Owner owner, SessionTools session, String turnUsername) {
        this.flows = flows;
        this.owner = owner;
        this.session = session;
        this.turnUsername = turnUsername;
    }

    /** The client may come from now on. */
    public void open(List<String> names, String turnPassword) {
        name(names);
        flows.turn().addUser(turnUsername, turnPassword, owner);
    }

    /** By these names alone the client finds the session from now on. */
    public void name(List<String> names) {
        ufrags.forEach(this::unname);
        ufrags = names;
        ufrags.forEach(ufrag -> flows.byUfrag().put(ufrag, owner));
    }

    private void unname(String ufrag) {
        flows.byUfrag().remove(ufrag, owner);
    }

    /** What the client has done with the TURN server; null once it is closed. */
    public @Nullable TurnCounters turnCounters() {
        return flows.turn().counters(turnUsername);
    }

    /**
     * Closes the paths, except for the TCP connections of a client that has migrated. When one of them closes, Firefox fails all pending checks of
     * its candidate, including the one that the new node is about to answer.
     */
    public void close(boolean migrated) {
        ufrags.forEach(this::unname);
        flows.turn().removeUser(turnUsername);
        direct.forEach(flows::forget);
        streamed.forEach(migrated ? flows::abandon : flows::forget);
    }

    @Override
    public void send(IcePath to, byte[] bytes, int offset, int length) {
        byte[] packet = session.loop().scratch();
        System.arraycopy(bytes, offset, packet, PacketBuffer.HEADROOM, length);
        if (((MediaPath) to).isTurn()) {
            session.counters().sentCheck(bytes, offset);
        }
        session.out().send((MediaPath) to, packet, PacketBuffer.HEADROOM, length);
    }

    @Override
    public void learned(IcePath kept) {
        if (kept instanceof MediaPath.Direct path) {
            direct.add(path);
            flows.keep(path);
        } else if (kept instanceof MediaPath.Streamed path && !path.isTurn()) {
            streamed.removeIf(former -> former.lane.direct == null);
            streamed.add(path);
            flows.keep(path);
        } else if (kept instanceof MediaPath.Relayed relayed && relayed.isElsewhere()) {
            flows.moved().keep(relayed);
        }
    }

    @Override
    public void dropped(IcePath gone) {
        if (gone instanceof MediaPath.Direct path) {
            direct.remove(path);
            flows.forget(path);
        } else if (gone instanceof MediaPath.Streamed path && !path.isTurn()) {
            streamed.remove(path);
            flows.forget(path);
        } else if (gone instanceof MediaPath.Relayed relayed) {
            flows.moved().forget(relayed);
        }
    }

    @Override
    public void renamed(IceCredentials former) {
        unname(former.ufrag());
    }
}
