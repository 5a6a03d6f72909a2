package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.FakeControl;
import starling.cluster.move.MoveTally;
import starling.cluster.move.MovedChannel;

/** The operations that move calls, on a node that is a fake. */
class MoveOperationTest {
    private static final String MOVE = "Starling_20261225.MoveChannel";
    private static final String MODE = "Sora_20211215.ChangeMode";

    private final Catalogue catalogue = new Catalogue();

    @Test
    void shouldTellWhoMovedAndWhyOthersStayed() {
        catalogue.channels.moved = new MovedChannel(4, new MoveTally(1, Map.of("a", 1, "b", 2)), List.of("c@d"));

        assertEquals("{'channel_id':'room','node_name':'a@b','moved':1,'already_there':4,'stayed':3,'reasons':["
                + "{'reason':'b','connections':2},{'reason':'a','connections':1}],'silent_nodes':['c@d']}",
                call(MOVE, "{'channel_id':'room','node_name':'a@b'}"));
        call(MOVE, "{'channel_id':'room','node_name':'a@b','connection_id':'" + FakeControl.KNOWN + "'}");

        assertEquals(List.of("move all to a@b", "move " + FakeControl.KNOWN + " to a@b"), catalogue.channels.calls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            MOVE + " | {'channel_id':'nobody','node_name':'a@b'} | ChannelNotFound",
            MOVE + " | {'channel_id':'room','node_name':'a'} | InvalidNodeName",
            MOVE + " | {'channel_id':'room','node_name':'a@b','connection_id':'0000000000000000000000000R'} | ConnectionNotFound",
            MODE + " | {'mode':'normal','move':true} | MoveRefused"})
    void shouldRefuseAndSayWhatIsExpected(String target, String body, String error) {
        String answer = call(target, body);

        assertTrue(answer.startsWith("{'error_type':'" + error + "'") && answer.contains("(expected: "), answer);
        assertFalse(catalogue.control.drain().status().draining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            MODE + " | {'mode':'block_new_connection','move':true} | true",
            MODE + " | {'mode':'block_new_connection'} | false", "Starling_20261123.StartDrain | {'move':true} | true",
            "Starling_20261123.StartDrain | {'move':false} | false"})
    void shouldMoveCallsOnlyIfAskedTo(String target, String body, boolean moving) {
        call(target, body);

        assertEquals(moving, catalogue.control.drain().status().moves().moving());
    }

    private String call(String target, String body) {
        return catalogue.answer(target, Optional.of(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8))).body()
                .toString().replace('"', '\'');
    }
}
