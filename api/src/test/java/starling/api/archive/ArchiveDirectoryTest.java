package starling.api.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveDirectoryTest {
    private static final String ALICE = "A".repeat(26);
    private static final String BOB = "B".repeat(26);

    @TempDir
    Path dir;

    private static String recording(int number) {
        return "R".repeat(25) + number;
    }

    private Path write(String recording, String name, String text) throws IOException {
        return Files.writeString(Files.createDirectories(dir.resolve("archive").resolve(recording)).resolve(name),
                text.replace('\'', '"'));
    }

    private void report(int number, String text) throws IOException {
        Files.setLastModifiedTime(write(recording(number), "report-" + recording(number) + ".json", text),
                FileTime.fromMillis(number * 1000L));
    }

    private ArchiveDirectory archives() {
        return new ArchiveDirectory(dir.resolve("archive"));
    }

    @Test
    void shouldTellOfTheNewestFirst() throws IOException {
        for (int number = 1; number < 9; number++) {
            report(number, "{'channel_id':'room','start_timestamp':'a','stop_timestamp':'b','archives':[{'size':1},"
                    + "{'size':2},{}],'failed_archives':[{}],'recording_metadata':{'a':1}}");
        }

        List<ObjectNode> newest = archives().newest(3);

        assertEquals(List.of(recording(8), recording(7), recording(6)),
                newest.stream().map(summary -> summary.path("recording_id").asText()).toList());
        assertEquals("{\"recording_id\":\"" + recording(8) + "\",\"channel_id\":\"room\",\"start_timestamp\":\"a\","
                + "\"stop_timestamp\":\"b\",\"connections\":3,\"failed\":1,\"size\":3}", newest.get(0).toString());
    }

    /** A recording that goes on, or that another node reports, is known by the files that are done. */
    @Test
    void shouldTellOfRecordingsWithoutReport() throws IOException {
        write(recording(1), "archive-" + ALICE + ".json", "{'channel_id':'room','start_timestamp':'a','size':5}");

        assertEquals("[{\"recording_id\":\"" + recording(1) + "\",\"channel_id\":\"room\",\"start_timestamp\":\"a\"}]",
                archives().newest(3).toString());
    }

    @Test
    void shouldLeaveOutWhatIsNoRecording() throws IOException {
        assertEquals(List.of(), archives().newest(3));
        report(1, "no JSON");
        report(2, "[]");
        write("lost+found", "report-lost+found.json", "{}");
        write(recording(3), "notes.txt", "");
        Files.writeString(dir.resolve("archive").resolve(recording(4)), "a file");
        Files.createDirectories(
                dir.resolve("archive").resolve(recording(5)).resolve("report-" + recording(5) + ".json"));
        report(6, "{'channel_id':{},'archives':7,'failed_archives':'many'}");

        assertEquals("[{\"recording_id\":\"" + recording(6) + "\",\"connections\":0,\"failed\":0}]",
                archives().newest(9).toString());
    }

    @Test
    void shouldListFilesHereAndWhereOthersLie() throws IOException {
        report(1, "{'archives':[{'connection_id':'" + ALICE + "','node_name':'a@b'},{'connection_id':'" + BOB
                + "','client_id':'bob','node_name':'c@d'}]}");
        write(recording(1), "archive-" + ALICE + ".json", "{'connection_id':'" + ALICE
                + "','client_id':'alice','name':'Alice','start_time_offset':0,'stop_time_offset':8,'video':true,'video_codec_type':'VP8',"
                + "'filename':'../../secret','stats':{}}");
        write(recording(1), "archive-" + ALICE + ".webm", "media");
        write(recording(1), "unfinished-archive-" + BOB + ".webm", "media");

        List<ObjectNode> files = archives().files(recording(1), 9);

        assertEquals(2, files.size());
        assertEquals("{\"filename\":\"archive-" + ALICE
                + ".webm\",\"size\":5,\"name\":\"Alice\",\"client_id\":\"alice\","
                + "\"connection_id\":\"" + ALICE + "\",\"start_time_offset\":0,\"stop_time_offset\":8,\"video\":true,"
                + "\"video_codec_type\":\"VP8\"}", files.get(0).toString());
        assertEquals("{\"client_id\":\"bob\",\"connection_id\":\"" + BOB + "\",\"node_name\":\"c@d\"}",
                files.get(1).toString());
        assertEquals(1, archives().files(recording(1), 1).size());
        assertEquals(List.of(), archives().files("..", 9));
        assertEquals(List.of(), archives().files(recording(2), 9));
    }

    /** Who puts a recording together may have copied the directories of all nodes into one. */
    @Test
    void shouldKnowARecordingUnderAnotherName() throws IOException {
        write("monday", "report-" + recording(1) + ".json", "{'archives':[{'connection_id':'" + BOB + "'}]}");

        assertEquals("[{\"connection_id\":\"" + BOB + "\"}]",
                RecordingDirectory.at(dir.resolve("archive/monday")).files(9).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "../secret.webm", "report-RRRRRRRRRRRRRRRRRRRRRRRRR1.json", "composed.webm.json",
            "archive-../../AAAAAAAAAAAAAAAAAAAA.webm", "composed.mp4\n"})
    void shouldOpenNothingButMedia(String name) throws IOException {
        report(1, "{}");
        Files.writeString(dir.resolve("archive/secret.webm"), "secret");

        assertEquals(Optional.empty(), archives().file(recording(1), name));
        assertEquals(Optional.empty(), archives().file("..", name));
    }

    @Test
    void shouldFollowNoLinkOutOfTheDirectory() throws IOException {
        Path outside = Files.createDirectories(dir.resolve("outside"));
        Files.writeString(outside.resolve("composed.webm"), "secret");
        Files.writeString(outside.resolve("report-" + recording(2) + ".json"), "{\"channel_id\":\"secret\"}");
        write(recording(1), "composed.mp4", "media");
        Files.createSymbolicLink(dir.resolve("archive").resolve(recording(1)).resolve("composed.webm"),
                outside.resolve("composed.webm"));
        Files.createSymbolicLink(dir.resolve("archive").resolve(recording(2)), outside);
        Files.createSymbolicLink(dir.resolve("elsewhere"), dir.resolve("archive"));

        assertEquals(Optional.empty(), archives().file(recording(1), "composed.webm"));
        assertEquals(Optional.empty(), archives().file(recording(2), "composed.webm"));
        assertEquals(List.of(), archives().files(recording(2), 9));
        assertEquals(List.of(), archives().newest(9));
        assertTrue(new ArchiveDirectory(dir.resolve("elsewhere")).file(recording(1), "composed.mp4").isPresent(),
                "archive_dir itself may be a link");
    }

    @Test
    void shouldListEachStayOfAConnectionThatHasMoved() throws IOException {
        String alice = "{'connection_id':'" + ALICE + "'";
        report(1, "{'archives':[" + alice + ",'node_name':'a@b'}," + alice + ",'moves':1}]}");
        write(recording(1), "archive-" + ALICE + "-move1.json", alice + ",'moves':1}");
        write(recording(1), "archive-" + ALICE + "-move1.webm", "media");

        List<ObjectNode> files = archives().files(recording(1), 9);

        assertEquals(List.of("archive-" + ALICE + "-move1.webm", "a@b"),
                files.stream().map(file -> file.path("filename").asText(file.path("node_name").asText())).toList());
        assertEquals(1, archives().newest(1).get(0).path("connections").asInt());
    }
}
