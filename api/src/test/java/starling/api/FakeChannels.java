package starling.api;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.cluster.ChannelOperations;
import starling.cluster.members.AllMembers;
import starling.cluster.members.TakeoverPendingException;
import starling.cluster.move.MoveTally;
import starling.cluster.move.MovedChannel;
import starling.core.health.Finding;
import starling.core.health.LineState;
import starling.core.health.Stretch;
import starling.core.health.Trouble;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.RecordingChange;
import starling.core.member.RecordingTerms;
import starling.core.member.Role;
import starling.core.rights.Moderation;
import starling.core.rights.ModerationChange;
import starling.core.settings.RecordingSettings;
import starling.core.spotlight.SpotlightChange;
import starling.media.channel.Moderated;
import starling.media.engine.MediaStats;
import starling.media.feature.CoordinatorRequest;
import starling.media.features.filters.ChangeFilters;
import starling.media.features.moderation.ChangeModeration;
import starling.media.features.recording.ChangeRecording;
import starling.media.features.speech.StreamAudio;
import starling.media.features.spotlight.ChangeSpotlight;
import starling.media.features.state.ChangeState;
import starling.media.features.waiting.ChangeWaitingRoom;
import starling.media.members.ConnectionHistory;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.ConnectionStats;
import starling.media.members.ListedConnection;
import starling.media.members.LocalRequest;
import starling.media.members.MemberSelection;
import starling.media.members.PackedText;

/** A channel with one sender here, another on another node, and no more. */
public final class FakeChannels implements ChannelOperations {
    public static final ChannelId ROOM = new ChannelId("room");
    public static final ChannelId ELSEWHERE = new ChannelId("elsewhere");
    public static final ConnectionId FAR = new ConnectionId("0000000000000000000000000R");
    public static final ClientId CLIENT = new ClientId("alice");
    public static final SessionId SESSION = new SessionId("0000000000000000000000002G");
    public static final String OTHER_API = "http://127.0.0.2:3000/";
    private static final Instant CREATED = Instant.parse("2026-11-23T15:00:00.123456Z");

    /** The sender. */
    public static final ListedConnection ONLY = new ListedConnection(ROOM, SESSION, CLIENT, new BundleId("bundle"),
            FakeControl.KNOWN, Role.SENDONLY,
            new ListedConnection.Media(false, true, Optional.empty(), Optional.of(Codec.VP9), true, true), CREATED,
            "Alice");

    /** What it has sent and received. */
    public static final ConnectionStats STATS = new ConnectionStats(ONLY,
            MediaStats.of(Map.of("rtp.total_received_packets", 1L, "rtp.total_received_bytes", 2L,
                    "turn.total_sent_channel_data", 3L)));

    /** What its client has told of itself. */
    public static final ConnectionRtcStats RTC_STATS = new ConnectionRtcStats(ONLY, CREATED,
            PackedText.of("[{\"id\":\"a\",\"timestamp\":1700000000000.10,\"type\":\"codec\"}]"));

    /** What is wrong with the only member. */
    public static final List<Finding> FINDINGS = List.of(new Finding(Trouble.UPLINK_LOSS, FakeControl.KNOWN,
            Optional.empty(), Optional.of(MediaKind.VIDEO), Instant.parse("2026-12-22T14:03:10Z"), Optional.empty(),
            Map.of("lost_percent", 48)));

    /** It has sent a picture for ten seconds, and was silent after that. */
    public static final ConnectionHistory HISTORY = new ConnectionHistory(
            List.of(new Stretch(30, 30, LineState.HEARD, 0, 0, 20)),
            List.of(new ConnectionHistory.Track(FakeControl.KNOWN, MediaKind.VIDEO,
                    List.of(new Stretch(20, 20, 0, 0, 0, 0), new Stretch(30, 10, 0, 48, 900, 29)))));

