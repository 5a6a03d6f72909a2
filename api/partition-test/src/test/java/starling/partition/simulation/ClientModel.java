package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.zip.InflaterInputStream;
import starling.core.signaling.Label;
import starling.media.engine.MediaCloseReason;
import starling.partition.simulation.SessionModel.Phase;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** A model of a client's transport and audio. It follows migrations and standbys as Chromium does (ADR 52, ADR 63). */
final class ClientModel {
    /** The judges take a second without a packet for silence. */
    private static final long TICK = 400 * MILLI;
    /** After this long without a packet from its node, it also sends to the standby. */
    private static final long SILENT = 3_500 * MILLI;

    private record Outgoing(Label label, String text) {}

    final Client client;
    final SignalingModel signaling;
    /** Its open sessions on all nodes. */
    final List<SessionModel> sessions = new ArrayList<>();
    /** The SRTP indices that they have used under its one key, and those before them. */
    final List<IndexModel> indices = new ArrayList<>();
    final long delayNanos;
    private final SimulatedCluster cluster;
    private final EventQueue queue;
    private final History history;
    /** The data channels. They continue through a migration, and a takeover loses what is in them. */
    private final Queue<byte[]> incoming = new ArrayDeque<>();
    private final Queue<Outgoing> outgoing = new ArrayDeque<>();
    private final List<byte[]> afterTakeover = new ArrayList<>();
    /** It goes on answering the checks of former owners. */
    private final List<SessionModel> followed = new ArrayList<>();
    private SessionModel current;
    private long heardNanos;
    private int packets;
    private boolean awake;
    private boolean gone;

    ClientModel(SimulatedCluster cluster, Client client) {
        this.cluster = cluster;
        this.client = client;
        this.queue = cluster.queue;
        this.history = cluster.history();
        this.delayNanos = queue.between(MILLI, 40 * MILLI);
        this.signaling = new SignalingModel(cluster, this);
        queue.world.post(queue.between(0, TICK), this::tick);
    }

    boolean usesIce() {
        return client.kind != Client.Kind.AGENT;
    }

    private boolean hasPath(SessionModel session) {
        return !gone && (!usesIce() || cluster.network.hasUdp(Network.CLIENTS, session.number()));
    }

    /** Whether the session's ICE checks succeed. */
    boolean answers(SessionModel session) {
        return hasPath(session) && (followed.contains(session) || signaling.isOffered(session.number()));
    }

    boolean hears(SessionModel session) {
        return session == current && hasPath(session) && session.isRunning();
    }

    boolean isSilent() {
        return current != null && queue.now - heardNanos >= SILENT;
    }

    /** A session that has never served this client takes it, unless a later generation has fenced it. */
    void follow(SessionModel session) {
        if (followed.contains(session) || (current != null && session.generation() < current.generation())) {
            return;
        }
        boolean takeover = current != null && session.generation() > current.generation() && !session.promoted;
        if (takeover) {
            incoming.clear();
            outgoing.clear();
            incoming.addAll(afterTakeover);
            afterTakeover.clear();
        }
        current = session;
        followed.add(session);
        heardNanos = queue.now;
        client.places.add(new Client.Place(history.now(), session.number(), takeover));
        signaling.note((takeover ? "is taken over by node " : "is on node ") + session.number());
        signaling.onMedia();
    }

    void enqueue(SessionModel from, byte[] message) {
        int generation = from.generation();
        int own = current == null ? 0 : current.generation();
        if (generation >= own) {
            (generation > own && !from.promoted ? afterTakeover : incoming).add(message);
            wake();
        }
    }

    void send(Label label, String text) {
        outgoing.add(new Outgoing(label, text));
        wake();
    }

    /** Something crosses the client's network. */
    void wake() {
        if (!awake) {
            awake = true;
            queue.world.post(delayNanos, () -> {
                awake = false;
                exchange();
            });
        }
    }

    private void exchange() {
        for (SessionModel session : List.copyOf(sessions)) {
            if (session.isRunning()) {
                session.exchange();
            }
        }
        if (current == null || !hasPath(current)) {
            return;
        }
        SessionModel session = current;
        while (session.phase == Phase.LIVE && !outgoing.isEmpty()) {
            deliver(session, outgoing.remove());
        }
        if (session.isRunning()) {
            heardNanos = queue.now;
            while (session.phase != Phase.FROZEN && !incoming.isEmpty()) {
                signaling.receive(inflate(incoming.remove()), true);
            }
            if (session.phase == Phase.CLOSING) {
                session.finishClosing();
            }
        }
    }

    /** A paused process reads it from its socket later. */
    private static void deliver(SessionModel session, Outgoing message) {
        session.node.process.host.post(0, () -> {
            if (session.phase == Phase.LIVE) {
                session.events.dataChannelMessage(message.label.channel(),
                        message.text.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private static JsonNode inflate(byte[] message) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(message))) {
            return Testbed.JSON.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void tick() {
        sessions.removeIf(session -> session.phase == Phase.CLOSED || !session.node.process.host.isAlive());
        exchange();
        for (SessionModel session : List.copyOf(sessions)) {
            if (session.isRunning()) {
                session.tick(TICK);
            }
        }
        if (current != null && usesIce() && !gone && queue.now - heardNanos >= SessionModel.FAILED
                && sessions.stream().noneMatch(
                        session -> session.phase == Phase.STANDBY && session.isRunning() && answers(session))) {
            signaling.onEnd("ICE has failed");
            gone = true;
        }
        if (client.joined != History.NEVER && hasPath(current) && current.takesAudio()) {
            speak();
        }
        queue.world.post(TICK, this::tick);
    }

    /** A muted sender's reports still cross the relay. */
    private void speak() {
        long now = history.now();
        if (current.sending.audio() && current.record(packets++)) {
            history.packets.add(new History.Packet(client, client, now, now));
        }
        for (ClientModel receiver : cluster.clients(client.channel)) {
            for (SessionModel session : receiver.sessions) {
                if (session.subscribes(current.id) && session.node.fetch(current.id, current.node)
                        && current.sending.audio()
                        && session.phase == Phase.LIVE && receiver.hears(session)) {
                    history.packets.add(new History.Packet(client, receiver.client, now, now));
                }
            }
        }
    }

    void onDtlsClosed() {
        signaling.onEnd("the server has closed DTLS");
    }

    /** It says goodbye once, and does not wait for an answer. */
    void leave() {
        signaling.leave();
        SessionModel session = current;
        if (session != null && usesIce() && hasPath(session)) {
            outgoing.forEach(message -> deliver(session, message));
            session.node.process.host.post(2 * delayNanos, () -> {
                if (session.phase == Phase.LIVE) {
                    session.close(MediaCloseReason.DTLS_CLOSED);
                }
            });
        }
        gone = true;
    }
}
