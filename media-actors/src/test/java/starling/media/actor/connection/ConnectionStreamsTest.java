package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.media.actor.connection.WantedPicturesTest.ALICE;
import static starling.media.actor.connection.WantedPicturesTest.BOB;
import static starling.media.actor.connection.WantedPicturesTest.CLIENT;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.Sparing;
import starling.core.media.TrackKey;
import starling.core.member.RemoteTrack;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;
import starling.media.actor.command.StreamChange;
import starling.media.members.EncodingWish;
import starling.media.members.PictureWish;
import starling.media.port.Clocks;

/** When the media hears of another encoding for a client with spotlight: never without need, and never too late. */
class ConnectionStreamsTest {
    private final ScriptedMediaNode node = new ScriptedMediaNode();
    private final ConnectionMedia media = new ConnectionMedia(node, CLIENT, null, null,
            new Clocks(() -> 0, InstantSource.system()));
    private final ConnectionStreams streams = new ConnectionStreams(media, () -> Sparing.NONE);
    private int heard;

    private void begin(Role role) {
        media.open(new ChannelId("room"));
        streams.begin(WantedPicturesTest.member(true, role));
    }

    private void peers(ConnectionId... senders) {
        streams.peersChanged(Stream.of(senders).map(
                sender -> new RemoteTrack(new TrackKey(sender, MediaKind.VIDEO), new CodecFormat(Codec.VP8, "")))
                .toList());
    }

    private void focus(ConnectionId... speakers) {
        streams.apply(new StreamChange.Focused(Set.of(speakers)), Instant.EPOCH);
    }

    private EncodingWish.Outcome wish(PictureWish wish) {
        CompletableFuture<EncodingWish.Outcome> reply = new CompletableFuture<>();
        streams.apply(new StreamChange.Wished(wish, reply), Instant.EPOCH);
        return reply.join();
    }

    /** Since it was asked last. */
    private List<String> told() {
        media.flush(0);
        List<String> all = node.calls().stream().filter(call -> call.startsWith("want")).toList();
        List<String> fresh = all.subList(heard, all.size());
        heard = all.size();
        return fresh;
    }

    @Test
    void shouldKnowTheFocusBeforeThereAreTracks() {
        begin(Role.RECVONLY);
        assertEquals(List.of("want 0 {}"), told());

        focus(ALICE);
        assertEquals(List.of(), told());
        peers(ALICE, BOB);
        assertEquals(List.of("want 0 {" + ALICE + "=1}"), told());
        focus(BOB);
        assertEquals(List.of("want 0 {" + BOB + "=1}"), told());
    }

    @Test
    void shouldTellTheMediaOnlyWhatIsNew() {
        begin(Role.SENDRECV);
        peers(ALICE, BOB);
        focus(ALICE, CLIENT);
        assertEquals(List.of("want 0 {" + ALICE + "=1}"), told());

        focus(ALICE);
        peers(BOB, ALICE);
        wish(WantedPicturesTest.encoding(Optional.of(ALICE), Optional.of(1)));
        wish(WantedPicturesTest.spotlight(Optional.of(BOB), Optional.empty()));

        assertEquals(List.of(), told());
    }

    @Test
    void shouldTellTheMediaNothingForWhoOnlySends() {
        begin(Role.SENDONLY);
        focus(CLIENT, ALICE);

        assertEquals(List.of(), told());
    }

    @Test
    void shouldForgetWhatWasWishedOfWhoLeftAndCameBack() {
        begin(Role.RECVONLY);
        peers(ALICE);
        wish(WantedPicturesTest.encoding(Optional.of(ALICE), Optional.of(2)));
        assertEquals(List.of("want 0 {" + ALICE + "=2}"), told());

        peers();
        assertEquals(List.of("want 0 {}"), told());
        assertEquals(EncodingWish.Outcome.NO_SENDER,
                wish(WantedPicturesTest.encoding(Optional.of(ALICE), Optional.of(2))));
        peers(ALICE);
        assertEquals(List.of(), told());
    }
}
