package starling.load.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import starling.core.cert.DtlsCertificate;
import starling.core.ice.IceCredentials;
import starling.core.media.MediaKind;
import starling.load.media.ClientMedia;
import starling.load.media.Downlink;
import starling.load.media.RelayedTrack;
import starling.load.media.TrackPlan;

/** One participant: its signaling, its transport, and when it reached what. */
public final class LoadClient {
    /** Audio, and video in three encodings with their repetitions. */
    private static final long SSRCS = 8;

    /** What all clients of a run share. */
    record Surroundings(ClientOptions options, HttpClient http, Executor handshakes, SecureRandom random,
            DtlsCertificate certificate) {}

    private final Surroundings around;
    private final ClientLoop loop;
    private final ClientPlan plan;
    private final Map<MediaKind, Long> ssrcs = new EnumMap<>(MediaKind.class);
    private final AnswerSdp answers;
    private volatile IceCredentials ice;
    private final ObjectNode connect;
    private final Signaling signaling;
    private final ServerMessages messages = new ServerMessages();
    private final CompletableFuture<LoadClient> joined = new CompletableFuture<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    /** What it has to reach before it has joined. */
    private final AtomicInteger awaited;
    private volatile String failure;
    private volatile long openedNanos;
    private volatile long readyNanos;
    private volatile ClientTransport transport;
    private volatile String connectionId = "";
    /** Of the latest offer. */
    private volatile @Nullable IceCredentials serverIce;
    private volatile Optional<OfferSdp.Standby> standby = Optional.empty();
    /** The one that it may not go without; empty: it may go any way. */
    private volatile Optional<TurnAccess> onlyTurn = Optional.empty();
    private ClientListener listener = new ClientListener() {};
    /** Whether any media packet has come. */
    private boolean hearing;
    private volatile boolean relaying;
    private volatile boolean likeBrowser;

    @SuppressWarnings("NullAway.Init") // the first offer sets the transport, and only a failed client has a failure
    LoadClient(Surroundings around, ClientLoop loop, ClientPlan plan) {
        this.around = around;
        this.loop = loop;
        this.plan = plan;
        this.awaited = new AtomicInteger(around.options().transport().dataChannels() ? 2 : 1);
        ClientOptions.Sent sent = around.options().sent();
        long base = 0x1000_0000L + plan.number() * SSRCS;
        if (plan.role().sends() && sent.audio()) {
            ssrcs.put(MediaKind.AUDIO, base);
        }
        if (plan.role().sends() && sent.videoKbps() > 0) {
            ssrcs.put(MediaKind.VIDEO, base + 1);
        }
        ice = IceCredentials.random(around.random());
        answers = new AnswerSdp(ice, around.certificate().fingerprint(), ssrcs, downKbps() > 0);
        connect = ConnectMessage.of(around.options(), plan);
        signaling = new Signaling(around.http(), connect, new SignalingEvents());
    }

    public ClientPlan plan() {
        return plan;
    }

    public ClientLoop loop() {
        return loop;
    }

    /** Why it is gone, or null. */
    public String failure() {
        return failure;
    }

    public boolean wasRedirected() {
        return signaling.wasRedirected();
    }

    /** WebSocket open until joined. */
    public long setupNanos() {
        return readyNanos - openedNanos;
    }

    /** What it sends and receives, once it has joined; belongs to the loop. */
    public ClientMedia media() {
        return transport.media();
    }

    /** What the server has told it. */
    public ServerMessages messages() {
        return messages;
    }

    /** The server's name for it, once it has made an offer. */
    public String connectionId() {
        return connectionId;
    }

    /** What it asks for when it comes. */
    public int firstWanted() {
        return around.options().wanted().first(plan.number());
    }

    /** What its line from the server carries; 0 = whatever comes. */
    public int downKbps() {
        List<Integer> lines = around.options().transport().downKbps();
        return lines.isEmpty() || !plan.role().receives() ? 0 : lines.get(plan.number() % lines.size());
    }

    /** Joins by the URL that answers first; completes exceptionally if that fails. */
    public CompletableFuture<LoadClient> join(List<URI> urls) {
        if (relaying) {
            signaling.open(urls, Signaling.OPEN_TIMEOUT); // a cold JVM beside an encoder may miss the SDKs' limit
        } else {
            signaling.open(urls);
        }
        return joined;
    }

