package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.ChannelId;

class ChannelLoopsTest {
    private final Set<Integer> busy = new HashSet<>();
    private final ChannelLoops loops = new ChannelLoops(3, busy::contains);

    @Test
    void shouldAvoidBusyLoopsUnlessAllAre() {
        ChannelId room = new ChannelId("room");
        assertEquals(0, loops.enter(room));
        busy.addAll(Set.of(0, 1, 2));
        assertEquals(0, loops.enter(room));
        busy.remove(2);
        assertEquals(2, loops.enter(room));
        assertEquals(2, loops.enter(new ChannelId("other")));
    }

    @Test
    void shouldKeepARoomOnOneLoop() {
        int first = loops.enter(new ChannelId("room"));

        for (int i = 0; i < 11; i++) {
            assertEquals(first, loops.enter(new ChannelId("room")));
        }
    }

    @Test
    void shouldGiveANewChannelTheLeastBusyLoop() {
        int first = loops.enter(new ChannelId("a"));

        assertNotEquals(first, loops.enter(new ChannelId("b")));
    }

    @Test
    void shouldSpreadALargeAudienceOverAllLoops() {
        int[] members = new int[3];
        for (int i = 0; i < 900; i++) {
            members[loops.enter(new ChannelId("stage"))]++;
        }

        for (int count : members) {
            assertEquals(300, count, ChannelLoops.ROOM);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldKeepThoseTogetherWhoAvoidTheLoopOfTheirRoom(int home) {
        ChannelId room = new ChannelId("room");
        IntStream.range(0, home).forEach(other -> loops.enter(new ChannelId("other" + other)));
        assertEquals(home, loops.enter(room));

        int instead = loops.enter(room, home);

        assertNotEquals(home, instead);
        assertEquals(instead, loops.enter(room, home));
    }

    @Test
    void shouldNotAvoidTheOnlyLoop() {
        assertEquals(0, new ChannelLoops(1, busy::contains).enter(new ChannelId("room"), 0));
    }

    @Test
    void shouldForgetWhoLeft() {
        ChannelId room = new ChannelId("room");
        int loop = loops.enter(room);
        loops.leave(room, loop);
        int other = loops.enter(new ChannelId("other"));

        assertEquals(loop, other);
    }
}
