package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.sdp.Sdps.ALICE;
import static starling.core.sdp.Sdps.BOB;
import static starling.core.sdp.Sdps.CAROL;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.member.RemoteTrack;
import starling.core.sdp.ClientOffer;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.OwnMedia;
import starling.core.sdp.PlayerAnswer;
import starling.core.sdp.Sdps;

/** A player that takes Opus, VP8 and H.264. */
class PlayedTracksTest {
    private static final ConnectionId PLAYER = Sdps.connection(4);
    private static final Map<String, ConnectionId> NAMES = Map.of("alice", ALICE, "bob", BOB, "carol", CAROL, "-",
            PLAYER);

    private final PlayerAnswer answer = ClientOffer.parse(Sdps.player(Codec.OPUS, Codec.VP8, Codec.H264)).orElseThrow()
            .play(new OwnMedia(List.of(), true, true, 0), Sdps.transport(), PLAYER).orElseThrow();
    private final PlayedTracks played = new PlayedTracks();

    /** @param members each with what he sends, such as {@code alice:OPUS+VP8}, oldest first */
    private static List<RemoteTrack> channel(String members) {
        List<RemoteTrack> tracks = new ArrayList<>();
        for (String member : members.isEmpty() ? new String[0] : members.split(" ")) {
            for (String codec : member.split(":")[1].split("\\+")) {
                CodecFormat format = CodecFormat.standard(Codec.valueOf(codec));
                tracks.add(new RemoteTrack(new TrackKey(NAMES.get(member.split(":")[0]), format.codec().kind()),
                        format));
            }
        }
        return tracks;
    }

    private static Set<ConnectionId> people(String names) {
        return Arrays.stream(names.split(" ")).filter(NAMES::containsKey).map(NAMES::get).collect(Collectors.toSet());
    }

    /** Who is heard and who is seen, in which codec. */
    private static String told(NegotiatedMedia media) {
        return media.sends().stream().map(track -> NAMES.entrySet().stream()
                .filter(name -> name.getValue().equals(track.source().connection())).findFirst().orElseThrow().getKey()
                + ":" + track.codec()).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({"'', -:OPUS -:VP8", "alice:OPUS+VP8 bob:OPUS+VP8, alice:OPUS alice:VP8",
            "alice:OPUS bob:OPUS+H264, bob:OPUS bob:H264", "alice:OPUS+VP9 bob:VP8, alice:OPUS -:VP8",
            "alice:VP9 bob:H264, -:OPUS bob:H264", "alice:AV1, -:OPUS -:VP8"})
    void shouldShowTheOldestOfThoseWhoSendMostOfWhatIsTaken(String members, String expected) {
        played.peersChanged(channel(members));

        assertEquals(expected, told(played.begin(answer)));
    }

    @Test
    void shouldStayWithOneUntilHeIsGone() {
        played.begin(answer);
        List<String> told = new ArrayList<>();

        for (String members : List.of("bob:OPUS+VP8", "bob:OPUS+VP8 carol:OPUS+H264",
                "alice:OPUS+VP8 bob:OPUS+VP8 carol:OPUS+H264", "alice:OPUS+VP8 carol:OPUS+H264", "carol:OPUS+H264",
                "carol:OPUS+H264", "")) {
            told.add(played.peersChanged(channel(members)).map(PlayedTracksTest::told).orElse("as before"));
        }

        assertEquals(List.of("bob:OPUS bob:VP8", "as before", "as before", "alice:OPUS alice:VP8",
                "carol:OPUS carol:H264", "as before", "-:OPUS -:VP8"), told);
    }

    /** By them the client knows its tracks, and nobody tells it of others. */
    @Test
    void shouldNeverChangeTheSsrcs() {
        List<List<Long>> ssrcs = new ArrayList<>();
        ssrcs.add(ssrcs(played.begin(answer)));
        for (String members : List.of("bob:OPUS+VP8", "carol:OPUS+H264", "carol:OPUS", "")) {
            ssrcs.add(ssrcs(played.peersChanged(channel(members)).orElseThrow()));
        }

        assertEquals(1, Set.copyOf(ssrcs).size(), ssrcs.toString());
        assertEquals(2, Set.copyOf(ssrcs.get(0)).size());
    }

    private static List<Long> ssrcs(NegotiatedMedia media) {
        assertTrue(media.sends().stream().allMatch(track -> track.cname().equals(PLAYER.value())));
        return media.sends().stream().map(SendTrack::media).map(stream -> stream.ssrc()).toList();
    }

    @Test
    void shouldFollowTheFocusOfASpotlight() {
        played.begin(answer);
        played.peersChanged(channel("alice:OPUS+VP8 bob:OPUS+VP8 carol:OPUS+VP8"));
        List<String> told = new ArrayList<>();

        for (String speakers : List.of("bob carol", "carol bob alice", "carol", "", "alice carol")) {
            told.add(played.focusChanged(people(speakers)).map(PlayedTracksTest::told).orElse("as before"));
        }

        assertEquals(List.of("bob:OPUS bob:VP8", "as before", "carol:OPUS carol:VP8", "as before", "as before"), told);
    }

    /** A step is the channel's members, or {@code -name} for a sender that stalls, or {@code +name} for one whose media arrives. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "publishes again | alice:OPUS+VP8, -alice, alice:OPUS+VP8 bob:OPUS+VP8, +bob | alice alice alice bob",
            "no flapping | alice:VP8 bob:VP8, -alice, +bob, +alice, -alice | alice alice bob bob bob",
            "recovers first | alice:VP8 bob:VP8, -alice, +alice, +bob | alice alice alice alice",
            "two dead ones | alice:VP8 bob:VP8 carol:H264, -alice, +carol, bob:VP8 carol:H264 | alice alice carol carol",
            "back to both kinds | alice:OPUS+VP8 bob:OPUS, -alice, +bob, +alice | alice alice bob alice",
            "both stall in turn | alice:VP8 bob:VP8, -alice, +bob, -bob, +alice | alice alice bob bob alice",
            "substitute leaves | alice:VP8 bob:VP8, -alice, +bob, alice:VP8 | alice alice bob alice"})
    void shouldLeaveAStalledSenderOnlyForOneThatSends(String name, String steps, String expected) {
        NegotiatedMedia media = played.begin(answer);
        List<String> shown = new ArrayList<>();

        for (String step : steps.split(", ")) {
            media = (switch (step.charAt(0)) {
                case '-' -> played.senderStalled(NAMES.get(step.substring(1)));
                case '+' -> played.senderActive(NAMES.get(step.substring(1)));
                default -> played.peersChanged(channel(step));
            }).orElse(media);
            shown.add(told(media).replaceAll("-:\\w+|:\\w+", "").strip().split(" ")[0]);
        }

        assertEquals(expected, String.join(" ", shown), name);
    }

    @Test
    void shouldProbeOnlyPlayableTracksOfSilentSenders() {
        played.begin(answer);
        played.peersChanged(channel("alice:VP8 bob:OPUS+VP9 carol:H264"));
        assertEquals(List.of(), played.probed());

        played.senderStalled(ALICE);
        assertEquals(List.of(ALICE, CAROL, BOB), played.probed().stream().map(TrackKey::connection).toList());

        played.senderActive(CAROL);
        played.peersChanged(channel("bob:OPUS+VP9 carol:H264"));
        assertEquals(List.of(BOB), played.probed().stream().map(TrackKey::connection).toList());
    }
}
