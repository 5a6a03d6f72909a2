package starling.api;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Choice;
import starling.core.member.Role;
import starling.core.rights.Transfer;
import starling.media.features.filters.FilterRequest;
import starling.media.features.moderation.LocalModeration;
import starling.media.members.CapturePort;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionHistory;
import starling.media.members.ConnectionStats;
import starling.media.members.EncodingWish;
import starling.media.members.Examined;
import starling.media.members.ExaminedChannel;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.LocalRequest;
import starling.media.members.MemberMetadata;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.members.OrderPort;
import starling.media.members.PictureWish;
import starling.media.members.RtcStatsPage;
import starling.media.members.SpotlightWish;
import starling.media.move.MovePort;
import starling.media.move.StandbyPort;
import starling.media.port.RecorderPort;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.streaming.AudioStreamingPort;

/** The members of {@link FakeChannels#ROOM}, as the node tells of them. */
final class FakeMembers implements MemberPort {
    private final FakeChannels channels;
    private Choice choice = Choice.ALL;

    FakeMembers(FakeChannels channels) {
        this.channels = channels;
    }

    @Override
    public boolean hasBranch(ChannelId channel) {
        return channel.equals(FakeChannels.ROOM);
    }

    @Override
    public Optional<ChannelId> channelOf(ConnectionId connection) {
        return Optional.of(FakeChannels.ROOM).filter(room -> connection.equals(FakeControl.KNOWN));
    }

    @Override
    public int count(MemberSelection selection) {
        return hasBranch(selection.channel())
                && selection.client().filter(id -> !id.equals(FakeChannels.CLIENT)).isEmpty()
                && selection.connection().filter(id -> !id.equals(FakeControl.KNOWN)).isEmpty()
                && selection.role().filter(role -> role != Role.SENDONLY).isEmpty() ? 1 : 0;
    }

    @Override
    public CompletionStage<ExaminedChannel> examine(ChannelId channel, int secondsAgo) {
        channels.calls.add("examine " + secondsAgo);
        if (channel.value().equals("unknown to itself")) {
            return CompletableFuture.failedStage(new IllegalStateException("busy"));
        }
        return done(hasBranch(channel)
                ? ExaminedChannel.of(List.of(new Examined(FakeChannels.ONLY, FakeChannels.FINDINGS)), List.of())
                : ExaminedChannel.EMPTY);
    }

    @Override
    public CompletionStage<ConnectionHistory> history(ConnectionId connection) {
        return done(connection.equals(FakeControl.KNOWN) ? FakeChannels.HISTORY : ConnectionHistory.NONE);
    }

    @Override
    public int disconnect(MemberSelection selection, String reason) {
        channels.calls.add("disconnect " + reason);
        return count(selection);
    }

    @Override
    public CompletionStage<Integer> transfer(MemberSelection selection, Transfer transfer) {
        return CompletableFuture.completedStage(count(selection));
    }

    @Override
    public int push(MemberSelection selection, String json) {
        channels.calls.add("push " + json);
        return count(selection);
    }

    @Override
    public boolean endSession(ChannelId channel, SessionId session) {
        channels.calls.add("end");
        return hasBranch(channel) && session.equals(FakeChannels.SESSION);
    }

    @Override
    public List<ListedConnection> connections(Optional<ChannelId> channel, Optional<ConnectionId> after, int limit) {
        ListedConnection only = FakeChannels.ONLY;
        ListedConnection listed = new ListedConnection(only.channel(), only.session(), only.client(), only.bundle(),
                only.connection(), only.role(),
                new ListedConnection.Media(false, true, Optional.empty(), Optional.of(channels.videoCodec), true, true),
                only.created(), only.name());
        return channel.filter(id -> !hasBranch(id)).isPresent() ? List.of() : List.of(listed);
    }

    @Override
    public CompletionStage<List<ConnectionStats>> statistics(Optional<ChannelId> channel, Optional<ClientId> client,
            Optional<ConnectionId> after, int limit) {
        channels.calls.add("statistics");
        boolean other = channel.filter(id -> !hasBranch(id)).isPresent()
                || client.filter(id -> !id.equals(FakeChannels.CLIENT)).isPresent();
        return done(other ? List.of() : List.of(FakeChannels.STATS));
    }

    @Override
    public RtcStatsPage rtcStats(Optional<ChannelId> channel, Optional<ConnectionId> after, long maxBytes) {
        channels.calls.add("rtc stats");
        return new RtcStatsPage(
                channel.filter(id -> !hasBranch(id)).isPresent() ? List.of() : List.of(FakeChannels.RTC_STATS), true);
    }

