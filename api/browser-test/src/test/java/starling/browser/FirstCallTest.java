package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import starling.partition.FreePorts;

/** {@code starling demo}, as somebody runs it who has only unpacked the archive. */
@Tag("slow")
@Order(2)
@ExtendWith(Stage.Extension.class)
class FirstCallTest {
    @Test
    void shouldCarryACallAndLeaveNothingBehind(Stage stage, @TempDir Path dir) throws Exception {
        Path temporary = Files.createDirectory(dir.resolve("temporary"));
        ProcessBuilder starter = NodeProcess
                .shortLived(new ProcessBuilder(Directories.root().resolve("scripts/starling").toString(), "demo",
                        "--port", Integer.toString(FreePorts.freePorts(3, "127.0.0.1"))));
        starter.environment().put("TMPDIR", temporary.toString());
        Process demo = starter.redirectErrorStream(true).start();
        List<ProcessHandle> started;
        List<LogTail> tails = List.of();
        try {
            List<String> printed = demo.inputReader(StandardCharsets.UTF_8).lines()
                    .takeWhile(line -> !line.equals("ready")).toList();
            String link = printed.stream().filter(line -> line.contains("/call/")).findFirst()
                    .orElseThrow(() -> new AssertionError(printed))
                    .replaceFirst(".* ", "");
            started = demo.descendants().toList();
            try (Stream<Path> work = Files.list(temporary)) {
                tails = work.map(LogTail::follow).toList();
            }
            Browser browser = Guest.browser(stage, dir);

            Guest ada = Guest.at(browser, link).join("Ada");
            Guest grace = Guest.at(browser, link).join("Grace").sees("Ada");
            grace.reader().use("#audio");

            ada.sees("Grace").seesMarked("Grace", "muted", true);
            ada.reader().use("#chat-button").write("#say-text", "hello");
            grace.reader().use("#chat-button").reads("#said p", "hello");
        } finally {
            tails.forEach(LogTail::freeze);
            demo.destroy();
            assertTrue(demo.waitFor(1, TimeUnit.MINUTES));
        }
        assertEquals(List.of(), started.stream().filter(ProcessHandle::isAlive).toList());
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
