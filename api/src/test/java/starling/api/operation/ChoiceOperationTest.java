package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.Choice;

/** A receiver's choice: what is asked and what is answered. */
class ChoiceOperationTest {
    private static final String IDS = "'channel_id':'room','connection_id':'00000000000000000000000000'";
    private static final String SENDER = "{'connection_id':'0000000000000000000000000R'";
    private static final String ALL = "200 {" + IDS
            + ",'others':{'audio':true,'video':true,'priority':0},'senders':[]}";

    private final Catalogue catalogue = new Catalogue();

    private String call(String name, String more) {
        ApiAnswer answer = catalogue.answer("Starling_20261226." + name,
                Optional.of(("{" + IDS + more + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        return answer.status() + " " + answer.body().toString().replace('"', '\'');
    }

    @Test
    void shouldAnswerWithTheChoiceUntilItIsTakenBack() {
        String chosen = "200 {" + IDS + ",'others':{'audio':false,'video':false,'priority':0},'senders':[" + SENDER
                + ",'audio':true,'video':true,'rid':'r1','priority':-2}]}";

        assertEquals(chosen, call("Choose",
                ",'others':{'audio':false,'video':false,'rid':null},'senders':[" + SENDER
                        + ",'rid':'r1','priority':-2}]"));
        assertEquals(chosen, call("GetChoice", ""));
        assertEquals(ALL, call("Choose", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "'others':{'audio':'no'} | InvalidChoice | others.audio: a wrong type or value (expected: true or false)",
            "'others':{'rid':'none'} | InvalidChoice | for no picture, video: false",
            "'others':{'priority':101} | InvalidChoice | from -100 to 100",
            "'others':{'max_frame_rate':0} | InvalidChoice | from 1 to 240; leave it out for the full frame rate",
            "'others':{'max_frame_rate':'15'} | InvalidChoice | others.max_frame_rate",
            "'others':{'priority':1.5} | InvalidChoice | others.priority",
            "'others':{'priority':'1'} | InvalidChoice | others.priority",
            "'senders':['anna'] | InvalidChoice | senders[0]: no object",
            "'senders':[{}] | InvalidChoice | senders[0].connection_id: no connection id",
            "'senders':[" + SENDER + "}," + SENDER + "}] | InvalidChoice | one entry for a sender",
            "'senders':[{'connection_id':'0000000000000000000000001G'}] | SenderNotFound | [0000000000000000000000001G]"})
    void shouldRefuseWithAReasonAndChangeNothing(String wrong, String error, String reason) {
        String answer = call("Choose", "," + wrong);

        assertTrue(answer.startsWith("400 {'error_type':'" + error) && answer.contains(reason), answer);
        assertEquals(ALL, call("GetChoice", ""));
    }

    @Test
    void shouldRefuseTooManySenders() {
        String answer = call("Choose", ",'senders':[" + "{},".repeat(Choice.MAX_SENDERS) + "{}]");

        assertTrue(answer.contains("senders: 501 entries (expected: <= 500"), answer);
    }
}
