package starling.api.http;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.api.archive.ArchiveNames;
import starling.api.jobs.ClusterJobs;
import starling.api.jobs.JobService;

/** Serves the links of {@code CreateVideoLinks} on the signaling ports. The node that a link names checks it, so it works at every node. */
@NullMarked
record VideoRoute(ClusterJobs jobs) {
    private static final Pattern PATH = Pattern
            .compile(JobService.VIDEO_PATH + "([0-9]{1,5})/([0-9A-Z]{26})(-audio)?\\.mp4");
    private static final int MAX_QUERY = 100;

    static boolean serves(HttpRequest request) {
        return request.getUri().path().startsWith(JobService.VIDEO_PATH) && request.method().equals(HttpMethods.GET);
    }

    CompletionStage<HttpResponse> answer(HttpRequest request) {
        Matcher path = PATH.matcher(request.getUri().path());
        String query = request.getUri().rawQueryString().orElse("");
        Optional<String> node = jobs.calls().nodes().stream()
                .filter(each -> path.matches() && JobService.key(each).equals(path.group(1))).findAny();
        if (node.isEmpty() || query.length() > MAX_QUERY) {
            return CompletableFuture.completedStage(gone());
        }
        String recording = path.group(2);
        boolean audio = path.group(3) != null;
        String name = audio ? ArchiveNames.COMPOSED_AUDIO : ArchiveNames.COMPOSED;
        return jobs.openVideo(node.get(), recording, name, query)
                .thenApply(size -> FileResponse.of(name, size, 0, request,
                        (position, length) -> jobs.read(node.get(), recording, name, position, length,
                                true))
                        .addHeader(RawHeader.create("content-disposition",
                                "attachment; filename=\"" + recording + (audio ? "-audio" : "") + ".mp4\"")))
                .exceptionally(refused -> gone());
    }

    private static HttpResponse gone() {
        return HttpResponse.create().withStatus(404)
                .withEntity("This link has expired, or the video is not available. Ask for a new link.\n");
    }
}
