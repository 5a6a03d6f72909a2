package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.media.actor.connection.WantedPicturesTest.ALICE;
import static starling.media.actor.connection.WantedPicturesTest.BOB;
import static starling.media.actor.connection.WantedPicturesTest.CLIENT;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.Choice.Taken;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.member.RemoteTrack;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;
import starling.core.terms.ClientPreferences;
import starling.media.actor.command.StreamChange;
import starling.media.members.ChoiceCall;
import starling.media.members.EncodingWish;
import starling.media.port.Clocks;

/** What the media is told of a receiver's choice, beside all else that holds for it. */
class ChosenTracksTest {
    private static final Taken NOTHING = new Taken(false, false, Optional.empty(), 0);
    private static final Taken SOUND = new Taken(true, false, Optional.empty(), 0);

    private final ScriptedMediaNode node = new ScriptedMediaNode();
    private final ConnectionMedia media = new ConnectionMedia(node, CLIENT, null, null,
            new Clocks(() -> 0, InstantSource.system()));
    private final ConnectionStreams streams = new ConnectionStreams(media, () -> Sparing.NONE);

    @BeforeEach
    void begin() {
        media.open(new ChannelId("room"));
        streams.begin(WantedPicturesTest.member(false, Role.RECVONLY));
    }

    private void peers(ConnectionId... senders) {
        streams.peersChanged(Stream.of(senders).flatMap(sender -> Stream.of(Codec.OPUS, Codec.VP8)
                .map(codec -> new RemoteTrack(new TrackKey(sender, codec.kind()), CodecFormat.standard(codec))))
                .toList());
    }

    private ChoiceCall.Outcome call(Optional<Choice> choice) {
        CompletableFuture<ChoiceCall.Outcome> reply = new CompletableFuture<>();
        streams.apply(new StreamChange.Chosen(choice, reply), Instant.EPOCH);
        return reply.join();
    }

    private ChoiceCall.Outcome choose(Taken others, Map<ConnectionId, Taken> senders) {
        return call(Optional.of(new Choice(others, senders)));
    }

    private void keepBack(TrackKey... tracks) {
        streams.apply(new StreamChange.Blocked(Set.of(tracks)), Instant.EPOCH);
    }

    private void assertBlocked(String... tracks) {
        media.flush(0);
        String last = node.calls().stream().filter(call -> call.startsWith("block")).reduce("", (one, next) -> next);
        assertEquals("block " + Stream.of(tracks).sorted().toList(), last);
    }

    @Test
    void shouldLeaveOutWhoComesLater() {
        peers(ALICE);
        choose(NOTHING, Map.of(ALICE, SOUND));
        assertBlocked(ALICE + "-video");

        peers(ALICE, BOB);

        assertBlocked(ALICE + "-video", BOB + "-audio", BOB + "-video");
    }

    @Test
    void shouldNeitherOpenWhatIsKeptBackNorBeOpenedByIt() {
        peers(ALICE, BOB);
        keepBack(new TrackKey(BOB, MediaKind.AUDIO));
        choose(SOUND, Map.of(BOB, Taken.ALL));
        assertBlocked(ALICE + "-video", BOB + "-audio");

        keepBack();
        assertBlocked(ALICE + "-video");

        keepBack(new TrackKey(ALICE, MediaKind.VIDEO));
        choose(Taken.ALL, Map.of());
        assertBlocked(ALICE + "-video");
    }

    @Test
    void shouldLeaveOutWhoIsNoPeerAnyMoreAsLongAsTheMediaHasHisTrack() {
        peers(ALICE);
        choose(Taken.ALL, Map.of(ALICE, SOUND));
        streams.negotiated(
                new NegotiatedMedia(List.of(), List.of(new SendTrack(new TrackKey(ALICE, MediaKind.VIDEO), "0",
                        Codec.VP8, new RtpStream(96, 1), new RtpStream(97, 2), true, 0, "cname", 0,
                        Optional.empty()))));

        peers();
        assertBlocked(ALICE + "-video");

        streams.negotiated(new NegotiatedMedia(List.of(), List.of()));
        assertBlocked(ALICE + "-video");
        streams.negotiated(new NegotiatedMedia(List.of(), List.of()));
        assertBlocked();
    }

    @Test
    void shouldChangeNothingIfSomebodyIsNamedWhoNeverSent() {
        peers(ALICE);
        choose(Taken.ALL, Map.of(ALICE, SOUND));

        assertEquals(List.of(BOB), choose(NOTHING, Map.of(ALICE, NOTHING, BOB, SOUND)).missing());
        assertBlocked(ALICE + "-video");
    }

    @Test
    void shouldGoOnWithoutWhoHasLeftJustNow() {
        peers(ALICE, BOB);
        peers(ALICE);

        assertEquals(new ChoiceCall.Outcome(Optional.of(new Choice(Taken.ALL, Map.of(ALICE, SOUND))), List.of()),
                choose(Taken.ALL, Map.of(ALICE, SOUND, BOB, SOUND)));
        assertBlocked(ALICE + "-video");
    }

    @Test
    void shouldForgetWhoHasLeftLongAgoUnlessTheChoiceNamesHim() {
        peers(ALICE, BOB);
        choose(Taken.ALL, Map.of(ALICE, SOUND));
        Random random = new Random(2);
        for (int i = 0; i <= FormerSenders.MAX; i++) {
            peers(ConnectionId.random(random, 1));
        }

        assertEquals(List.of(BOB), choose(NOTHING, Map.of(ALICE, SOUND, BOB, SOUND)).missing());
    }

    private void limit(Taken others, Map<ConnectionId, Taken> senders) {
        streams.prefer(new ClientPreferences(false, Optional.empty(), new Choice(others, senders)));
    }

    @Test
    void shouldApplyALimitOnTopOfChoiceAndFiltersAlsoToAnUnknownSender() {
        peers(ALICE);
        choose(Taken.ALL, Map.of(ALICE, SOUND));
        keepBack(new TrackKey(ALICE, MediaKind.AUDIO));
        limit(NOTHING, Map.of(ALICE, Taken.ALL, BOB, SOUND));
        peers(ALICE, BOB);
        assertBlocked(ALICE + "-audio", ALICE + "-video", BOB + "-video");

        assertEquals(Optional.of(Choice.ALL), choose(Taken.ALL, Map.of()).choice());
        assertBlocked(ALICE + "-audio", BOB + "-video");

        limit(Taken.ALL, Map.of());
        assertBlocked(ALICE + "-audio");
    }

    @Test
    void shouldNeverRaiseResolutionOrFrameRateByALimit() {
        WantedPictures pictures = WantedPictures.of(WantedPicturesTest.member(false, Role.RECVONLY));
        Set<ConnectionId> senders = Set.of(ALICE, BOB);
        pictures.wish(new EncodingWish(new ChannelId("room"), CLIENT, Optional.empty(), Optional.of(1)), senders);
        pictures.choose(new Choice(new Taken(true, true, Optional.empty(), 0, 15), Map.of()));

        pictures.prefer(
                new ClientPreferences(false, Optional.empty(), new Choice(new Taken(true, true, Optional.of(2), 0, 30),
                        Map.of(BOB, new Taken(true, true, Optional.of(0), 3, 7)))));

        assertEquals(new WantedEncodings(1, Map.of(BOB, 0), Map.of(BOB, 3), 15, Map.of(BOB, 7)),
                pictures.among(senders));
    }
}
