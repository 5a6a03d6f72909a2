package starling.api.cli;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.media.MediaKind;

/** Reads the state of a source from the log of one FFmpeg run, and passes only the errors on. One thread writes, and another one asks. */
@NullMarked
final class IngestLog implements Consumer<String> {
    static final String OPTIONS = "-loglevel +level+info -nostats";
    private static final Pattern LINE = Pattern
            .compile("((?:\\[[^]]* @ [^]]*] ){0,2})\\[(info|warning|error|fatal|panic)] (.*)", Pattern.DOTALL);

    private final String keyPath;
    private final Consumer<String> errors;
    private final Set<MediaKind> decoded = ConcurrentHashMap.newKeySet();
    private final Set<MediaKind> announced = ConcurrentHashMap.newKeySet();
    private volatile boolean inputOpen;
    private volatile boolean wrongKey;
    private boolean keyInApp;
    private boolean inError = true;

    /** @param keyPath the path that an encoder must know, without the first slash; empty to accept all */
    IngestLog(String keyPath, Consumer<String> errors) {
        this.keyPath = keyPath;
        this.errors = errors;
    }

    /** Filters that log the first frame of a track. */
    static String firstFrameFilter(MediaKind kind) {
        String filter = kind == MediaKind.AUDIO ? "ametadata" : "metadata";
        return filter + "=add:first_frame:" + kind.text() + ":enable='eq(n,0)'," + filter + "=print:first_frame";
    }

    @Override
    public void accept(String line) {
        Matcher parts = LINE.matcher(line);
        boolean hasLevel = parts.matches();
        if (hasLevel) {
            inError = !parts.group(2).matches("info|warning");
            read(parts.group(3));
        }
        if (inError) {
            errors.accept(hasLevel ? parts.group(1) + parts.group(3) : line);
        }
    }

    private void read(String message) {
        if (message.startsWith("Stream mapping:")) {
            inputOpen = true;
        } else if (!inputOpen && message.matches(" *Stream #0:\\S+ (Audio|Video): .*")) {
            announced.add(message.contains(" Audio: ") ? MediaKind.AUDIO : MediaKind.VIDEO);
        } else if (message.startsWith("first_frame=")) {
            decoded.add(message.endsWith("audio") ? MediaKind.AUDIO : MediaKind.VIDEO);
        } else if (message.startsWith("App field don't match up: " + keyPath + " <-> ")) {
            keyInApp = true; // as from OBS with the whole URL as its server
        } else if (message.startsWith("Unexpected stream ") || message.startsWith("WARNING: Path ")) {
            wrongKey = !keyPath.isEmpty() && !keyInApp;
        }
    }

    boolean isInputOpen() {
        return inputOpen;
    }

    boolean announcesBothTracks() {
        return announced.size() == 2;
    }

    boolean hasDecoded(MediaKind kind) {
        return decoded.contains(kind);
    }

    /** FFmpeg's RTMP and RTSP listeners only warn of it. */
    boolean hasWrongKey() {
        return wrongKey;
    }
}