    /**
     * Joins as an audio sender by WHIP.
     *
     * @param exchange posts the offer and returns the answer
     */
    public CompletableFuture<LoadClient> joinByWhip(Function<String, CompletableFuture<String>> exchange) {
        // The answer to a server that receives Opus is also an offer to send it.
        OfferSdp.Format format = new OfferSdp.Format(111, List.of("rtpmap:111 opus/48000/2"));
        OfferSdp.Section opus = new OfferSdp.Section("audio", 9, "UDP/TLS/RTP/SAVPF", "0", "recvonly", format,
                OfferSdp.Format.NONE, List.of(format), Map.of(), List.of());
        String offer = answers.answer(
                new OfferSdp(ice, around.certificate().fingerprint(), List.of(), Optional.empty(), 0, List.of(opus)));
        return exchange.apply(offer).thenCompose(answer -> {
            begin(connect.objectNode().put("sdp", answer));
            return joined;
        });
    }

    /** The candidate that it sends to, once it has joined; belongs to the loop. */
    public InetSocketAddress server() {
        return transport.server();
    }

    /** Completes, with the reason, when it fails or has ended, but not because it leaves. */
    public CompletableFuture<String> ended() {
        return ended;
    }

    /** To be said before it joins. */
    public void listen(ClientListener to) {
        listener = to;
    }

    /**
     * Makes it send an external encoder's packets in place of synthetic ones. Call it before joining.
     *
     * @param fields are added to the {@code connect} message
     */
    public void relay(ObjectNode fields) {
        relaying = true;
        connect.setAll(fields);
    }

    /** Makes it negotiate RED, RTX and all header extensions, and send TWCC feedback. Call it before joining. */
    public void negotiateLikeBrowser() {
        likeBrowser = true;
        answers.acceptAll();
    }

    /** Takes those packets once it has joined; belongs to the loop. */
    public Optional<RelayedTrack> relayed(MediaKind kind) {
        return Optional.ofNullable(answers.own().get(kind)).map(media()::relayed);
    }

    /** Leaves. */
    public void leave() {
        signaling.disconnect();
        ClientTransport leaving = transport;
        if (leaving != null) {
            loop.post(leaving::close);
        }
    }

    /** Is gone without a word, as when its process is killed. */
    public void vanish() {
        signaling.abort();
        ClientTransport leaving = transport;
        if (leaving != null) {
            loop.post(leaving::abort);
        }
    }

    public void fail(String why) {
        if (failure == null) {
            failure = why;
            joined.completeExceptionally(new IllegalStateException(why));
            ended.complete(why);
        }
    }

    private void begin(JsonNode message) {
        connectionId = message.path("connection_id").asText();
        OfferSdp offer = OfferSdp.parse(message.path("sdp").asText());
        String answer = answers.answer(offer);
        if (answers.own().size() < ssrcs.size()) {
            throw new IllegalArgumentException("offer with " + answers.own().size() + " sections to send on");
        }
        ClientOptions.Sent sent = around.options().sent();
        TrackPlan.Section video = answers.own().get(MediaKind.VIDEO);
        if (sent.simulcast() && video != null && video.rids().size() != sent.encodings()) {
            throw new IllegalArgumentException("offer without simulcast");
        }
        if (relaying && video != null
                && !(video.rids().isEmpty() && answer.contains(" " + sent.codec().encodingName() + "/"))) {
            throw new IllegalArgumentException(
                    "the auth webhook demands simulcast or a codec other than " + sent.codec());
        }
        ClientOptions.Transport transportOptions = around.options().transport();
        if (transportOptions.dataChannels() && offer.sctpPort() == 0) {
            throw new IllegalArgumentException("offer without data channels");
        }
        Optional<TurnAccess> turn = transportOptions.direct()
                ? Optional.empty()
                : Optional.of(TurnAccess.of(message.path("config").path("iceServers")));
        onlyTurn = turn.filter(access -> message.path("config").path("iceTransportPolicy").asText().equals("relay"));
        serverIce = offer.ice();
        TransportPlan transportPlan = new TransportPlan(plan,
                new ClientPath.Plan(offer.firstCandidate(), turn, ice, offer.ice()),
                new TransportPlan.Dtls(around.certificate(), offer.fingerprint(), transportOptions.srtp(),
                        offer.sctpPort()),
                relaying ? List.of() : TransportPlan.tracks(sent, answers.own()),
                downKbps() > 0 || likeBrowser ? TransportPlan.line(downKbps(), offer) : null);
        transport = new ClientTransport(transportPlan, loop, around.handshakes(), around.random(),
                new TransportEvents());
        signaling.sendSdp("answer", answer);
        loop.post(transport::start);
    }

