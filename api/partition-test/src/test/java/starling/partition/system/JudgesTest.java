package starling.partition.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import starling.partition.system.Command.Step;
import starling.partition.system.Scenario.Fault;

/** Each test changes a history that keeps an invariant into one that breaks it, or the reverse. */
@NullMarked
class JudgesTest {
    private static final String ROOM = "room";
    private static final long FAULT = 10_000;
    private static final long END = 60_000;

    private final History history = new History();
    private final Client subject = join(Command.SUBJECT, 1, 0);
    private final Client peer = join("peer", 2, 0);
    private final CommandJudge commands = new CommandJudge(history);
    private final WebhookJudge webhooks = new WebhookJudge(history);
    private final ContinuityJudge continuity = new ContinuityJudge(history, 1);
    private final IdentityJudge identity = new IdentityJudge(history, 1);

    @Test
    void shouldAllowBothResultsOnlyForAnUnknownOutcome() {
        failOver();
        talk(subject, peer, 20_000, END);
        command(Step.DISCONNECT, 11_000, 400, "ClusterNodeUnreachable");
        command(Step.MUTE, 11_000, 0, "");
        assertFinds(commands.judge());
        command(Step.DISCONNECT, 11_000, 200, "");
        assertFinds(commands.judge(), Invariant.ENDED_STAYS_ENDED);
    }

    @Test
    void shouldFindNotFoundAboutAPendingParticipant() {
        command(Step.KICK, 16_000, 400, "ClientNotFound");
        assertFinds(commands.judge());
        failOver();
        assertFinds(commands.judge(), Invariant.ENDED_STAYS_ENDED);
    }

    @Test
    void shouldExcuseARemovedNodeOnlyUntilItHasRejoined() {
        fault(Fault.ISOLATE, 1);
        command(Step.KICK, 16_000, 200, "");
        list(1, 29_000);
        assertFinds(commands.judge());
        list(1, 33_000);
        assertFinds(commands.judge(), Invariant.ENDED_STAYS_ENDED);
    }

    @Test
    void shouldFindMutedAudioInARecording() {
        command(Step.MUTE, 5_000, 200, "");
        command(Step.UNMUTE, 20_000, 500, "");
        talk(peer, subject, 0, END);
        talk(subject, peer, 20_000, END);
        assertFinds(commands.judge());
        talk(subject, subject, 9_000, 9_000);
        assertFinds(commands.judge(), Invariant.NO_FORBIDDEN_MEDIA);
    }

    @Test
    void shouldFindTheFirstPacketToALockedOutClientButAllowANewSession() {
        command(Step.LOCK, 5_000, 200, "");
        Client late = join(Command.LATE_JOINER, 3, 5_200);
        talk(join(Command.LATE_JOINER, 3, 5_200), late, 6_000, END);
        assertFinds(commands.judge());
        talk(peer, late, 6_000, 6_000);
        assertFinds(commands.judge(), Invariant.NO_FORBIDDEN_MEDIA);
    }

    @Test
    void shouldDemandAgreementOnUnknownStateAndKeepConfirmedState() {
        command(Step.LOCK, 5_000, 503, "");
        assertFinds(lock("false", "false"));
        assertFinds(lock("true", "false"), Invariant.STATE_HOLDS);
        command(Step.LOCK, 6_000, 200, "");
        assertFinds(lock("true", "true"));
        assertFinds(lock("false", "false"), Invariant.STATE_HOLDS);
    }

    @Test
    void shouldCountATakenOverClientAgainstTheLimit() {
        fault(Fault.PAUSE, 1);
        join("guest", 2, 0);
        join(Command.LATE_JOINER, 2, 16_000);
        assertFinds(commands.limit(ROOM, END).stream().toList());
        subject.places.add(new Client.Place(17_000, 3, true));
        assertFinds(commands.limit(ROOM, END).stream().toList(), Invariant.LIMIT_HOLDS);
    }

    @Test
    void shouldFindAMissingAnEarlyAndARepeatedEnd() {
        history.clients.remove(peer);
        webhook("connection.created", 0);
        assertFinds(webhooks.missing(), Invariant.WEBHOOK_LEDGER);
        webhook("connection.destroyed", 20_000);
        assertFinds(webhooks.missing());
        assertFinds(webhooks.judge());
        talk(subject, peer, 0, END);
        assertFinds(webhooks.judge(), Invariant.WEBHOOK_LEDGER);
        webhook("connection.destroyed", END);
        assertFinds(webhooks.judge(), Invariant.WEBHOOK_LEDGER, Invariant.WEBHOOK_LEDGER);
    }

    @Test
    void shouldExcuseNodeDownOnlyAfterAnEndJustBeforeTheCrash() {
        fault(Fault.KILL, 1);
        webhook("connection.destroyed", 20_000).put("reason", "NODE-DOWN");
        webhook("connection.destroyed", FAULT - 100);
        assertFinds(webhooks.judge());
        history.webhooks.values().removeIf(webhook -> webhook.at() < FAULT);
        webhook("connection.destroyed", FAULT - 1_000);
        assertFinds(webhooks.judge(), Invariant.WEBHOOK_LEDGER);
    }

