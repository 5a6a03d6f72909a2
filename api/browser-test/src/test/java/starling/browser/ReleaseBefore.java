package starling.browser;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The version that a cluster is upgraded from, built from its commit into a source tree of its own below {@code target}. */
final class ReleaseBefore {
    private ReleaseBefore() {}

    /** Returns the source tree of a commit or tag, which is built once. */
    static Path build(String from) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Directories.root().resolve("scripts/build-release").toString(), from)
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException("scripts/build-release " + from + ": " + output);
        }
        return Path.of(output.substring(output.lastIndexOf('\n') + 1));
    }
}
