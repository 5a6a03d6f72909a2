package starling.core.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.sdp.Sdps;

class AttributesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}               | {}          | {'name':'Eve','hand':''} | {hand=, name=Eve}
            {'team':1}       | {}          | {'name':'Eve'}           | {name=Eve}
            {'team':1}       | {}          | {'team':'red'}           | attributes: team is fixed by the token or the auth webhook (expected: another key)
            {}               | {'team':1}  | {'team':'red'}           | attributes: team is fixed by the token or the auth webhook (expected: another key)
            {}               | {'name':'own'} | {'name':'Eve'}        | {name=Eve}
            {'nickname':'A'} | {}          | {'name':'Eve'}           | attributes: name is fixed by the token or the auth webhook (expected: another key)
            {}               | {}          | {'hand':true}            | attributes: the value of hand has a wrong type (expected: text)
            {}               | {}          | ['hand']                 | attributes: a wrong type (expected: an object with text values)
            """)
    void shouldAcceptOnlyTextsThatTheServerHasNotFixed(String authz, String ext, String attributes, String expected) {
        assertEquals(expected, read(authz, ext, attributes));
    }

    @Test
    void shouldCountBytes() {
        String longest = "\u3042".repeat(338) + "xx";

        assertEquals("{a=" + longest + "}", read("{}", "{}", "{'a':'" + longest + "'}"));
        assertEquals("attributes: 1025 bytes (expected: at most 1024 as JSON)",
                read("{}", "{}", "{'a':'" + longest + "x'}"));
    }

    private static String read(String authz, String ext, String attributes) {
        Member client = new Member(
                new Member.Ids(Sdps.ALICE, new ClientId("a"), new BundleId("a"), new ChannelId("room")), Role.RECVONLY,
                true, true, List.of(),
                new Member.Metadata(json("{'name':'own'}"), json(authz), json(ext)), "", Optional.empty());
        Fields params = new Fields(Json.readObject("{\"attributes\":" + json(attributes) + "}").orElseThrow());
        String read = Attributes.read(params, client).toString();
        return params.problem().orElse(read);
    }

    private static JsonText json(String text) {
        return JsonText.parse(text.replace('\'', '"')).orElseThrow();
    }
}
