package starling.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.core.json.Json;
import starling.load.run.LoadOptions;
import starling.load.run.LoadResult;
import starling.load.run.LoadRun;
import starling.load.run.ServerApi;

/** The part of the load tool that shows a new node all that nodes do, for {@code scripts/starling train}. */
@Command(name = "train", sortOptions = false, usageHelpWidth = 110, description = {
        "Forms a one-node cluster on a new node and runs several calls through it, to train its JVM.",
        "", "Exit code: 0 every call had a participant; 1 otherwise; 2 wrong options."})
final class TrainCommand extends ToolCommand {
    /** Small rooms through TURN, as SDKs come; a conference with simulcast, messages and all signaling by data channel. */
    private static final List<String> CALLS = List.of("--senders 1 --receivers 10 --transport turn",
            "--senders 0 --receivers 0 --participants 4 --simulcast --switch 1 --messages 5 --transport direct");
    private static final List<String> QUESTIONS = List.of("Sora_20211215.ListClusterNodes",
            "Sora_20201013.ListConnections", "Sora_20171101.GetStatsAllConnections", "Sora_20171010.GetStatsReport");
    private static final int READY_SECONDS = 60;

    @Option(names = "--url", paramLabel = "URL", required = true, description = "signaling URL")
    private URI url;
    @Option(names = "--api", paramLabel = "URL", required = true, description = "the node's API")
    private URI api;
    @Option(names = "--node", paramLabel = "NAME", required = true, description = "node_name")
    private String node;
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "8", description = "duration of the calls (default: ${DEFAULT-VALUE})")
    private int seconds;
    @Option(names = "--help", usageHelp = true, description = "show this text")
    private boolean help;

    @Override
    public Integer call() throws Exception {
        require(seconds >= 1, "--seconds", seconds, "at least 1");
        ServerApi server = new ServerApi(api);
        ObjectNode names = Json.object();
        names.putArray("node_name_list").add(node);
        // On a busy machine the answer comes too late, and the cluster is formed all the same.
        server.call("Sora_20221221.InitCluster", names).exceptionally(late -> null).join();
        if (!becomesReady()) {
            System.err.println(api + "ready: does not answer 200 (expected: within " + READY_SECONDS + " s)");
            return 1;
        }
        ExecutorService threads = Executors.newFixedThreadPool(CALLS.size());
        try {
            List<Future<LoadResult>> calls = new ArrayList<>();
            for (String options : CALLS) {
                LoadRun run = new LoadRun(options(options), new PrintStream(OutputStream.nullOutputStream()));
                calls.add(threads.submit(run::run));
            }
            boolean joined = true;
            for (Future<LoadResult> call : calls) {
                joined &= call.get().joins().joined() > 0;
            }
            for (String question : QUESTIONS) {
                // The calls are what counts: an answer that comes late is no reason to throw them away.
                server.call(question, Json.object()).exceptionally(late -> null).join();
            }
            return joined ? 0 : 1;
        } finally {
            threads.shutdownNow();
        }
    }

    private LoadOptions options(String more) {
        return LoadCommand
                .options((more + " --warm 0 --seconds " + seconds + " --url " + url + " --api " + api).split(" "));
    }

    private boolean becomesReady() throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest ready = HttpRequest.newBuilder(api.resolve("ready")).timeout(Duration.ofSeconds(READY_SECONDS))
                .build();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (http.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode() != 200) {
            if (System.nanoTime() > end) {
                return false;
            }
            Thread.sleep(100);
        }
        return true;
    }
}
