package starling.media.actor;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import starling.core.allocation.PictureReason;
import starling.core.health.ClientWords;
import starling.core.health.ConnectionJudge;
import starling.core.health.Finding;
import starling.core.health.FlowHistory;
import starling.core.health.LineState;
import starling.core.health.ReceivedState;
import starling.core.health.Stretch;
import starling.core.health.Withheld;
import starling.core.health.Witness;
import starling.core.id.ChannelId;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ExpectedTracks;
import starling.media.engine.MediaNode;
import starling.media.members.Examined;
import starling.media.members.ListedConnection;
import starling.media.port.Branch;

/** Finds out once how members of a channel fare: asks their clients, their media, and who decides what they get. */
final class Examiner {
    private static final Duration BRANCH_TIMEOUT = Duration.ofSeconds(1);
    /** A track that is to be there is offered and answered by then; for each ten of them it takes a second longer. */
    private static final int OFFERED_SECONDS = 4;
    private static final int TRACKS_PER_SECOND = 10;

    private final MediaNode media;
    private final ClientSurvey clients;
    private final BiPredicate<ChannelId, BranchCommand> branches;
    private final Instant now;

    /** @param branches the way to their actors; false: there is none */
    Examiner(MediaNode media, ClientSurvey clients, BiPredicate<ChannelId, BranchCommand> branches, Instant now) {
        this.media = media;
        this.clients = clients;
        this.branches = branches;
        this.now = now;
    }

    CompletionStage<List<Examined>> examine(List<ConnectionTable.Row> rows, Branch branch, int secondsAgo) {
        List<Member> members = rows.stream().map(ConnectionTable.Row::member).toList();
        return (secondsAgo == 0 ? clients.ask(members) : CompletableFuture.completedStage(ClientSurvey.NOBODY))
                .thenCompose(answers -> media.flows(members.stream().map(Member::connectionId).toList())
                        .thenCompose(flows -> expected(branch.channel())
                                .thenApplyAsync(expected -> rows.stream().map(row -> new Examined(
                                        ListedConnection.of(row.member(), row.name(), branch.session(),
                                                row.created().orElse(row.joined())),
                                        judge(row, secondsAgo,
                                                Optional.ofNullable(flows.get(row.member().connectionId())),
                                                answers.of(row.member().connectionId()), expected)))
                                        .toList(), clients.timers().background())));
    }

    /** Is asked last: who has left meanwhile is missed by nobody. */
    private CompletionStage<ExpectedTracks> expected(ChannelId channel) {
        CompletableFuture<ExpectedTracks> expected = new CompletableFuture<>();
        if (!branches.test(channel, new BranchCommand.Explain(expected))) {
            expected.complete(ExpectedTracks.NONE);
        }
        return clients.timers().completeOnTimeout(expected, ExpectedTracks.NONE, BRANCH_TIMEOUT);
    }

    private List<Finding> judge(ConnectionTable.Row row, int secondsAgo,
            Optional<Supplier<FlowHistory<TrackKey>>> flows,
            Optional<ClientWords> words, ExpectedTracks expected) {
        if (flows.isEmpty() && row.created().isPresent()) {
            return List.of(); // its media was up, so it has left since
        }
        Instant then = now.minusSeconds(secondsAgo);
        int seconds = (int) Math.max(0, then.getEpochSecond() - row.joined().getEpochSecond());
        Optional<FlowHistory<TrackKey>> known = flows.map(made -> made.get().before(secondsAgo));
        Map<TrackKey, Witness.Kept> withheld = known.isEmpty() || secondsAgo > 0 // that nobody has written down
                ? Map.of()
                : withheld(row.member(), known.get(), expected);
        return ConnectionJudge.judge(new Witness(row.member().connectionId(), known, words,
                withheld, seconds), then);
    }

    private static Map<TrackKey, Witness.Kept> withheld(Member member, FlowHistory<TrackKey> flows,
            ExpectedTracks expected) {
        ExpectedTracks.Receiver receiver = expected.receiver(member.connectionId());
        boolean plays = flows.line().stream().findFirst().filter(line -> line.has(LineState.OFFERED)).isPresent();
        Map<TrackKey, Witness.Kept> withheld = new HashMap<>();
        int offered = OFFERED_SECONDS + receiver.tracks().size() / TRACKS_PER_SECOND;
        for (RemoteTrack track : receiver.tracks()) {
            TrackKey source = track.source();
            Optional<Stretch> flow = flows.latest(source);
            int together = expected.together(member.connectionId(), source.connection());
            boolean refused = flow.isEmpty() && !plays && together >= offered;
            expected.withheld(member.connectionId(), source)
                    .or(() -> refused ? Optional.of(Withheld.CODEC) : Optional.empty())
                    .or(() -> flow.filter(sent -> isUnasked(source, sent)).map(
                            sent -> member.capabilities().spotlight() ? Withheld.SPOTLIGHT : Withheld.UNASKED))
                    .ifPresent(why -> withheld.put(source, new Witness.Kept(why, together)));
        }
        return withheld;
    }

    private static boolean isUnasked(TrackKey track, Stretch flow) {
        return track.kind() == MediaKind.VIDEO && ReceivedState.reason(flow) == PictureReason.NOTHING_ASKED;
    }
}
