package starling.api.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.api.FakeChannels;
import starling.core.allocation.PictureReason;
import starling.core.id.ConnectionId;
import starling.media.engine.MediaStats;
import starling.media.engine.ReceivedVideo;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.PackedText;

class ReceivedVideoJsonTest {
    private static final ConnectionId ALICE = new ConnectionId("0000000000000000000000002G");
    private static final ConnectionId BOB = new ConnectionId("0000000000000000000000004G");

    private static String video(List<ReceivedVideo> videos, String told) {
        ObjectNode statistics = ConnectionStatsJson.of(FakeChannels.STATS.connection(), MediaStats.EMPTY,
                Instant.EPOCH);
        Optional<ConnectionRtcStats> stats = told.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConnectionRtcStats(FakeChannels.STATS.connection(), Instant.EPOCH,
                        PackedText.of(told.replace('\'', '"'))));
        return ReceivedVideoJson.putInto(statistics, videos, stats,
                sender -> sender.equals(ALICE) ? "Alice" : "").at("/downlink/video").toString()
                .replace('"', '\'');
    }

    @Test
    void shouldTellOfEachSenderWhatArrivesAndWhy() {
        List<ReceivedVideo> videos = List.of(
                new ReceivedVideo(ALICE, 4_000_000_000L, true, 2, 1, PictureReason.LINE, 480, 3, 2),
                new ReceivedVideo(BOB, 7, false, 2, 0, PictureReason.NO_SIMULCAST, 700, 0, 0));

        assertEquals("[{'sender_connection_id':'" + ALICE
                + "','sender_name':'Alice','request_rid':'r2','current_rid':'r1','reason':'line',"
                + "'kbps':480,'total_switched':3,'temporal_layers':2},{'sender_connection_id':'" + BOB
                + "','reason':'no_simulcast','kbps':700,'total_switched':0}]", video(videos, ""));
        assertEquals("", video(List.of(), "[]"));
    }

    /** Its own SSRC is that of the audio's outbound stream, too: only what arrives counts. */
    @Test
    void shouldAddWhatTheClientHasToldOfThatPicture() {
        List<ReceivedVideo> videos = List
                .of(new ReceivedVideo(ALICE, 4_000_000_000L, true, -1, -1, PictureReason.NOTHING_ASKED, 0, 3, 0));
        String told = "[{'type':'outbound-rtp','ssrc':4000000000,'framesDecoded':1},{'type':'inbound-rtp','ssrc':7},"
                + "{'id':'a','type':'inbound-rtp','ssrc':4000000000,'framesDecoded':900,'freezeCount':2,"
                + "'totalFreezesDuration':0.50,'packetsReceived':5},{'type':'codec'}]";

        assertEquals("[{'sender_connection_id':'" + ALICE
                + "','sender_name':'Alice','request_rid':'none','current_rid':'none',"
                + "'reason':'nothing_asked','kbps':0,'total_switched':3,'rtc_stats':{'framesDecoded':900,"
                + "'freezeCount':2,'totalFreezesDuration':0.50}}]", video(videos, told));
    }
}
