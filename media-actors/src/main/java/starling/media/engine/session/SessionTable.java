package starling.media.engine.session;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.ice.IceState;
import starling.core.id.ConnectionId;
import starling.core.load.VideoShedding;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.messaging.UnreadMessages;
import starling.media.engine.route.SourceTable;
import starling.media.engine.speech.SpeechTable;
import starling.media.engine.way.FlowTable;
import starling.media.engine.wire.TcpPort;

/** The clients of one loop, and what their sessions have in common. Used by its loop's thread alone. */
public final class SessionTable {
    private final SessionHost host;
    private final LoopTools tools;
    private final SourceTable sources;
    private final FlowTable flows;
    private final SpeechTable speech;
    private final LoopMessages messages;
    private final Map<ConnectionId, MediaSession> sessions = new LinkedHashMap<>();
    private final SilentClients silent = new SilentClients();
    private final Set<MediaSession> leaving = new HashSet<>();

    /**
     * @param port the number of all UDP sockets to the clients
     * @param streams to those who came over TCP
     */
    public SessionTable(SessionHost host, LoopTools tools, SourceTable sources, int port,
            TcpPort streams) {
        this.host = host;
        this.tools = tools;
        this.sources = sources;
        this.speech = new SpeechTable(tools);
        this.messages = new LoopMessages(tools, host.messageRoutes(),
                new UnreadMessages(tools, host.unreadMessages(), this::endFurthestBehind));
        this.flows = new FlowTable(tools, port, streams, host.nonceKey(), host.settings());
    }

    SessionHost host() {
        return host;
    }

    LoopTools tools() {
        return tools;
    }

    SourceTable sources() {
        return sources;
    }

    SilentClients silent() {
        return silent;
    }

    void onIceStateChanged(IceState before, IceState now) {
        silent.onStateChanged(before, now, sessions.size(), tools.nowNanos());
    }

    /** Who is heard. */
    public SpeechTable speech() {
        return speech;
    }

    /** What clients say to each other. */
    public LoopMessages messages() {
        return messages;
    }

    private boolean endFurthestBehind() {
        Optional<SessionDataChannels> furthest = sessions.values().stream().map(MediaSession::dataChannels)
                .filter(channels -> channels != null && channels.waitingBytes() > 0)
                .max(Comparator.comparingInt(SessionDataChannels::waitingBytes));
        furthest.ifPresent(SessionDataChannels::evict);
        return furthest.isPresent();
    }

    /** Adds the video that the clients receive, in the order in which they came. */
    public void addVideoTo(VideoShedding shedding) {
        sessions.values().forEach(session -> session.addVideoTo(shedding));
    }

    /** Which client addresses belong to which session. */
    public FlowTable flows() {
        return flows;
    }

    public void open(MediaSession session, String turnPassword) {
        sessions.put(session.id(), session);
        session.open(turnPassword);
    }

    /** Null if the connection has none here. */
    public MediaSession session(ConnectionId id) {
        return sessions.get(id);
    }

    /** As {@link #close}, but the client's data channels come first, so that it hears of the end. */
    public void leave(MediaSession session, long delayNanos) {
        if (session.leave(delayNanos, tools.nowNanos())) {
            leaving.add(session);
        } else if (!leaving.contains(session)) {
            close(session, MediaCloseReason.CLOSED);
        }
    }

    /** Whether there are clients whose data channels are being closed. */
    public boolean isAnyLeaving() {
        return !leaving.isEmpty();
    }

    public void close(MediaSession session, MediaCloseReason reason) {
        if (sessions.remove(session.id()) != null) {
            // Whoever has waited for the client to leave is not told how it did.
            MediaCloseReason told = leaving.remove(session) ? MediaCloseReason.CLOSED : reason;
            try {
                session.close(told);
            } finally {
                session.paths().close(session.isFrozen());
                host.closed(session.id());
            }
        }
    }

    /** The loop ends. */
    public void closeAll(MediaCloseReason reason) {
        for (MediaSession session : List.copyOf(sessions.values())) {
            try {
                close(session, reason);
            } catch (RuntimeException | Error e) {
                tools.onDefect(e);
            }
        }
    }
}
