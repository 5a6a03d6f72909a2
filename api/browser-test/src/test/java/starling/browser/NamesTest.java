package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Operators know people, not ids: wherever they see somebody, there is the name that the application gave. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class NamesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Set<String> BOTH = Set.of("Ada", "grace");

    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldNamePeopleInListsLogsAndRecordings(Stage stage) throws Exception {
        String channel = stage.channel();
        String devtools = stage.cluster().node(1).address().devtoolsUrl() + "?connect=1&size=320x180&fps=10&channel="
                + channel;
        Page ada = stage.page(devtools + "&name=Ada");
        Page grace = stage.page(devtools + "&clientId=grace");
        TwoPeopleTest.until(ada, shows("grace"), LIMIT);
        TwoPeopleTest.until(grace, shows("Ada"), LIMIT);
        NodeProcess node = stage.cluster()
                .nodeOf(ada.call("() => document.getElementById('node').title").textValue());

        for (int asked = 1; asked <= 3; asked++) {
            JsonNode all = stage.cluster().node(asked).operation("Sora_20201013.ListConnections", "");
            assertEquals(BOTH, names(all, channel), () -> "across nodes: " + all);
        }
        String recording = node.operation("Sora_20231220.StartRecording", "{\"channel_id\": \"" + channel + "\"}")
                .get("recording_id").textValue();
        ada.call("() => new Promise((resolve) => setTimeout(resolve, 3000))"); // of film
        node.operation("Sora_20231220.StopRecording", "{\"channel_id\": \"" + channel + "\"}");
        node.awaitFile(node.directory().resolve("archive").resolve(recording)
                .resolve("report-" + recording + ".json"));
        String adasId = ada.call("() => document.getElementById('connection-id').textContent").textValue();
        ada.click("#disconnect");
        grace.click("#disconnect");
        Page recordings = stage.page(node.address().apiUrl() + "recordings/");
        TwoPeopleTest.until(recordings, "document.querySelector('#newest button') !== null", LIMIT);
        recordings.call("() => [...document.querySelectorAll('#newest tr')].find((row) => row.innerText.includes('"
                + channel + "')).querySelector('button').click()");
        TwoPeopleTest.until(recordings, "document.querySelectorAll('figcaption').length === 2", LIMIT);
        recordings.screenshot(Path.of("target/names.png"));
        assertEquals("Ada,grace", recordings.call("() => [...document.querySelectorAll('figcaption b')]"
                + ".map((name) => name.textContent).sort().join()").textValue());
        new Reader(recordings).reads("figcaption b + span", adasId);

        node.await("tell of both ends", () -> inLog(node, "connection.jsonl", channel).equals(BOTH));
        assertEquals(BOTH, inLog(node, "signaling.jsonl", channel));
    }

    private static String shows(String name) {
        return "document.querySelector('figure[data-connection-id] b')?.textContent === '" + name + "'";
    }

    private static Set<String> inLog(NodeProcess node, String file, String channel) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String line : Files.readAllLines(node.directory().resolve("log").resolve(file))) {
            names.addAll(names(JSON.createArrayNode().add(JSON.readTree(line)), channel));
        }
        return names;
    }

    private static Set<String> names(JsonNode all, String channel) {
        Set<String> names = new TreeSet<>();
        for (JsonNode each : all) {
            if (each.path("channel_id").asText().equals(channel) && each.has("name")) {
                names.add(each.get("name").textValue());
            }
        }
        return names;
    }
}