    private void reAnswer(String sdp, Consumer<String> way) {
        try {
            OfferSdp offer = OfferSdp.parse(sdp);
            if (transport != null && !offer.ice().equals(serverIce)) {
                restart(offer);
            }
            if (transport != null && onlyTurn.isEmpty() && !offer.standby().equals(standby)) {
                standby = offer.standby();
                standby.map(next -> new ClientPath.Plan(next.candidate(), Optional.empty(), ice, offer.ice()))
                        .ifPresent(path -> loop.post(() -> transport.standBy(path)));
            }
            if (transport != null && likeBrowser) {
                Downlink.Line line = TransportPlan.line(downKbps(), offer);
                loop.post(() -> transport.renegotiate(line));
            }
            way.accept(answers.answer(offer));
        } catch (IllegalArgumentException e) {
            fail("re-offer: " + e.getMessage());
        }
    }

    /** Straight to the candidates if it may: a client's TURN server is that of its first node for ever, and leads to no other. */
    private void restart(OfferSdp offer) {
        ice = IceCredentials.random(around.random());
        List<ClientPath.Plan> paths = offer.candidatesLikeFirst().stream()
                .map(candidate -> new ClientPath.Plan(candidate, onlyTurn, ice, offer.ice())).toList();
        serverIce = offer.ice();
        answers.rename(ice);
        loop.post(() -> {
            listener.restarted(System.nanoTime());
            transport.restart(paths);
        });
    }

    private void onTold(JsonNode message, int bytes) {
        messages.add(message, bytes, loop.countWindow() != 0);
        loop.post(() -> {
            listener.received(message);
            if (message.path("type").asText().equals("notify")) {
                listener.notified(message.path("event_type").asText());
            }
        });
    }

    private void reached(long nowNanos) {
        if (awaited.decrementAndGet() == 0) {
            readyNanos = nowNanos;
            joined.complete(this);
        }
    }

    private final class SignalingEvents implements Signaling.Events {
        @Override
        public void opened(long nowNanos) {
            openedNanos = nowNanos;
        }

        @Override
        public void told(JsonNode message, int bytes) {
            onTold(message, bytes);
        }

        @Override
        public void offered(JsonNode offer) {
            try {
                begin(offer);
            } catch (IllegalArgumentException e) {
                fail("offer: " + e.getMessage());
            }
        }

        @Override
        public void reOffered(String sdp) {
            reAnswer(sdp, answer -> signaling.sendSdp("re-answer", answer));
        }

        @Override
        public void switched(long nowNanos) {
            reached(nowNanos);
        }

        @Override
        public void closed(String why) {
            fail(why);
        }
    }

    private final class TransportEvents implements ClientTransport.Events {
        @Override
        public void secured(long nowNanos) {
            listener.secured();
            transport.media().want(firstWanted(), nowNanos);
            if (!plan.waitsForMedia()) {
                reached(nowNanos);
            }
        }

        @Override
        public void media(long nowNanos) {
            if (!hearing && plan.waitsForMedia()) {
                reached(nowNanos);
            }
            hearing = true;
            listener.heard(nowNanos);
        }

        @Override
        public void takenOver() {
            listener.takenOver();
        }

        @Override
        public void followed(boolean elsewhere, long nowNanos) {
            listener.followed(elsewhere, nowNanos);
        }

        @Override
        public void told(JsonNode message, int bytes) {
            onTold(message, bytes);
            if (message.path("type").asText().equals("re-offer")) {
                reAnswer(message.path("sdp").asText(), transport::reAnswer);
            }
        }

        @Override
        public void failed(String why) {
            fail(why);
        }
    }
}
