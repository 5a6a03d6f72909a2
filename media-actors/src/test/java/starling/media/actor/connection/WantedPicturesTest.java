package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.Choice;
import starling.core.media.Codec;
import starling.core.media.WantedEncodings;
import starling.core.member.Capabilities;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightTerms;
import starling.core.member.VideoParameters;
import starling.core.sdp.OpusParameters;
import starling.media.members.EncodingWish;
import starling.media.members.PictureWish;
import starling.media.members.SpotlightWish;

/** Of whom a client gets which simulcast encoding, whatever the focus does and others wish for it. */
class WantedPicturesTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final Random RANDOM = new Random(1);
    static final ConnectionId CLIENT = ConnectionId.random(RANDOM, 1);
    static final ConnectionId ALICE = ConnectionId.random(RANDOM, 1);
    static final ConnectionId BOB = ConnectionId.random(RANDOM, 2);
    private static final ConnectionId CAROL = ConnectionId.random(RANDOM, 3);
    private static final ConnectionId GONE = ConnectionId.random(RANDOM, 3);
    private static final Set<ConnectionId> SENDERS = Set.of(ALICE, BOB, CAROL);

    private final WantedPictures pictures = WantedPictures.of(member(true, Role.RECVONLY));

    /** Begins with all of everybody; with spotlight, {@code r1} of those who have the focus and {@code r0} of the others. */
    static Member member(boolean spotlight, Role role) {
        MediaTerms media = new MediaTerms(true, OpusParameters.STANDARD, true, Codec.VP8, VideoParameters.NONE, 0);
        return new Member(new Member.Ids(CLIENT, new ClientId("client"), new BundleId("bundle"), ROOM), role, true,
                true, List.of(), Member.Metadata.NONE, "",
                Optional.of(new Member.Details(media,
                        new Capabilities(spotlight, false, spotlight, false, false, false, false),
                        SimulcastTerms.STANDARD, new SpotlightTerms(0, 1, 0), JsonText.NONE, Optional.empty(),
                        ForwardingFilters.NONE)));
    }

    static SpotlightWish spotlight(Optional<ConnectionId> sender, Optional<SpotlightWish.Pictures> wish) {
        return new SpotlightWish(ROOM, CLIENT, sender, wish);
    }

    static EncodingWish encoding(Optional<ConnectionId> sender, Optional<Integer> wish) {
        return new EncodingWish(ROOM, CLIENT, sender, wish);
    }

    private static Optional<SpotlightWish.Pictures> pictures(int focused, int unfocused) {
        return Optional.of(new SpotlightWish.Pictures(focused, unfocused));
    }

    private void wish(PictureWish wish) {
        assertEquals(EncodingWish.Outcome.DONE, pictures.wish(wish, SENDERS));
    }

    private void assertWanted(int common, Map<ConnectionId, Integer> bySender) {
        assertEquals(new WantedEncodings(common, bySender), pictures.among(SENDERS));
    }

    private static Choice.Taken sized(int encoding, int priority) {
        return new Choice.Taken(true, true, Optional.of(encoding), priority);
    }

    @Test
    void shouldGetNoLargerPictureByAChoiceThanTheSpotlightGives() {
        pictures.focus(Set.of(ALICE, BOB));
        wish(spotlight(Optional.of(CAROL), pictures(1, WantedEncodings.NONE)));

        pictures.choose(new Choice(sized(2, 0), Map.of(BOB, sized(0, 0))));

        assertWanted(0, Map.of(ALICE, 1, CAROL, WantedEncodings.NONE));
    }

    @Test
    void shouldGetTheChosenSizesAndPrioritiesButNoPictureWhereThereIsNone() {
        WantedPictures plain = WantedPictures.of(member(false, Role.RECVONLY));
        plain.wish(encoding(Optional.empty(), Optional.of(1)), SENDERS);
        plain.wish(encoding(Optional.of(CAROL), Optional.of(WantedEncodings.NONE)), SENDERS);

        plain.choose(new Choice(sized(0, 3), Map.of(ALICE, sized(2, 5), BOB, Choice.Taken.ALL)));
        assertEquals(new WantedEncodings(0, Map.of(ALICE, 2, BOB, 1, CAROL, WantedEncodings.NONE),
                Map.of(ALICE, 2, BOB, -3)), plain.among(SENDERS));

        plain.choose(Choice.ALL);
        assertEquals(new WantedEncodings(1, Map.of(CAROL, WantedEncodings.NONE)), plain.among(SENDERS));
    }

    @Test
    void shouldFollowTheFocus() {
        assertWanted(0, Map.of());

        pictures.focus(Set.of(ALICE, BOB));
        assertWanted(0, Map.of(ALICE, 1, BOB, 1));

        pictures.focus(Set.of(CAROL));
        assertWanted(0, Map.of(CAROL, 1));
    }

    /** The client itself may have the focus, and who has just come or is kept back from it. */
    @Test
    void shouldNameNobodyOfWhomTheClientGetsNothing() {
        pictures.focus(Set.of(CLIENT, GONE, ALICE));

        assertWanted(0, Map.of(ALICE, 1));
        assertEquals(new WantedEncodings(0, Map.of()), pictures.among(Set.of()));
    }

    @Test
    void shouldGetOtherPicturesOfAllOrOfOneUntilTheyAreTakenBack() {
        pictures.focus(Set.of(ALICE));

        wish(spotlight(Optional.empty(), pictures(2, WantedEncodings.NONE)));
        assertWanted(WantedEncodings.NONE, Map.of(ALICE, 2));
        wish(spotlight(Optional.of(BOB), pictures(2, 1)));
        assertWanted(WantedEncodings.NONE, Map.of(ALICE, 2, BOB, 1));
        wish(spotlight(Optional.of(ALICE), Optional.empty()));
        assertWanted(WantedEncodings.NONE, Map.of(ALICE, 1, BOB, 1));
        wish(spotlight(Optional.empty(), Optional.empty()));
        assertWanted(0, Map.of(ALICE, 1));
    }

    @Test
    void shouldPreferACertainEncodingToTheFocusUntilItIsTakenBack() {
        pictures.focus(Set.of(ALICE));

        wish(encoding(Optional.of(BOB), Optional.of(2)));
        assertWanted(0, Map.of(ALICE, 1, BOB, 2));
        wish(encoding(Optional.empty(), Optional.of(2)));
        assertWanted(2, Map.of());
        wish(spotlight(Optional.of(ALICE), pictures(0, 0)));
        assertWanted(2, Map.of());
        wish(encoding(Optional.of(CAROL), Optional.empty()));
        assertWanted(2, Map.of(CAROL, 0));
        wish(encoding(Optional.empty(), Optional.empty()));
        assertWanted(0, Map.of());
        wish(spotlight(Optional.of(ALICE), Optional.empty()));
        assertWanted(0, Map.of(ALICE, 1));
    }

    @Test
    void shouldForgetWhatWasWishedOfWhoIsGone() {
        wish(spotlight(Optional.of(ALICE), pictures(2, 2)));
        wish(encoding(Optional.of(BOB), Optional.of(1)));

        pictures.retain(Set.of(CAROL));

        assertFalse(pictures.differ());
        assertWanted(0, Map.of());
    }

    @Test
    void shouldRefuseWishesAboutStrangersAndOfWhoHasNoSpotlight() {
        WantedPictures without = WantedPictures.of(member(false, Role.RECVONLY));

        assertEquals(EncodingWish.Outcome.NO_SENDER,
                pictures.wish(spotlight(Optional.of(GONE), pictures(2, 2)), SENDERS));
        assertEquals(EncodingWish.Outcome.NO_SENDER,
                pictures.wish(encoding(Optional.of(CLIENT), Optional.of(2)), SENDERS));
        assertEquals(EncodingWish.Outcome.NO_SPOTLIGHT,
                without.wish(spotlight(Optional.empty(), pictures(0, 0)), SENDERS));
        assertWanted(0, Map.of());
        assertEquals(WantedEncodings.BEST, without.among(SENDERS));
    }

    @Test
    void shouldNotCareForTheFocusWithoutSpotlight() {
        WantedPictures without = WantedPictures.of(member(false, Role.RECVONLY));

        without.focus(Set.of(ALICE));

        assertEquals(WantedEncodings.BEST, without.among(SENDERS));
    }
}
