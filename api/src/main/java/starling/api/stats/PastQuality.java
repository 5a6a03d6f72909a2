package starling.api.stats;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.Notify;
import starling.media.members.Examined;
import starling.media.members.PastCalls;
import starling.media.port.Threads;

/** Looks up in {@code quality.jsonl} what was wrong in a call that is over. Any thread. */
public final class PastQuality implements PastCalls {
    private static final Logger LOG = LoggerFactory.getLogger(PastQuality.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** What was wrong at a time stands in a line of the minute that follows. */
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(130);
    /** So lines of one node sort by time. */
    private static final String BEGINNING = "{\"timestamp\":\"";
    /** Questions that wait for the one before; others fail. */
    private static final int MAX_WAITING = 20;

    private final QualityLog log;
    private final Function<Instant, List<Path>> files;
    /** One file after the other is read, and by a thread that nobody else needs. */
    private final Executor reader = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING), Threads.daemon("past-quality"));

    /**
     * @param log what waits there is not in a file yet
     * @param files those with lines of that time and later, the oldest first
     */
    public PastQuality(QualityLog log, Function<Instant, List<Path>> files) {
        this.log = log;
        this.files = files;
    }

    @Override
    public CompletionStage<List<Examined>> at(ChannelId channel, Instant at) {
        try {
            return CompletableFuture.supplyAsync(() -> find(channel, at), reader);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private List<Examined> find(ChannelId channel, Instant at) {
        Collection<Examined> waiting = log.waiting().values(); // before the files: they may be written meanwhile
        Map<ConnectionId, Examined> found = new LinkedHashMap<>();
        read(channel, at).forEach(one -> keep(one, at, found));
        waiting.stream().filter(one -> one.connection().channel().equals(channel))
                .forEach(one -> keep(one, at, found));
        return List.copyOf(found.values());
    }

    private static void keep(Examined one, Instant at, Map<ConnectionId, Examined> found) {
        Examined then = new Examined(one.connection(),
                one.findings().stream().filter(finding -> finding.isAt(at)).toList());
        if (!then.findings().isEmpty()) {
            found.putIfAbsent(one.connection().connection(), then);
        }
    }

    private List<Examined> read(ChannelId channel, Instant at) {
        List<Examined> found = new ArrayList<>();
        String from = BEGINNING + Notify.timestamp(at);
        String to = BEGINNING + Notify.timestamp(at.plus(WRITTEN_WITHIN));
        String member = "\"channel_id\":" + MAPPER.getNodeFactory().textNode(channel.value());
        for (Path file : files.apply(at)) {
            try (BufferedReader lines = open(file)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (!line.startsWith(BEGINNING) || line.compareTo(from) < 0) {
                        continue;
                    }
                    if (line.compareTo(to) >= 0) {
                        return found;
                    }
                    if (line.contains(member)) {
                        read(line, found);
                    }
                }
            } catch (IOException e) {
                LOG.warn("QUALITY-NOT-READ | file={}: {}", file, e.toString());
            }
        }
        return found;
    }

    private static void read(String line, List<Examined> found) {
        try {
            found.add(QualityLine.read(MAPPER.readTree(line)));
        } catch (JsonProcessingException | RuntimeException e) {
            LOG.debug("a line of quality.jsonl is damaged, as after a power failure", e);
        }
    }

    private static BufferedReader open(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".bz2") || name.endsWith(".xz") || name.endsWith(".zst")) {
            throw new IOException("compressed (expected: not, or by gzip)");
        }
        return new BufferedReader(new InputStreamReader(
                name.endsWith(".gz") ? new GZIPInputStream(Files.newInputStream(file)) : Files.newInputStream(file),
                StandardCharsets.UTF_8));
    }
}