    @Override
    public List<MemberMetadata> metadata(ChannelId channel, Optional<ConnectionId> after, int limit) {
        ListedConnection only = FakeChannels.ONLY;
        return hasBranch(channel)
                ? List.of(new MemberMetadata(only.connection(), only.client(), only.bundle(), "{\"n\":1.50}"))
                : List.of();
    }

    /** Only the room's sender is there to be sent away. */
    @Override
    @SuppressWarnings("unchecked") // each case returns the answer type of its request
    public <R> CompletionStage<R> ask(ChannelId channel, LocalRequest<?, R> request) {
        if (!hasBranch(channel)) {
            return done(request.absent());
        }
        Object answer = request instanceof LocalModeration.Enforce enforce
                ? Integer.valueOf(
                        enforce.order().removal().filter(gone -> gone.client().equals(FakeChannels.CLIENT)).isPresent()
                                ? 1
                                : 0)
                : channels.filters.answer((FilterRequest<?>) request);
        return done((R) answer);
    }

    @Override
    public OrderPort orders() {
        return (OrderPort) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{OrderPort.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "record" -> new OrderPort.Recorded(0, List.of());
                    case "otherNodes" -> Optional.empty();
                    case "standbyNodes" -> List.of();
                    default -> false;
                });
    }

    @Override
    public Optional<StandbyPort> standbys() {
        return Optional.empty();
    }

    @Override
    public CompletionStage<?> afterMove(ConnectionId connection) {
        return done(true);
    }

    @Override
    public MovePort moves() {
        throw new UnsupportedOperationException();
    }

    @Override
    public RecorderPort recorder() {
        throw new UnsupportedOperationException();
    }

    @Override
    public AudioStreamingPort streams() {
        return AudioStreamingPort.NONE;
    }

    /** Everybody gets something of who is on the other node, and of nobody else. */
    @Override
    public CompletionStage<EncodingWish.Outcome> wish(PictureWish wish) {
        String wanted;
        Optional<ConnectionId> sender;
        boolean possible = true;
        if (wish instanceof EncodingWish one) {
            sender = one.sender();
            wanted = "wish " + whom(sender) + " " + one.encoding().map(String::valueOf).orElse("standard");
        } else {
            SpotlightWish both = (SpotlightWish) wish;
            sender = both.sender();
            wanted = "spotlight wish " + whom(sender) + " " + both.pictures().map(String::valueOf).orElse("standard");
            possible = channels.spotlight;
        }
        channels.calls.add(wanted);
        if (!hasBranch(wish.channel()) || !wish.receiver().equals(FakeControl.KNOWN)) {
            return done(EncodingWish.Outcome.NO_RECEIVER);
        }
        boolean heard = sender.filter(id -> !id.equals(FakeFilters.SENDER)).isEmpty();
        EncodingWish.Outcome outcome = heard ? EncodingWish.Outcome.DONE : EncodingWish.Outcome.NO_SENDER;
        return done(possible ? outcome : EncodingWish.Outcome.NO_SPOTLIGHT);
    }

    @Override
    public CompletionStage<ChoiceCall.Outcome> choose(ChoiceCall call) {
        if (!hasBranch(call.channel()) || !call.receiver().equals(FakeControl.KNOWN)) {
            return done(ChoiceCall.Outcome.NO_RECEIVER);
        }
        List<ConnectionId> missing = call.choice().orElse(Choice.ALL).senders().keySet().stream()
                .filter(id -> !id.equals(FakeFilters.SENDER)).toList();
        choice = call.choice().filter(next -> missing.isEmpty()).orElse(choice);
        return done(new ChoiceCall.Outcome(Optional.of(choice), missing));
    }

    private static String whom(Optional<ConnectionId> sender) {
        return sender.map(ConnectionId::value).orElse("all");
    }

    @Override
    public CompletionStage<ResourceAnswer> ask(ResourceRequest request) {
        return done(ResourceAnswer.NOT_FOUND);
    }

    @Override
    public List<ListedSession> sessions(Optional<ChannelId> channel, Optional<ChannelId> after, int limit) {
        Instant created = FakeChannels.ONLY.created();
        ListedSession room = new ListedSession(FakeChannels.ROOM, FakeChannels.SESSION, created, 1, 5, 3,
                "{\"plan\":[1.50]}", true);
        ListedSession empty = new ListedSession(new ChannelId("left"), new SessionId("0000000000000000000000003G"),
                created, 0, 1, 1, "", false);
        return Stream.of(room, empty)
                .filter(session -> channel.isEmpty() || hasBranch(channel.get()) && session.equals(room))
                .toList();
    }

    @Override
    public CapturePort captures() {
        return channels.captures;
    }

    private static <T> CompletionStage<T> done(T value) {
        return CompletableFuture.completedStage(value);
    }
}
