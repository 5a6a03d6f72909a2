package starling.browser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The load tool as a process, from the class path of the tests. */
final class LoadProcess {
    private LoadProcess() {}

    /** @param name of its files below target: {@code name.out} with the result, {@code name.log} with the progress */
    static Process start(String name, List<String> arguments) throws IOException {
        List<String> command = Jvm.command("-Xmx512m", "-XX:+UseSerialGC",
                "--add-opens=java.base/com.sun.crypto.provider=ALL-UNNAMED", "starling.load.LoadMain");
        if ("root".equals(System.getProperty("user.name"))) {
            // As scripts/load: a tool that waits for a processor measures its own pauses.
            command.add(1, "-XX:ThreadPriorityPolicy=1");
        }
        command.addAll(arguments);
        return new ProcessBuilder(command).redirectOutput(output(name).toFile())
                .redirectError(progress(name).toFile()).start();
    }

    static Path progress(String name) {
        return Directories.module().resolve("target/" + name + ".log");
    }

    static Path output(String name) {
        return Directories.module().resolve("target/" + name + ".out");
    }
}
