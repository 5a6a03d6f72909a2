package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An operator at the page of one node, by keyboard alone, while two people on {@code /call/} of another one talk. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class ClusterPageTest {
    private static final String ROOM = "<i>a&b</i>";
    private static final String SETTINGS = """
            cluster_affinity = false
            data_channel_messaging = true
            cluster_failure_detection = 8 s
            cluster_stable_after = 6 s
            """;

    @Test
    void shouldListAChannelAndDisconnectAParticipant(Stage stage) {
        String channel = stage.channel();
        Participant ada = stage.participant()
                .join(Participant.options("recvonly", channel, stage.spread().signalingUrl(1)).named("Ada"));
        Reader operator = new Reader(stage.page(stage.spread().node(2).address().apiUrl() + "cluster/"));

        operator.reads(card(stage.spread(), 1) + " .badge", "ready")
                .use("#channels [data-key='" + channel + "'] a").reads("#people b", "Ada")
                .use("[aria-label='Disconnect: Ada']").confirm();

        assertEquals("DISCONNECTED-API",
                ada.untilHeard("r.closed", Reader.LIMIT).at("/closed/reason").textValue());
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldDoWhatTheCommandLineDoesAndPeopleComeBackWhenTheirNodeStops(Stage stage, @TempDir Path dir)
            throws Exception {
        try (Cluster cluster = Cluster.start("cluster-page", "127.0.48.", SETTINGS)) {
            Browser browser = Guest.browser(stage, dir);
            String link = cluster.node(1).address().callUrl() + "?channel="
                    + URLEncoder.encode(ROOM, StandardCharsets.UTF_8);
            Guest ada = Guest.at(browser, link).join("Ada");
            Guest grace = Guest.at(browser, link).join("Grace").sees("Ada");
            grace.reader().use("#audio");
            Reader operator = new Reader(browser.open(cluster.node(3).address().apiUrl() + "cluster/"));
            operator.reads(card(cluster, 1) + " .shares", ROOM).use("#channels a").reads("#people b", "Ada")
                    .reads("#people", "receives video from Grace")
                    .reads("#sentences", "Grace's microphone has been muted")
                    .assertUsable();

            record(operator, ada);
            operator.use("#opened-actions button:nth-child(2)").assertUsable().confirm().reads("#message",
                    "Moved to " + name(cluster, 2) + ": 2;");
            operator.use(card(cluster, 2) + " button").confirm().reads(card(cluster, 2), "drained")
                    .use(card(cluster, 2) + " button")
                    .reads(card(cluster, 2) + " .badge", "ready");
            ada.sees("Grace").seesMarked("Grace", "muted", true);

            stopTheirNode(cluster, operator, ada, grace);

            operator.use("#close").use("#channels a").use("[aria-label='Disconnect: Ada']").page().press("Escape");
            grace.sees("Ada");
            operator.use("[aria-label='Disconnect: Ada']").confirm();
            ada.reader().reads("#notice", "The call has ended for you");
            operator.use("[data-key=end]").confirm();
            grace.reader().reads("#notice", "The call has ended for you");
        }
    }

    private static void record(Reader operator, Guest told) {
        operator.use("#opened-actions button:first-child").confirm().reads("#channels .badge", "recording");
        told.reader().sees("#recording");
        operator.reads("#opened-actions", "Stop recording").use("#opened-actions button:first-child").confirm()
                .reads("#message", "no longer recorded");
        told.reader().until("document.getElementById('recording').hidden");
    }

    /** They are moved to the node that their page came from, which then is no more. */
    private static void stopTheirNode(Cluster cluster, Reader operator, Guest ada, Guest grace) throws Exception {
        JsonNode moved = cluster.node(3).operation("Starling_20261225.MoveChannel",
                "{\"channel_id\": \"" + ROOM + "\", \"node_name\": \"" + name(cluster, 1) + "\"}");
        assertEquals(2, moved.path("moved").asInt() + moved.path("already_there").asInt(), moved::toString);
        ada.reader().page()
                .call("() => { window.before = document.querySelector('.tile:not([data-id=own])').dataset.id; }");
        long stopped = System.nanoTime();
        cluster.node(1).stop();

        ada.reader().until("document.querySelector(`.tile[data-picture]:not([data-id=own], [data-id='${before}'])`)");
        System.out.println("node stopped: back on /call/ after "
                + Duration.ofNanos(System.nanoTime() - stopped).toMillis() + " ms");
        ada.sees("Grace").seesMarked("Grace", "muted", true);
        grace.sees("Ada");
        operator.reads(card(cluster, 1) + ".broken", "not connected").assertUsable();
        cluster.node(1).awaitStopped();
        cluster.restart(1);
    }

    private static String name(Cluster cluster, int node) {
        return cluster.node(node).address().name();
    }

    private static String card(Cluster cluster, int node) {
        return "#nodes [data-key='" + name(cluster, node) + "']";
    }
}
