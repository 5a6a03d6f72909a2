package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** A process of the load tool, whose channels and files are named by the prefix. */
@NullMarked
record LoadRun(String prefix, Process process, Path output, Path log) {
    static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -XX:-UsePerfData -XX:MetaspaceSize=256m"
            + " -Xms400m -Xmx400m --add-opens=java.base/com.sun.crypto.provider=ALL-UNNAMED";

    static LoadRun start(ProcessBuilder tool, Path directory, String prefix) throws IOException {
        Path output = directory.resolve(prefix + ".json");
        Path log = directory.resolve(prefix + ".log");
        return new LoadRun(prefix, tool.redirectOutput(output.toFile()).redirectError(log.toFile()).start(), output,
                log);
    }

    boolean isMeasuring() throws IOException {
        return Files.readString(log).contains("measuring");
    }

    JsonNode result() throws IOException, InterruptedException {
        process.waitFor();
        return new ObjectMapper().readValue(output.toFile(), JsonNode.class);
    }

    JsonNode stop() throws IOException, InterruptedException {
        process.destroy();
        return result();
    }
}
