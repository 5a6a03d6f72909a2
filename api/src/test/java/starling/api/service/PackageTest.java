package starling.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import starling.api.InstalledTool;
import starling.media.engine.SocketBuffers;

/** What {@code scripts/package} makes of a build, here of one with hardly anything in it. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class PackageTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .getParent();

    @TempDir
    Path dir;

    @BeforeEach
    void makeABuild() throws IOException {
        Path lib = Files.createDirectories(dir.resolve("built/lib"));
        Files.writeString(lib.resolve("api-1.2.3.jar"), "node");
        Files.writeString(Files.createDirectories(dir.resolve("built/libraries")).resolve("client.tgz"), "client");
        Files.writeString(dir.resolve("built/COMMIT"), "0123abcd\n");
        Files.writeString(lib.resolve("known-1.jar"), "library");
        Files.writeString(dir.resolve("built/licences.tsv"), "known-1.jar\torg:known:1\tMIT\thttps://example.org\n");
    }

    private InstalledTool.Outcome pack(String output) throws Exception {
        return InstalledTool.run("", "sh", ROOT.resolve("scripts/package").toString(), "--no-runtime", "--built",
                dir.resolve("built").toString(), "--output", dir.resolve(output).toString());
    }

    private String run(String tool, String... arguments) throws Exception {
        InstalledTool.Outcome outcome = InstalledTool.run("", tool, arguments);
        assertEquals(0, outcome.code(), outcome.printed());
        return outcome.printed();
    }

    @Test
    void shouldMakeAnArchiveWhoseCommandRunsWhereItIsUnpacked() throws Exception {
        assertEquals(0, pack("out").code());

        run("tar", "xf", dir.resolve("out/starling-1.2.3.tar.gz").toString(), "-C", dir.toString());

        Path tree = dir.resolve("starling-1.2.3");
        assertEquals("Starling 1.2.3 (commit 0123abcd)\n",
                run("sh", tree.resolve("bin/starling").toString(), "--version"));
        String usage = run("sh", tree.resolve("bin/starling").toString(), "--help");
        assertTrue(usage.startsWith("usage: bin/starling foreground"), usage);
        assertTrue(Files.readString(tree.resolve("THIRD-PARTY.md")).contains("| known-1.jar | org:known:1 | MIT | "));
        assertTrue(Files.exists(tree.resolve("libraries/client.tgz")));
        assertTrue(Files.exists(tree.resolve("docs/installation.md")));
        assertFalse(Files.readString(tree.resolve("docs/operations.md")).contains("scripts/starling"));
        String readme = Files.readString(tree.resolve("README.md"));
        assertTrue(readme.contains("bin/starling demo\n"), readme);
        assertFalse(Files.readString(tree.resolve("README.ja.md")).contains("scripts/demo"));
        assertTrue(readme.contains("\n## Features\n") && !readme.contains("scripts/demo"), readme);
    }

    @Test
    void shouldMakeTheSameFilesOfTheSameBuild() throws Exception {
        pack("first");
        pack("second");

        assertEquals(Files.readString(dir.resolve("first/SHA256SUMS")),
                Files.readString(dir.resolve("second/SHA256SUMS")));
    }

    @Test
    void shouldPassOnNoLibraryWhoseLicenceNobodyKnows() throws Exception {
        Files.writeString(dir.resolve("built/lib/stranger-1.jar"), "library");

        InstalledTool.Outcome outcome = pack("out");

        assertEquals(1, outcome.code());
        assertTrue(outcome.printed().contains("stranger-1.jar: no licence known"), outcome.printed());
    }

    @Test
    void shouldKeepTheConfigurationOfTheDebianPackageFromTheNextVersion() throws Exception {
        assumeTrue(InstalledTool.exists("dpkg-deb"), "dpkg-deb is not installed");
        pack("out");
        String deb = dir.resolve("out/starling_1.2.3-1_all.deb").toString();

        assertEquals("/etc/starling/sora.conf\n", run("dpkg-deb", "--info", deb, "conffiles"));
        assertEquals("1.2.3-1\n", run("dpkg-deb", "--field", deb, "Version"));
        run("dpkg-deb", "--extract", deb, dir.resolve("root").toString());
        String unit = Files.readString(dir.resolve("root/lib/systemd/system/starling.service"));
        String command = "ExecStart=/usr/share/starling/bin/starling foreground --config /etc/starling/sora.conf\n";
        assertTrue(unit.contains(command) && unit.startsWith("[Unit]"), unit);
        assertTrue(Files.isExecutable(dir.resolve("root/usr/share/starling/bin/starling")));
        assertTrue(Files.exists(dir.resolve("root/usr/share/starling/libraries/client.tgz")));
        String kernel = Files.readString(dir.resolve("root/usr/lib/sysctl.d/00-starling.conf"));
        for (String limit : List.of("rmem_max", "wmem_max")) {
            assertTrue(kernel.contains("\nnet.core." + limit + " = " + SocketBuffers.WANTED_BYTES + "\n"), kernel);
        }
    }
}
