package starling.media.forwarding;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.forwarding.ForwardingTarget;
import starling.core.forwarding.TrackPosition;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.member.Member;
import starling.core.sdp.CodecFormat;
import starling.core.settings.AddressRange;
import starling.core.settings.ForwardingSettings;
import starling.media.engine.MediaNode;
import starling.media.engine.Tapping;
import starling.media.members.ListedConnection;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;
import starling.media.port.RtpForwardingPort;

/** What is forwarded of this node's connections: each to one receiver at most, and from whichever node it moves to. */
public final class RtpForwardings implements RtpForwardingPort, NodeEvents, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RtpForwardings.class);
    private static final long CLOSE_MILLIS = 1_000;

    private final MediaNode media;
    private final Function<ConnectionId, Optional<ListedConnection>> connections;
    private final ForwardingSettings settings;
    private final Map<ConnectionId, RtpForwarder> running = new ConcurrentHashMap<>();

    /** @param connections the established ones of this node; asked by any thread */
    public RtpForwardings(MediaNode media, Function<ConnectionId, Optional<ListedConnection>> connections,
            ForwardingSettings settings) {
        this.media = requireNonNull(media, "media");
        this.connections = requireNonNull(connections, "connections");
        this.settings = requireNonNull(settings, "settings");
    }

    @Override
    public List<AddressRange> addresses() {
        return settings.addresses();
    }

    @Override
    public Outcome start(ChannelId channel, ConnectionId connection, ForwardingTarget target) {
        Optional<ListedConnection> found = find(channel, connection);
        if (found.isEmpty()) {
            return new Refused(Refusal.NO_CONNECTION, "");
        }
        ListedConnection.Media sent = found.get().media();
        if (sent.encrypted()) {
            return new Refused(Refusal.ENCRYPTED, "");
        }
        List<Codec> codecs = Stream.of(sent.audioCodec(), sent.videoCodec()).flatMap(Optional::stream).toList();
        return start(connection, codecs, target, List.of());
    }

    private Outcome start(ConnectionId connection, List<Codec> codecs, ForwardingTarget target,
            List<TrackPosition> before) {
        if (codecs.isEmpty()) {
            return new Refused(Refusal.NOTHING_SENT, "");
        }
        try {
            return start(connection, new RtpForwarder(connection, codecs, target, before,
                    settings.keyFrameInterval().toNanos(), () -> endWith(connection), System.nanoTime()));
        } catch (IOException e) {
            return new Refused(Refusal.NO_WAY, String.valueOf(e.getMessage()));
        }
    }

    private Outcome start(ConnectionId connection, RtpForwarder forwarder) {
        RtpForwarder other = running.putIfAbsent(connection, forwarder);
        if (other != null) {
            forwarder.closePorts();
            return new Refused(Refusal.FORWARDED, other.target().text());
        }
        Optional<Tapping> tapping = media.tap(connection, loop -> forwarder);
        if (tapping.isEmpty()) {
            running.remove(connection, forwarder);
            forwarder.closePorts();
            return new Refused(Refusal.NO_CONNECTION, "");
        }
        forwarder.begun(tapping.get());
        return new Begun(forwarder.sdp());
    }

    private Optional<ListedConnection> find(ChannelId channel, ConnectionId connection) {
        return connections.apply(connection).filter(found -> found.channel().equals(channel));
    }

    /**
     * Asked again and again, it misses no end, not even that of a connection that has just begun to be forwarded. One that moves is missing on
     * both nodes for a moment: its end is taken from events.
     */
    private void endWith(ConnectionId connection) {
        RtpForwarder forwarder = running.get(connection);
        if (forwarder != null && connections.apply(connection).isEmpty() && !forwarder.travels()) {
            end(connection);
        }
    }

    @Override
    public void connectionDestroyed(Member member, SessionId session, long durationNanos) {
        end(member.connectionId());
    }

    @Override
    public Map<String, String> luggage(ConnectionId connection) {
        RtpForwarder forwarder = running.get(connection);
        return forwarder == null ? Map.of() : Map.of(ForwardingLuggage.NAME, forwarder.pack().text(System.nanoTime()));
    }

    @Override
    public void connectionMovedAway(MovedConnection moved) {
        RtpForwarder forwarder = running.remove(moved.member().connectionId());
        if (forwarder != null) {
            forwarder.leave(moved.belonging().luggage().containsKey(ForwardingLuggage.NAME));
        }
    }

    /** This node's own settings say where it may send to. */
    @Override
    public void connectionMovedHere(MovedConnection moved) {
        String text = moved.belonging().luggage().get(ForwardingLuggage.NAME);
        if (text == null) {
            return;
        }
        ConnectionId connection = moved.member().connectionId();
        ForwardingLuggage luggage = ForwardingLuggage.read(text, System.nanoTime());
        ForwardingTarget.Reading reading = ForwardingTarget.read(luggage.address(), luggage.audioPort(),
                luggage.videoPort(), addresses());
        List<Codec> codecs = moved.member().formats().stream().map(CodecFormat::codec).toList();
        String problem = reading.target().map(target -> start(connection, codecs, target, luggage.tracks()))
                .map(outcome -> outcome instanceof Refused refused ? refused.refusal() + " " + refused.cause() : "")
                .orElse(reading.problem());
        if (!problem.isEmpty()) {
            LOG.warn("RTP-FORWARDING-ENDED | connection_id={} has moved here, and is not forwarded any more: {}",
                    connection, problem);
        }
    }

    @Override
    public boolean stop(ChannelId channel, ConnectionId connection) {
        return find(channel, connection).isPresent() && end(connection);
    }

    private boolean end(ConnectionId connection) {
        RtpForwarder forwarder = running.remove(connection);
        if (forwarder != null) {
            forwarder.end();
        }
        return forwarder != null;
    }

    /** Ends what there is, and waits for it, so that receivers are told. */
    @Override
    public void close() {
        CompletableFuture<?>[] ends = running.values().stream()
                .map(forwarder -> forwarder.end().toCompletableFuture()).toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(ends).completeOnTimeout(null, CLOSE_MILLIS, TimeUnit.MILLISECONDS).join();
    }
}