    @Test
    void shouldExcuseNodeDownAfterAnEndWhoseWebhookArrivesAfterTheCrash() {
        fault(Fault.KILL, 1);
        webhook("connection.destroyed", FAULT + 10);
        webhook("connection.destroyed", 20_000).put("reason", "NODE-DOWN");
        subject.ended = FAULT - 1_000;
        assertFinds(webhooks.judge(), Invariant.WEBHOOK_LEDGER);
        subject.ended = FAULT - 200;
        assertFinds(webhooks.judge());
    }

    @Test
    void shouldDemandOneReportWithAllFiles() {
        history.clients.clear();
        webhook("recording.started", 0);
        assertFinds(webhooks.missing(), Invariant.ONE_RECORDING_REPORT);
        webhook("recording.report", END).putObject("data").putArray("archives").addObject().put("filename", "a.webm");
        history.archives.add(new History.Archive(subject, "R", "a.webm"));
        assertFinds(webhooks.missing());
        assertFinds(webhooks.unreportedFiles());
        history.archives.add(new History.Archive(subject, "R", "a-move1.webm"));
        assertFinds(webhooks.unreportedFiles(), Invariant.ONE_RECORDING_REPORT);
    }

    @Test
    void shouldDemandATakeoverAfterOneCrashOnly() {
        fault(Fault.KILL, 1);
        assertFinds(continuity.judge(END), Invariant.STANDBY_TAKES_OVER);
        fault(Fault.KILL, 3);
        assertFinds(continuity.judge(END));
    }

    @Test
    void shouldExcuseAPauseOnlyAcrossTheCutLink() {
        talk(subject, peer, 0, FAULT);
        talk(subject, peer, 18_000, END);
        history.outages.add(new History.Outage(Fault.CUT_PAIR, Set.of(1), Set.of(3), FAULT));
        assertFinds(continuity.judge(END), Invariant.MEDIA_FLOWS);
        history.outages.add(new History.Outage(Fault.CUT_PAIR, Set.of(1), Set.of(2), FAULT));
        assertFinds(continuity.judge(END));
        assertFinds(continuity.silent(END), Invariant.MEDIA_FLOWS);
    }

    @Test
    void shouldFindALeaveAForbiddenRegionAndASecondOwner() {
        failOver();
        assertFinds(identity.judge(END));
        peer.notices.add(new Client.Notice(16_000, "connection.destroyed", subject.connectionId));
        peer.forbiddenNodes = Set.of(2);
        assertFinds(identity.judge(END), Invariant.IDENTITY_KEPT, Invariant.IDENTITY_KEPT);
        list(3, END);
        assertFinds(identity.twoOwners());
        list(1, END);
        assertFinds(identity.twoOwners(), Invariant.IDENTITY_KEPT);
    }

    @Test
    void shouldCountWindowsByWhatHappened() {
        failOver();
        LongStream.of(1_000, 9_500, 11_000, 16_000, 18_000, 30_500, END).forEach(at -> command(Step.MUTE, at, 200, ""));
        assertEquals(List.of(Window.values()),
                history.commands.stream().flatMap(command -> Window.of(command, history).stream()).toList());
    }

    private static void assertFinds(List<Finding> found, Invariant... expected) {
        assertEquals(List.of(expected), found.stream().map(Finding::invariant).toList(), found.toString());
    }

    private List<Finding> lock(String... answers) {
        return commands.state(ROOM, Step.LOCK, List.of(answers), END).stream().toList();
    }

    private Client join(String name, int node, long at) {
        Client client = new Client(ROOM, name, Client.Kind.MOVABLE, at);
        client.connectionId = "C" + history.clients.size();
        client.joined = at;
        client.places.add(new Client.Place(at, node, false));
        history.clients.add(client);
        return client;
    }

    private void fault(Fault fault, int node) {
        history.outages.add(new History.Outage(fault, Set.of(node), Set.of(), FAULT));
        history.removals.add(new History.Removal(node, 15_000));
        history.rejoined = 30_000;
    }

    private void failOver() {
        fault(Fault.PAUSE, 1);
        subject.places.add(new Client.Place(17_000, 3, true));
    }

    private void command(Step step, long at, int status, String body) {
        history.commands.add(new Command(ROOM, step, 2, at, at + 100, Command.outcomeOf(status, body), body));
    }

    private void talk(Client sender, Client receiver, long from, long to) {
        for (long at = from; at <= to; at += 500) {
            history.packets.add(new History.Packet(sender, receiver, at, at));
        }
    }

    private void list(int node, long at) {
        history.listings.add(new History.Listing(node, at, Set.of(subject.connectionId)));
    }

    private ObjectNode webhook(String type, long at) {
        ObjectNode body = new ObjectMapper().createObjectNode().put("type", type).put("recording_id", "R")
                .put("connection_id", subject.connectionId).put("node_name", "node-01@10.77.0.1");
        history.webhooks.put(type + at, new History.Webhook(at, body));
        return body;
    }
}
