package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the commands under "A first cluster" in {@code docs/cluster.md} as they are written. */
@Tag("trial")
@Tag("cluster")
@Isolated("uses the default ports, and a busy node would not get the channel")
class FirstClusterPageTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```");
    private static final String SKIP = ">> any lines >>";
    private static final String REDIRECTED = "starling_cluster_redirects_total [1-9]";
    private static final String RELAYED = "starling_relay_received_packets_total\\{peer=\"node-01@127.0.0.1\"} [1-9]\\d\\d+";
    /** Registers node 3 again, takes its data away, and runs the two commands that its status then advises. */
    private static final String LOSE_DATA_DIR = """
            rm -r $dir/data-3
            scripts/starling daemon --config $dir/3.conf
            scripts/starling cluster register node-01@127.0.0.1 --config $dir/3.conf
            scripts/starling stop --config $dir/3.conf
            rm -r $dir/data-3
            scripts/starling daemon --config $dir/3.conf
            until scripts/starling status --config $dir/3.conf | grep 'advice: .*purge it, then register it' >$dir/advice; do :; done
            cat $dir/advice
            member=$(sed 's/.* On node-0\\(.\\)@.*/\\1/' $dir/advice)
            scripts/starling $(grep -o 'cluster purge [^ ]*' $dir/advice) --config $dir/$member.conf
            scripts/starling $(grep -o 'cluster register [^ ]*' $dir/advice) --config $dir/3.conf
            scripts/starling status --config $dir/3.conf
            grep -c LEDGER-MISSING $dir/log-3/cluster.jsonl
            """;

    @TempDir
    private Path temporary;

    @AfterEach
    void stopNodes() throws Exception {
        try (Stream<Path> files = Files.walk(temporary, 2)) {
            for (Path conf : files.filter(file -> file.toString().endsWith(".conf")).toList()) {
                DemoTest.run(List.of("scripts/starling", "stop", "--config", conf.toString()));
            }
        }
    }

    @Test
    void shouldWorkWithTheApiCalls() throws Exception {
        assertLinesMatch(List.of(SKIP, "\\{\"node_name_list\":.*", "\\{\"contact_node_name\":.*",
                "(.*\"connected\":true){3}.*", SKIP, REDIRECTED, SKIP, RELAYED, SKIP,
                "\\{\"node_name\":\"node-03@127.0.0.3\",\"warning\":\"no failure is tolerated now.*"), run(story()));
    }

    @Test
    void shouldWorkWithTheCommandsAndRecoverFromALostDataDir() throws Exception {
        String commands = story().replaceAll("(?m)^api .*\n# or: ", "");

        assertLinesMatch(List.of(SKIP, "The cluster is formed: .*", SKIP, "node-03@127.0.0.3 +yes .*", SKIP, REDIRECTED,
                SKIP, RELAYED, SKIP, "Purged: node-03@127.0.0.3", "starling: warning: no failure is tolerated now.*",
                SKIP,
                "ready: yes", SKIP, "channels: 0", "1"), run(commands + LOSE_DATA_DIR));
    }

    private static String story() throws IOException {
        String page = Files.readString(Directories.root().resolve("docs/cluster.md"));
        return BLOCK.matcher(page.substring(0, page.indexOf("\n## Seed nodes"))).results().map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    private List<String> run(String script) throws Exception {
        assumeTrue(DemoTest.portsAreFree(), "a demo or something else has the default ports");
        DemoTest.Finished finished = DemoTest.run(List.of("env", "TMPDIR=" + temporary, "sh", "-ec", script));
        assertEquals(0, finished.exitCode(), finished.output());
        return finished.output().lines().toList();
    }
}
