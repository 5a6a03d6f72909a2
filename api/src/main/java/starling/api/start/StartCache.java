package starling.api.start;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** For the operator: whether this process began with what {@code scripts/starling train} has left for it. */
final class StartCache {
    private StartCache() {}

    /** Of this process; empty where Java knows no such thing. */
    static Optional<String> current() {
        return text(System.getProperty("starling.cache"), System.getProperty("java.vm.info", ""),
                System.getProperty("starling.command", "starling"));
    }

    /**
     * @param found what {@code scripts/starling} found beside the jars
     * @param vmInfo has the word <i>sharing</i> if the JVM has taken it
     * @param command what the operator types for {@code scripts/starling}
     */
    static Optional<String> text(@Nullable String found, String vmInfo, String command) {
        if (found == null) {
            return Optional.empty();
        }
        String again = " (expected: " + command + " train, once more)";
        return Optional.of(switch (found) {
            case "fits" -> vmInfo.contains("sharing") ? "in use" : "refused by Java" + again;
            case "outdated" -> "not used, made for another Java or other jars" + again;
            case "flags" -> "not used, the flags given for Java do not go with it";
            default -> "none (" + command + " train makes one: nodes are ready sooner)";
        });
    }
}
