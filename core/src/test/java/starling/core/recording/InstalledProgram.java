package starling.core.recording;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** A program of the machine that tests use if it is there. */
public record InstalledProgram(String name) {
    /** @param bytes standard output and error together */
    public record Outcome(int code, byte[] bytes) {
        public String text() {
            return new String(bytes, StandardCharsets.UTF_8).strip();
        }
    }

    public boolean isMissing() throws InterruptedException {
        try {
            run("-version");
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** To its end. */
    public Outcome run(String... arguments) throws IOException, InterruptedException {
        String[] command = new String[arguments.length + 1];
        command[0] = name;
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        byte[] printed = process.getInputStream().readAllBytes();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            throw new IOException(name + " does not end");
        }
        return new Outcome(process.exitValue(), printed);
    }
}
