package starling.api.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.awt.Rectangle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SceneTest {

    /** The connection's first letter is its client; a connection with * is a screen share. */
    private static Clip clip(String connection, double begin, double end) {
        List<MediaFacts.Span> all = List.of(new MediaFacts.Span(0, end - begin));
        String client = connection.substring(0, 1);
        return new Clip(Path.of(connection), client, connection, client, connection.contains("*"), begin,
                new MediaFacts(0, end - begin, all, all, false));
    }

    private static List<Scene> scenes(List<Clip> clips) {
        return Scene.of(clips, Source.of(clips));
    }

    /** Each scene's second, and its tiles in order. */
    private static String story(Clip... clips) {
        return scenes(List.of(clips)).stream()
                .map(scene -> scene.from() / Frames.PER_SECOND + ":" + scene.tiles(1280, 720).stream()
                        .map(tile -> tile.source().name() + (tile.source().isScreen() ? "*" : ""))
                        .collect(Collectors.joining()))
                .collect(Collectors.joining(" "));
    }

    @Test
    void shouldFollowWhoIsPresent() {
        assertEquals("0:ab 20:abc 31:ac", story(clip("a", 0, 60), clip("b", 0.4, 30.9), clip("c", 20.5, 59.2)));
    }

    @Test
    void shouldKeepATileThroughAReconnectionAMigrationAndATakeover() {
        assertEquals("0:ab", story(clip("a1", 0, 10), clip("a2", 18, 30), clip("a2", 30, 40), clip("a2", 70, 90),
                clip("b", 0.1, 90)));
    }

    @Test
    void shouldGiveWhoReturnsLateTheOldPlace() {
        assertEquals("0:ab 10:b 50:ab", story(clip("a1", 0, 10), clip("a2", 50, 60), clip("b", 0.1, 60)));
    }

    @Test
    void shouldShowBothCamerasOfOneClient() {
        assertEquals("0:a 5:aa", story(clip("a1", 0, 60), clip("a2", 5, 60)));
    }

    @Test
    void shouldShowTheNewestScreenLarge() {
        assertEquals("0:a 10:a*a 20:b*aa* 30:a*a 40:a",
                story(clip("a", 0, 60), clip("a*", 10, 40), clip("b*", 20, 30)));
        assertEquals(1024, scenes(List.of(clip("a", 0, 9), clip("a*", 0, 9))).get(0).tiles(1280, 720).get(0).width());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*"})
    void shouldPlaceAnyNumberOfTilesWithoutOverlap(String first) {
        for (int count = 1; count < 60; count++) {
            List<Clip> clips = IntStream.range(0, count)
                    .mapToObj(i -> clip((char) ('A' + i) + (i == 0 ? first : ""), 0, 9))
                    .toList();
            List<Rectangle> placed = new ArrayList<>();
            for (Scene.Tile tile : scenes(clips).get(0).tiles(1920, 1080)) {
                Rectangle area = new Rectangle(tile.x(), tile.y(), tile.width(), tile.height());
                assertTrue(new Rectangle(1920, 1080).contains(area) && placed.stream().noneMatch(area::intersects)
                        && (tile.x() | tile.y() | tile.width() | tile.height()) % 2 == 0, count + ": " + area);
                placed.add(area);
            }
            assertEquals(Math.min(count, Scene.MAX_TILES), placed.size());
        }
    }

    @Test
    void shouldOpenFewFilesAtOnceHoweverOftenClientsReconnect() {
        List<Clip> clips = IntStream.range(0, 500).mapToObj(i -> clip("a" + i, 10 * i, 10 * i + 8)).toList();

        List<Scene> scenes = scenes(clips);

        assertEquals(Frames.at(4998), scenes.stream().mapToInt(Scene::frames).sum());
        assertTrue(scenes.size() < 100, "a reconnection alone is no cut");
        for (Scene scene : scenes) {
            SceneGraph graph = new SceneGraph(scene);
            graph.addAudio(clips);
            assertTrue(graph.inputs().stream().filter("-i"::equals).count() <= 8, graph.inputs()::toString);
        }
    }

    @Test
    void shouldHideACameraThatIsOffButKeepAStillScreen() {
        List<MediaFacts.Span> video = new ArrayList<>();
        List.of(0.0, 1.0, 0.9, 30.0, 31.0)
                .forEach(time -> MediaFacts.addPacket(video, time, MediaFacts.VIDEO_GAP_SECONDS));
        MediaFacts facts = new MediaFacts(0, 60, video, List.of(), false);

        assertEquals(List.of(75, 750), List.of(false, true).stream()
                .map(screen -> new Source(List.of(new Clip(Path.of("a"), "a", "a", "", screen, 0, facts))).shots()
                        .get(0).to())
                .toList());
    }

    @Test
    void shouldPlacePartsExactly() {
        TimeLine line = new TimeLine();
        ObjectNode first = JsonNodeFactory.instance.objectNode().put("connection_id", "a").put("start_time_offset", 8);

        assertEquals(8, line.beginSeconds(first));
        assertEquals(8, line.beginSeconds(first.put("start_timestamp", "2026-11-23T15:00:08.250000Z")));
        assertEquals(13.5, line.beginSeconds(first.put("start_time_offset", 13)
                .put("start_timestamp", "2026-11-23T15:00:13.750000Z")));
    }
}
