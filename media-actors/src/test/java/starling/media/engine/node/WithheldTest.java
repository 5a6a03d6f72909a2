package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.rights.Sending;
import starling.media.engine.LoopCounter;
import starling.media.engine.node.NumberedCamera.Seen;

/** What a client may not send ends on its own loop, whatever receivers elsewhere have been told. */
class WithheldTest extends MovingRoom {
    private static final Sending NO_VIDEO = new Sending(true, false, true);

    @BeforeEach
    void open() throws IOException {
        open(false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnWithAKeyFrameAndNoGapHereAndOnOtherNodes(boolean moves) {
        Traveller sender = traveller(a);
        NumberedCamera camera = camera(sender.client);
        camera.answers = true;
        List<SimulatedClient> viewers = List.of(viewer(a, sender.client), viewer(b, sender.client));
        run(1_500);

        sender.client.session().orders().restrict(NO_VIDEO);
        int first = camera.pictures;
        run(500);
        if (moves) {
            move(sender, c);
        }
        viewers.forEach(viewer -> nack(viewer, NumberedCamera.seen(viewer).get(first - 1).sequence() + 1));
        run(1_500);
        int last = camera.pictures;
        sender.client.session().orders().restrict(Sending.ALL);
        run(1_000);

        for (SimulatedClient viewer : viewers) {
            List<Seen> seen = NumberedCamera.seen(viewer);
            assertEquals(List.of(),
                    NumberedCamera.repeated(viewer).stream().filter(picture -> picture >= first).toList());
            assertEquals(first - 1, seen.get(first - 1).picture());
            Seen again = seen.get(first); // at most one pause between two requests later
            assertTrue(again.keyFrame() && again.picture() >= last && again.picture() < last + 30,
                    again + " after " + last);
            assertEquals(SimulatedClient.upTo(seen.size()), viewer.numbers());
            assertEquals(camera.pictures - 1, seen.get(seen.size() - 1).picture());
        }
    }

    @Test
    void shouldWithholdEachKindByItself() {
        SimulatedClient speaker = a.node.join(false).sends(Codec.OPUS);
        SimulatedClient listener = a.node.join(false).receives(speaker, Codec.OPUS);
        List<Sending> turns = List.of(new Sending(false, true, true), NO_VIDEO, new Sending(false, true, true),
                Sending.ALL);

        List<byte[]> packets = IntStream.range(0, 40).mapToObj(number -> speaker.sealed(Tracks.opus(number))).toList();
        int late = 29;

        for (int packet = 0; packet < 40; packet++) {
            speaker.session().orders().restrict(turns.get(packet / 10));
            if (packet != late) {
                speaker.send(packets.get(packet));
            }
            run(20);
        }

        speaker.send(packets.get(late));
        run(20);

        assertEquals(SimulatedClient.upTo(20), listener.numbers());
        assertEquals(20, a.node.counters().get(LoopCounter.RTP_WITHHELD));
    }
}
