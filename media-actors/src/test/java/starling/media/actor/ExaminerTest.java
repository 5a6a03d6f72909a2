package starling.media.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import starling.core.health.Finding;
import starling.core.health.FlowHistory;
import starling.core.health.LineState;
import starling.core.health.Stretch;
import starling.core.health.Trouble;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Choice;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ExpectedTracks;
import starling.media.actor.connection.ScriptedMediaNode;
import starling.media.members.Examined;
import starling.media.port.Branch;
import starling.media.port.Clocks;

/** A viewer that gets nothing of a sender, for one reason or the other. */
class ExaminerTest {
    private static final Instant NOW = Instant.parse("2026-12-22T14:03:40Z");
    private static final ChannelId ROOM = new ChannelId("room");

    private final Random random = new Random(1);
    private final Member sender = member(Role.SENDONLY);
    private final Member viewer = member(Role.RECVONLY);
    private final ScriptedMediaNode media = new ScriptedMediaNode();
    private Set<TrackKey> silenced = Set.of();
    private Choice choice = Choice.ALL;
    private BooleanSupplier present = () -> true;
    private Optional<Instant> created = Optional.of(NOW.minusSeconds(60));

    private Member member(Role role) {
        ConnectionId id = ConnectionId.random(random, 1);
        return new Member(new Member.Ids(id, new ClientId(id.value()), new BundleId(id.value()), ROOM), role, true,
                true, role.sends() ? Stream.of(Codec.OPUS, Codec.VP8).map(CodecFormat::standard).toList() : List.of(),
                Member.Metadata.NONE, "", Optional.empty());
    }

    private void heard(int state) {
        media.flowed.put(viewer.connectionId(),
                new FlowHistory<>(List.of(new Stretch(60, 60, LineState.HEARD | state, 0, 0, 20)), Map.of()));
    }

    /** Who is there, as the branch knows it when it is asked. */
    private boolean answer(ChannelId channel, BranchCommand command) {
        ExpectedTracks all = new ExpectedTracks(
                Map.of(viewer.connectionId(), new ExpectedTracks.Receiver(sender.tracks(), Set.of(), Set.of())),
                Map.of(viewer.connectionId(), 60, sender.connectionId(), 60), silenced,
                Map.of(viewer.connectionId(), choice));
        return ((BranchCommand.Explain) command).reply()
                .complete(present.getAsBoolean() ? all : ExpectedTracks.NONE);
    }

    private List<Trouble> found() {
        return findings().map(Finding::trouble).distinct().toList();
    }

    private Stream<Finding> findings() {
        Examiner examiner = new Examiner(media, new ClientSurvey((client, question) -> false, Clocks.SYSTEM.timers()),
                this::answer, NOW);
        List<Examined> all = examiner
                .examine(List.of(new ConnectionTable.Row(viewer, NOW.minusSeconds(61), created, 0)),
                        new Branch(ROOM, SessionId.random(random), 2), 0)
                .toCompletableFuture().join();
        return all.stream().flatMap(one -> one.findings().stream());
    }

    @Test
    void shouldTellAMuteFromAChoice() {
        heard(0);
        choice = new Choice(new Choice.Taken(false, false, Optional.empty(), 0), Map.of());
        silenced = Set.of(new TrackKey(sender.connectionId(), MediaKind.AUDIO));

        assertEquals(List.of("AUDIO [moderation]", "VIDEO [choice]"),
                findings().map(one -> one.media().orElseThrow() + " " + one.figures().keySet()).toList());
    }

    @Test
    void shouldFindACodecThatIsRefused() {
        heard(0);
        assertEquals(List.of(Trouble.CODEC_REFUSED), found());
    }

    @Test
    void shouldNotMissSendersOfWhomAPlayerShowsOneAtATime() {
        heard(LineState.OFFERED);
        assertEquals(List.of(), found());
    }

    /** Clients take seconds to answer, and people leave meanwhile. */
    @Test
    void shouldNotMissWhoLeavesWhileItAsks() {
        heard(0);
        present = () -> !media.looked;
        assertEquals(List.of(), found());
    }

    @Test
    void shouldNotSendWhoHasLeftBackToTheDoor() {
        assertEquals(List.of(), found());
        created = Optional.empty();
        assertEquals(List.of(Trouble.NOT_REACHED), found());
    }
}
