package starling.media.actor.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.Capabilities;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilter;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SessionTerms;
import starling.core.member.SimulcastTerms;
import starling.core.member.VideoParameters;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.OpusParameters;
import starling.media.actor.ActorFixture;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.features.filters.FilterPage;
import starling.media.features.filters.FilterRequest;
import starling.media.features.filters.LocalFilters;
import starling.media.features.moderation.LocalModeration;
import starling.media.members.LocalRequest;
import starling.media.port.MediaMeter;
import starling.media.port.NodeContext;

/** Filters of a channel and of receivers, as one node enforces them. */
class ChannelFiltersTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final long LIFE = 5;
    private static ActorTestKit kit;
    private static final MediaTerms MEDIA = new MediaTerms(true, OpusParameters.STANDARD, true, Codec.VP8,
            VideoParameters.NONE, 500);

    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final ChannelMembers members = new ChannelMembers();
    private final ActorFixture fixture = new ActorFixture(kit);
    private final NodeContext node = fixture.node(100);
    /** Without the shared bit rate, which needs timers. */
    private final LocalFeatures filters = new LocalFeatures(List.of(LocalFilters.FEATURE, LocalModeration.FEATURE),
            new BranchContext(node, ROOM, LIFE, null, null, null, null, null, null), members,
            new ChannelEvents(node, members), null, null, null);
    private final Map<String, TestInbox<ConnectionCommand>> inboxes = new HashMap<>();
    private final Map<ConnectionId, String> names = new HashMap<>();
    private final Map<String, Set<TrackKey>> told = new HashMap<>();

    @BeforeAll
    static void startKit() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopKit() {
        kit.shutdownTestKit();
    }

    private void add(Member member) {
        TestInbox<ConnectionCommand> inbox = TestInbox.create();
        inboxes.put(member.clientId().value(), inbox);
        ChannelMembers.Entry entry = new ChannelMembers.Entry(member, inbox.getRef(), MediaMeter.NONE);
        members.add(entry);
        filters.each(part -> part.entered(entry));
    }

    private void begin(ForwardingFilters first) {
        filters.each(part -> part.terms(new SessionTerms(0, "", first.text(), "", Optional.empty())));
    }

    private <P, R> R ask(LocalRequest<P, R> request) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        filters.answer(new BranchCommand.Ask<>(request, reply));
        return reply.join();
    }

    private Member enter(String client, Role role) {
        ConnectionId id = ConnectionId.random(random, 1);
        List<CodecFormat> formats = role.sends()
                ? List.of(CodecFormat.standard(Codec.OPUS), CodecFormat.standard(Codec.VP8))
                : List.of();
        Member member = new Member(new Member.Ids(id, new ClientId(client), new BundleId(id.value()), ROOM), role, true,
                true, formats, Member.Metadata.NONE, "", Optional.empty());
        names.put(id, client);
        add(member);
        members.announce(id, TransportKind.TURN_UDP, 0);
        return member;
    }

    private void leave(Member member) {
        members.remove(member.connectionId());
        filters.each(part -> part.left(member.connectionId()));
        told.remove(member.clientId().value());
    }

    /** What is kept back from each, after telling who is to be told; and how many were told. */
    private String blocked() {
        filters.each(part -> part.beforeFlush(true));
        inboxes.forEach((name, inbox) -> inbox.getAllReceived()
                .forEach(change -> told.put(name, ((StreamChange.Blocked) change).sources())));
        filters.each(part -> part.beforeFlush(true));
        assertTrue(inboxes.values().stream().noneMatch(TestInbox::hasMessages), "nobody is told twice");
        members.takeChanged();
        return told.entrySet().stream().filter(each -> !each.getValue().isEmpty()).sorted(Map.Entry.comparingByKey())
                .map(each -> each.getKey() + ":" + each.getValue().stream()
                        .map(source -> names.get(source.connection()) + "-" + source.kind().text())
                        .collect(Collectors.toCollection(TreeSet::new)))
                .collect(Collectors.joining(" "));
    }

    private static ForwardingFilters parse(String json) {
        return FilterReader.parse(json.replace('\'', '"')).orElseThrow();
    }

    private static ForwardingFilters noVideo() {
        return parse("[{'rules':[[{'field':'kind','operator':'is_in','values':['video']}]]}]");
    }

    private static ForwardingFilters nothingOf(String client) {
        return parse("[{'rules':[[{'field':'client_id','operator':'is_in','values':['" + client + "']}]]}]");
    }

    private Optional<FilterChange.Outcome> change(Member receiver, FilterChange change) {
        return ask(new FilterRequest.Change(receiver.connectionId(), change));
    }

    private LocalFilters.Paused pause(Member receiver, Member sender, boolean paused) {
        return ask(new FilterRequest.Pause(receiver.connectionId(), sender.connectionId(), paused));
    }

    private List<FilterPage.Receiver> list(boolean blocked) {
        List<FilterPage.Receiver> all = new ArrayList<>();
        Optional<ConnectionId> after = Optional.empty();
        while (true) {
            FilterPage page = ask(new FilterRequest.Listing(blocked, after));
            all.addAll(page.receivers());
            if (page.last()) {
                return all;
            }
            after = Optional.of(all.get(all.size() - 1).connection());
        }
    }

    @Test
    void shouldKeepFromEverybodyWhatTheChannelBlocks() {
        enter("a", Role.SENDRECV);
        enter("b", Role.RECVONLY);
        enter("c", Role.SENDONLY);
        assertEquals("", blocked());

        filters.replicate(new HubNews.Filters(LIFE, 3, noVideo().text()));
        assertEquals("a:[a-video, c-video] b:[a-video, c-video]", blocked());

        Member late = enter("d", Role.SENDONLY);
        assertEquals("a:[a-video, c-video, d-video] b:[a-video, c-video, d-video]", blocked());
        leave(late);
        filters.replicate(new HubNews.Filters(LIFE, 3, "[]"));
        filters.replicate(new HubNews.Filters(LIFE + 1, 9, "[]"));
        assertEquals("a:[a-video, c-video] b:[a-video, c-video]", blocked());
        filters.replicate(new HubNews.Filters(LIFE, 4, "[]"));
        assertEquals("", blocked());
    }

    @Test
    void shouldBeginWithTheSessionsFiltersOnlyIfNothingIsKnownYet() {
        enter("a", Role.SENDRECV);
        begin(ForwardingFilters.NONE);
        assertEquals(Optional.empty(), Optional.ofNullable(fixture.cluster.news.poll()));

        begin(noVideo());
        assertEquals("a:[a-video]", blocked());
        assertEquals(Optional.of(new BranchNews.Filters(ROOM, LIFE, 1, noVideo().text())),
                Optional.ofNullable(fixture.cluster.news.poll()));
        filters.replicate(new HubNews.Filters(LIFE, 2, "[]"));
        begin(noVideo());
        assertEquals("", blocked());
    }

    @Test
    void shouldKeepFromOneReceiverWhatItsOwnFiltersBlock() {
        Member a = enter("a", Role.SENDRECV);
        Member b = enter("b", Role.SENDRECV);
        ForwardingFilter notB = nothingOf("b").filters().get(0);

        assertEquals(Optional.empty(), change(a, FilterChange.create(notB)).orElseThrow().problem());
        assertEquals("a:[b-audio, b-video]", blocked());
        assertEquals(Optional.of(FilterChange.Problem.ALREADY_EXISTS),
                change(a, FilterChange.create(notB)).orElseThrow().problem());
        change(a, FilterChange.delete("default"));
        assertEquals("", blocked());
        leave(b);
        assertEquals(Optional.empty(), change(b, FilterChange.create(notB)));
    }

    @Test
    void shouldTakeTheFiltersThatAClientBringsAlong() {
        enter("a", Role.SENDRECV);
        Member plain = enter("b", Role.RECVONLY);
        leave(plain);
        Member filtered = new Member(plain.ids(), Role.RECVONLY, true, true, List.of(), Member.Metadata.NONE, "",
                Optional.of(new Member.Details(MEDIA, Capabilities.NONE, SimulcastTerms.STANDARD, JsonText.NONE,
                        Optional.empty(), noVideo())));
        add(filtered);

        assertEquals("b:[a-video]", blocked());
    }

    @Test
    void shouldPauseTheVideoOfOneSenderForOneReceiver() {
        Member a = enter("a", Role.SENDRECV);
        Member b = enter("b", Role.SENDRECV);
        enter("c", Role.SENDRECV);

        assertEquals(LocalFilters.Paused.DONE, pause(a, b, true));
        assertEquals(LocalFilters.Paused.DONE, pause(a, b, true));
        assertEquals("a:[b-video]", blocked());
        assertEquals(LocalFilters.Paused.DONE, pause(a, b, false));
        assertEquals("", blocked());
        pause(a, b, true);
        leave(b);
        assertEquals("", blocked());
        assertEquals(LocalFilters.Paused.NO_SENDER, pause(a, b, true));
        assertEquals(LocalFilters.Paused.NO_RECEIVER, pause(b, a, true));
    }

    @Test
    void shouldListEveryReceiverOnceHoweverManyPagesItTakes() {
        Member sender = enter("s", Role.SENDONLY);
        String metadata = "m".repeat(9_000);
        for (int i = 0; i < 20; i++) {
            change(enter("r" + i, Role.RECVONLY), FilterChange.create(parse("[{'metadata':'" + metadata
                    + "','rules':[[{'field':'client_id','operator':'is_in','values':['s']}]]}]").filters().get(0)));
        }
        enter("quiet", Role.RECVONLY);
        blocked();

        List<FilterPage.Receiver> receivers = list(true);
        assertEquals(20, receivers.stream().map(FilterPage.Receiver::connection).distinct().count());
        assertEquals(20, receivers.size());
        for (FilterPage.Receiver receiver : receivers) {
            assertEquals(List.of(sender.connectionId()), receiver.blockedAudio());
            assertEquals(List.of(sender.connectionId()), receiver.blockedVideo());
        }
        assertEquals(List.of(), list(false).get(0).blockedVideo());
        filters.replicate(new HubNews.Filters(LIFE, 1, noVideo().text()));
        blocked();
        assertEquals(21, list(true).size());
        assertEquals(20, list(false).size());
    }
}
