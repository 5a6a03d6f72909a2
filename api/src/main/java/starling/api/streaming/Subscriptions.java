package starling.api.streaming;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;
import starling.media.streaming.AudioStreamingPort.Subscription;

/** Who of this node's established connections wants the results of audio streaming; that moves with a connection. Thread safe. */
final class Subscriptions implements NodeEvents {
    private static final String LUGGAGE = "audio-streaming.subscribed";

    private record Wish(ChannelId channel, boolean subscribed) {}

    private final boolean standard;
    private final Map<ConnectionId, Wish> wishes = new ConcurrentHashMap<>();

    Subscriptions(boolean standard) {
        this.standard = standard;
    }

    boolean isSubscribed(ConnectionId connection) {
        Wish wish = wishes.get(connection);
        return wish != null && wish.subscribed();
    }

    /** False: there is no such connection. */
    boolean put(ChannelId channel, ConnectionId connection, boolean subscribed) {
        Wish known = wishes.get(connection);
        return known != null && known.channel().equals(channel)
                && wishes.replace(connection, new Wish(channel, subscribed)) != null;
    }

    List<Subscription> list(ChannelId channel, Optional<ConnectionId> after, int limit) {
        String behind = after.map(ConnectionId::value).orElse("");
        return wishes.entrySet().stream()
                .filter(each -> each.getValue().channel().equals(channel)
                        && each.getKey().value().compareTo(behind) > 0)
                .map(each -> new Subscription(each.getKey(), each.getValue().subscribed()))
                .sorted(Comparator.comparing(each -> each.connection().value())).limit(limit).toList();
    }

    @Override
    public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
        wishes.put(member.connectionId(), new Wish(member.channelId(), standard));
    }

    @Override
    public void connectionDestroyed(Member member, SessionId session, long durationNanos) {
        wishes.remove(member.connectionId());
    }

    @Override
    public Map<String, String> luggage(ConnectionId connection) {
        return Map.of(LUGGAGE, String.valueOf(isSubscribed(connection)));
    }

    @Override
    public void connectionMovedAway(MovedConnection moved) {
        wishes.remove(moved.member().connectionId());
    }

    @Override
    public void connectionMovedHere(MovedConnection moved) {
        String brought = moved.belonging().luggage().get(LUGGAGE);
        wishes.put(moved.member().connectionId(),
                new Wish(moved.member().channelId(), brought == null ? standard : Boolean.parseBoolean(brought)));
    }
}
