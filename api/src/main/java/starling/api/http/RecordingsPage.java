package starling.api.http;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import starling.api.archive.ArchiveDirectory;
import starling.api.archive.FileLinks;
import starling.cluster.StarlingNode;
import starling.core.member.Notify;
import starling.media.members.ListedChannel;
import starling.media.port.Threads;

/** The operator's page at {@value #PATH}: begins and ends recordings, and plays what this node has written. Any thread may call. */
final class RecordingsPage {
    static final String PATH = "/recordings/";
    /** What the page asks for: the channels here, the newest recordings, and the files of one. */
    static final String CHANNELS_PATH = PATH + "channels.json";
    static final String NEWEST_PATH = PATH + "newest.json";
    static final String FILES_PATH = PATH + "files.json";
    /** Before the recording and the name of a file. */
    static final String FILE_PATH = PATH + "file/";

    private static final int MAX_CHANNELS = 200;
    private static final int MAX_RECORDINGS = 100;
    private static final int MAX_FILES = 500;
    /** More readers would only make a disk seek that is being written on. */
    private static final int READERS = 4;
    private static final int IDLE_SECONDS = 10;

    private final StarlingNode node;
    private final ArchiveDirectory archives;
    private final FileLinks links;
    private final Executor reading = readers();

    RecordingsPage(StarlingNode node, InstantSource clock) {
        this.node = node;
        this.archives = new ArchiveDirectory(node.channels().recordingDirectory());
        this.links = new FileLinks(new SecureRandom(), clock);
    }

    /** Threads of its own, gone when nobody looks: those for HTTP wait for no disk. */
    private static Executor readers() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(READERS, READERS, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), Threads.daemon("recordings"));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** The answer to one of the page's questions; the caller may know everything. */
    CompletionStage<ObjectNode> tell(HttpRequest request) {
        return switch (request.getUri().path()) {
            case CHANNELS_PATH -> CompletableFuture.completedStage(channels());
            case NEWEST_PATH -> list("recordings", () -> archives.newest(MAX_RECORDINGS));
            default -> list("files", () -> files(request.getUri().rawQueryString().orElse("")));
        };
    }

    private ObjectNode channels() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("node_name", node.status().nodeName())
                .put("directory", node.channels().recordingDirectory().toString());
        List<ListedChannel> all = node.control().channels();
        json.put("channels", all.size());
        Comparator<ListedChannel> order = Comparator.comparing(channel -> channel.recording().isEmpty());
        all.stream()
                .sorted(order.thenComparing(channel -> -channel.connections())
                        .thenComparing(channel -> channel.channel().value()))
                .limit(MAX_CHANNELS).map(RecordingsPage::describe).forEach(json.putArray("largest")::add);
        return json;
    }

    private static ObjectNode describe(ListedChannel channel) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("channel_id", channel.channel().value())
                .put("connections", channel.connections());
        channel.recording().ifPresent(recording -> json.put("recording_id", recording.id().value())
                .put("start_timestamp", Notify.timestamp(recording.created())));
        return json;
    }

    private interface Reading {
        List<ObjectNode> read() throws IOException;
    }

    private CompletionStage<ObjectNode> list(String name, Reading what) {
        return CompletableFuture.supplyAsync(() -> {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            try {
                json.putArray(name).addAll(what.read());
            } catch (IOException e) {
                json.put("problem", "archive_dir cannot be read: " + e);
            }
            return json;
        }, reading);
    }

    private List<ObjectNode> files(String recording) throws IOException {
        List<ObjectNode> files = archives.files(recording, MAX_FILES);
        files.stream().filter(file -> file.has("filename")).forEach(file -> {
            String path = recording + "/" + file.path("filename").asText();
            file.put("link", "file/" + path + "?" + links.sign(path));
        });
        return files;
    }

    /** The file that a signed link names. */
    CompletionStage<HttpResponse> file(HttpRequest request) {
        String path = request.getUri().path().substring(FILE_PATH.length());
        if (!links.admits(path, request.getUri().rawQueryString().orElse(""))) {
            return CompletableFuture.completedStage(HttpResponse.create().withStatus(403)
                    .withEntity("This link has had its hour; the page of the recordings has new ones.\n"));
        }
        int slash = path.indexOf('/');
        return CompletableFuture.supplyAsync(() -> archives.file(path.substring(0, slash), path.substring(slash + 1))
                .map(file -> FileResponse.of(file, request, reading)).orElseGet(SignalingRoute::notFound), reading);
    }
}
