package starling.cluster.move;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.members.ListedConnection;

/**
 * The connections of one channel on this node, which move together.
 *
 * @param connections those that send first: where not all go at once, nobody is to depend on the node that is left
 */
public record Party(ChannelId channel, List<ConnectionId> connections) {
    public Party {
        connections = List.copyOf(connections);
    }

    /** One for each of their channels, the smallest first: a crowd keeps no call waiting. */
    public static List<Party> of(List<ListedConnection> listed) {
        Map<ChannelId, List<ConnectionId>> channels = new LinkedHashMap<>();
        listed.stream().sorted(Comparator.comparing(one -> !one.role().sends())).forEach(
                one -> channels.computeIfAbsent(one.channel(), channel -> new ArrayList<>()).add(one.connection()));
        return channels.entrySet().stream().map(each -> new Party(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingInt(party -> party.connections().size())).toList();
    }
}
