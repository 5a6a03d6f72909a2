package starling.load;

import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.load.churn.ChurnRun;
import starling.load.run.ServerApi;

/** The part of the load tool that makes the load of {@code scripts/bench/soak}. */
@Command(name = "churn", sortOptions = false, usageHelpWidth = 110, description = {
        "Repeats a 20 s round on a cluster until stopped. Each round starts, records, migrates and ends calls and"
                + " broadcasts in new channels. One more call runs throughout. The nodes need cluster_affinity ="
                + " false and data_channel_messaging = true.",
        "", "At the same point of each round it prints a line of JSON: what was planned so far, and what was done."})
final class ChurnCommand extends ToolCommand {
    @Option(names = "--node", paramLabel = "NAME", required = true, description = "node_name; once for each node")
    private List<String> names;
    @Option(names = "--url", paramLabel = "URL", required = true, description = "its signaling URL")
    private List<URI> urls;
    @Option(names = "--api", paramLabel = "URL", required = true, description = "its API")
    private List<URI> apis;
    @Option(names = "--size", paramLabel = "N", defaultValue = "1", description = "calls, and as many broadcasts, in each round (default: ${DEFAULT-VALUE})")
    private int size;
    @Option(names = "--help", usageHelp = true, description = "show this text")
    private boolean help;

    @Override
    @SuppressWarnings("ClosingStandardOutputStreams") // the run only prints to it
    public Integer call() throws Exception {
        require(names.size() >= 2, "--node", names, "at least two");
        require(urls.size() == names.size(), "--url", urls, "one for each --node");
        require(apis.size() == names.size(), "--api", apis, "one for each --node");
        require(size >= 1 && size <= 100, "--size", size, "1..100");
        List<ChurnRun.Node> nodes = IntStream.range(0, names.size())
                .mapToObj(i -> new ChurnRun.Node(names.get(i), urls.get(i), new ServerApi(apis.get(i)))).toList();
        try (ChurnRun run = new ChurnRun(nodes, size, System.err)) {
            while (!System.out.checkError()) {
                run.round(System.out);
            }
        }
        return 0;
    }
}