    /** What was done, in order. */
    public final List<String> calls = new ArrayList<>();
    public volatile boolean takeoverPending;
    /** Where recordings are. */
    public volatile Path archives = Path.of("/archive");
    /** What the sender is listed with. */
    public volatile Codec videoCodec = Codec.VP9;
    /** Whether the room has spotlight. */
    public volatile boolean spotlight = true;
    /** What becomes of a move. */
    public volatile MovedChannel moved = new MovedChannel(0, MoveTally.NONE.withMoved(), List.of());
    /** Of its members. */
    public final FakeCaptures captures = new FakeCaptures();
    private String recording = "";
    private Moderation moderation = Moderation.NONE;
    final FakeFilters filters = new FakeFilters();
    private final FakeMembers here = new FakeMembers(this);
    private final AllMembers members = new AllMembers("node-01@192.0.2.1", here, Optional::empty,
            TestInbox.<Object>create().getRef(), termination -> {});

    @Override
    public AllMembers members() {
        return members;
    }

    /** The room is not streamed, and not recorded until somebody begins. */
    @Override
    @SuppressWarnings("unchecked") // each case returns the answer type of its request
    public <R> CompletionStage<Optional<R>> ask(ChannelId channel, CoordinatorRequest<R> request) {
        if (request instanceof ChangeSpotlight change) {
            calls.add("spotlight " + change.change());
        }
        return done(channel.equals(ROOM) ? Optional.of((R) answer(request)) : Optional.empty());
    }

    private Object answer(CoordinatorRequest<?> request) {
        if (request instanceof ChangeFilters change) {
            return filters.change("channel", change.change());
        }
        if (request instanceof ChangeModeration change) {
            ModerationChange.Outcome outcome = change.change().applyTo(moderation, List.of(CLIENT));
            moderation = outcome.moderation();
            return new ChangeModeration.Decision(SESSION, outcome.problem(), new Moderated(1, moderation.text()),
                    List.of());
        }
        if (request instanceof ChangeRecording change) {
            RecordingChange.Outcome outcome = new RecordingChange.Outcome(change.change().problem(recording),
                    recording);
            recording = outcome.problem().isEmpty() ? change.change().order() : recording;
            return outcome;
        }
        if (request instanceof ChangeSpotlight change) {
            boolean sends = change.change().connection().filter(sender -> !sender.equals(FakeControl.KNOWN)).isEmpty();
            SpotlightChange.Outcome outcome = sends ? SpotlightChange.Outcome.DONE : SpotlightChange.Outcome.NO_SENDER;
            return spotlight ? outcome : SpotlightChange.Outcome.NO_SPOTLIGHT;
        }
        if (request instanceof ChangeState change) {
            return new ChangeState.Outcome(Optional.empty(), 1, change.state().orElse("{}"));
        }
        if (request instanceof ChangeWaitingRoom) {
            return new ChangeWaitingRoom.Result(
                    new ChangeModeration.Decision(SESSION, Optional.empty(), Moderated.NONE, List.of()),
                    "{\"enabled\":true,\"guests\":[]}", List.of());
        }
        assertInstanceOf(StreamAudio.class, request);
        return false;
    }

    @Override
    public <R> CompletionStage<R> askHere(ChannelId channel, LocalRequest<?, R> request) {
        return here.ask(channel, request);
    }

    @Override
    public RecordingSettings recording() {
        return new RecordingSettings(archives.toString(), new RecordingTerms.Limits(100, 10, true));
    }

    @Override
    public CompletionStage<Optional<String>> apiUrlOf(ChannelId channel) {
        return done(channel.equals(ELSEWHERE) ? Optional.of(OTHER_API) : Optional.empty());
    }

    @Override
    public CompletionStage<Optional<String>> apiUrlOf(ConnectionId connection) {
        if (takeoverPending) {
            return CompletableFuture.failedStage(new TakeoverPendingException(connection));
        }
        return done(connection.equals(FAR) ? Optional.of(OTHER_API) : Optional.empty());
    }

    @Override
    public CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node) {
        calls.add("move " + selection.connection().map(ConnectionId::value).orElse("all") + " to " + node);
        return done(Optional.of(moved).filter(some -> new FakeMembers(this).count(selection) > 0));
    }

    private static <T> CompletionStage<T> done(T value) {
        return CompletableFuture.completedStage(value);
    }
}
