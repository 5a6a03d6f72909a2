package starling.browser;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Another JVM like that of the tests, with their class path. */
final class Jvm {
    private Jvm() {}

    /** @return a list to which more may be added */
    static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        command.addAll(List.of(arguments));
        return command;
    }
}
