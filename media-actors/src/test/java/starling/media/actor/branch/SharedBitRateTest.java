package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import akka.actor.testkit.typed.FishingOutcome;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.TransportKind;
import starling.core.member.Capabilities;
import starling.core.member.CloseReason;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.VideoParameters;
import starling.core.sdp.OpusParameters;
import starling.media.actor.ActorFixture;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.channel.NewsPage;
import starling.media.channel.NodeLife;
import starling.media.features.bitrate.SharedBitRate;
import starling.media.port.ConnectionEnd;
import starling.media.port.MediaMeter;

/** What the senders of a branch are told that they may send, while senders come and go here and elsewhere. */
class SharedBitRateTest {
    private static final String ROOM = "room";
    private static final Capabilities SIMULCAST = new Capabilities(true, false, false, false, false, false, false);

    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private ActorRef<BranchCommand> branch;

    /** A connection as the branch sees it: a member and a mailbox. */
    private record Client(Member member, TestProbe<ConnectionCommand> inbox) {

        /** All limits it has been told since it was asked last. */
        List<Integer> limits() {
            inbox.getRef().tell(new ConnectionCommand.ShutDown());
            List<Integer> limits = new ArrayList<>();
            inbox.fishForMessage(inbox.getRemainingOrDefault(), message -> {
                if (message instanceof StreamChange changed) {
                    limits.add(assertInstanceOf(StreamChange.Limited.class, changed).videoKbps());
                }
                return until(message instanceof ConnectionCommand.ShutDown);
            });
            return limits;
        }
    }

    private static FishingOutcome until(boolean there) {
        return there ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore();
    }

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void startBranch() {
        branch = kit.spawn(fixture.branch(kit.<NodeCommand>createTestProbe().getRef(),
                new ChannelId(ROOM), Optional.empty()));
    }

    @AfterEach
    void stopBranch() {
        kit.stop(branch);
    }

    private Client enter(Role role, int kbps, Capabilities capabilities) {
        Member plain = fixture.member(ROOM, role, true, true, "");
        MediaTerms media = new MediaTerms(true, OpusParameters.STANDARD, true, Codec.VP8, VideoParameters.NONE, kbps);
        Member member = new Member(plain.ids(), role, true, true, plain.formats(), Member.Metadata.NONE, "",
                Optional.of(new Member.Details(media, capabilities, SimulcastTerms.STANDARD, JsonText.NONE,
                        Optional.empty(), ForwardingFilters.NONE)));
        Client client = new Client(member, kit.createTestProbe());
        branch.tell(new BranchCommand.Join(member, client.inbox().getRef(), MediaMeter.NONE));
        branch.tell(new BranchCommand.Connected(member.connectionId(), TransportKind.TURN_UDP));
        return client;
    }

    private Client sender(int kbps) {
        return enter(Role.SENDRECV, kbps, Capabilities.NONE);
    }

    private void leave(Client client) {
        branch.tell(new BranchCommand.Leave(client.member().connectionId(),
                ConnectionEnd.of(CloseReason.TYPE_DISCONNECT)));
    }

    /** Everything that was said has been heard, and the delay is over. */
    private void settle() {
        hear();
        fixture.pass(SharedBitRate.DELAY);
        Client after = enter(Role.RECVONLY, 0, Capabilities.NONE);
        after.inbox().expectMessageClass(ConnectionCommand.Joined.class);
    }

    private void hear() {
        Client last = enter(Role.RECVONLY, 0, Capabilities.NONE);
        last.inbox().fishForMessage(last.inbox().getRemainingOrDefault(),
                message -> until(message instanceof ConnectionCommand.Notified));
    }

    @Test
    void shouldDivideTheBitRateByTheSenders() {
        Client first = sender(1200);
        settle();
        assertEquals(List.of(), first.limits());

        Client second = sender(600);
        Client viewer = enter(Role.RECVONLY, 1200, Capabilities.NONE);
        settle();
        assertEquals(List.of(600), first.limits());
        assertEquals(List.of(300), second.limits());

        leave(second);
        settle();
        assertEquals(List.of(0), first.limits());
        assertEquals(List.of(), viewer.limits());
    }

    @Test
    void shouldTellOnceOfABurstAndNeverLessThanAnEncoderNeeds() {
        Client first = sender(1200);
        for (int i = 0; i < 7; i++) {
            sender(1200);
        }
        hear();
        fixture.pass(SharedBitRate.DELAY.dividedBy(2));
        Client modest = sender(100);
        leave(modest);
        Client poor = sender(100);
        leave(sender(1200));
        settle();

        assertEquals(List.of(1200 / 9), first.limits());
        assertEquals(List.of(SharedBitRate.MIN_KBPS), poor.limits());
    }

    @Test
    void shouldCountSendersWithSimulcastAndLeaveThemTheirs() {
        Client simulcast = enter(Role.SENDONLY, 3000, SIMULCAST);
        Client plain = sender(1000);
        settle();

        assertEquals(List.of(), simulcast.limits());
        assertEquals(List.of(500), plain.limits());
    }

    @Test
    void shouldCountSendersOnOtherNodes() throws Exception {
        BranchNews.Summary summary = (BranchNews.Summary) fixture.cluster.news.take();
        NodeLife elsewhere = new NodeLife("other@127.0.0.2", 9);
        Client here = sender(1200);
        Member far = fixture.member(ROOM, Role.SENDONLY, false, true, "");
        Member silent = fixture.member(ROOM, Role.SENDONLY, true, false, "");

        branch.tell(new BranchCommand.HubSaid(new HubNews.Attached(1, summary.life(), summary.session(),
                List.of(elsewhere), Set.of(), true)));
        branch.tell(new BranchCommand.HubSaid(new HubNews.Listing(1, 1, elsewhere, NewsPage.ONLY,
                List.of(MemberFacts.of(far, TransportKind.TURN_UDP, 0),
                        MemberFacts.of(silent, TransportKind.TURN_UDP, 0)))));
        settle();
        assertEquals(List.of(600), here.limits());

        branch.tell(new BranchCommand.NodeGone(elsewhere));
        settle();
        assertEquals(List.of(0), here.limits());
    }
}
