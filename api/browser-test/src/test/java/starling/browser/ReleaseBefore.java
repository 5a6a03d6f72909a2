package starling.browser;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The version that a cluster is upgraded from, built from its commit into a source tree of its own below {@code target}. */
final class ReleaseBefore {
    private ReleaseBefore() {}

    /** Returns the source tree of a commit or tag, which is built once. */
    static Path build(String from) throws IOException, InterruptedException {
        String commit = run(Directories.root(), "git", "rev-parse", "--verify", from + "^{commit}");
        Path tree = Directories.root().resolve("target/upgrade-from").resolve(commit);
        Path built = tree.resolve("built");
        if (!Files.exists(built)) {
            Cluster.delete(tree);
            Files.createDirectories(tree);
            // A work tree would stay known to the repository when target is deleted.
            run(Directories.root(), "sh", "-c", "git archive " + commit + " | tar -x -C '" + tree + "'");
            run(tree, "mvn", "--batch-mode", "--quiet", "--no-transfer-progress", "-pl", "api,api/load", "-am",
                    "package",
                    "-DskipTests");
            Files.createFile(built);
        }
        return tree;
    }

    private static String run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(List.of(command) + ": " + output);
        }
        return output;
    }
}
