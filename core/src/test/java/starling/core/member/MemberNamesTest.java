package starling.core.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.json.JsonText;

class MemberNamesTest {
    private static final ConnectionId CONNECTION = new ConnectionId("0000000000000000000000002G");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"{'name':'Anna'} | Anna", "{'username':'Anna'} | Anna",
            "{'age':7,'displayName':'Anna'} | Anna", "{'nickname':'A','name':'Anna'} | Anna", "'Anna' | Anna",
            "{'name':'  ','user_name':'Anna'} | Anna", "{'name':7} | client", "{'name':{'name':'Anna'}} | client",
            "['Anna'] | client", "7 | client", "null | client", "- | client", "{'title':'Anna'} | client"})
    void shouldFindTheNameThatTheClientGave(String metadata, String expected) {
        assertEquals(expected, member(metadata, "client", MemberNames.USUAL).name());
    }

    @Test
    void shouldTakeNoIdForAName() {
        assertEquals("", member("{}", CONNECTION.value(), MemberNames.USUAL).name());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "{'name':'own'} | {'name':'hook'} | {'name':'put'} | put",
            "{'name':'own'} | {'name':'hook'} | - | hook", "{'name':'own'} | {'role':'host'} | {'hand':true} | own",
            "{'name':'own'} | 'host' | - | own", "'own' | 'hook' | - | hook"})
    void shouldPreferWhatWasSaidLast(String own, String byWebhook, String put, String expected) {
        assertEquals(expected, member(new Member.Metadata(json(own), json(byWebhook), json(put)), "client",
                MemberNames.USUAL).name());
    }

    @Test
    void shouldTellTheNewNameOfARenamedMember() {
        Member member = member("{'name':'Anna'}", "client", MemberNames.USUAL);

        assertEquals("Zoe", member.withNotifyMetadata(json("{'name':'Zoe'}")).name());
    }

    @Test
    void shouldDoAsTheOperatorSays() {
        String metadata = "{'name':'Anna','seat':'12b'}";

        assertEquals("12b", member(metadata, "client", new MemberNames(List.of("seat"))).name());
        assertEquals("client", member(metadata, "client", new MemberNames(List.of("row"))).name());
        assertEquals("", member(metadata, "client", MemberNames.NONE).name());
    }

    @Test
    void shouldWriteNothingThatChangesTheTextAround() {
        assertEquals("a ERROR b", name("\r\n a\n\u2028ERROR\t\u00a0\u0085b\0 "));
        assertEquals("annaX", name("\u202eanna\u2066\ufeffX\u200b\ud800"));
        assertEquals("\u0646\u200c\u0646 \ud83d\udc69\u200d\ud83d\ude80",
                name("\u0646\u200c\u0646 \ud83d\udc69\u200d\ud83d\ude80"));
        assertEquals("client", name("\u202e\n"));
    }

    @Test
    void shouldCutLongNamesBetweenCharacters() {
        String faces = "x" + "\ud83d\ude00".repeat(100);

        assertEquals("x" + "\ud83d\ude00".repeat(31), name(faces));
        assertEquals("x".repeat(MemberNames.MAX_CHARS), name("x".repeat(MemberNames.MAX_CHARS) + " x"));
        assertEquals("x".repeat(MemberNames.MAX_CHARS), member("{}", "x".repeat(255), MemberNames.USUAL).name());
    }

    @Test
    void shouldStayReadableWhateverAStrangerSays() {
        SplittableRandom random = new SplittableRandom(7);
        for (int i = 0; i < 10_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(100), 0, 0x3100).forEach(c -> text.append((char) c));
            String name = name(text.toString());
            assertTrue(name.length() <= MemberNames.MAX_CHARS && name.equals(name.strip())
                    && name.codePoints().noneMatch(c -> Character.isISOControl(c) || c == 0x2028 || c == 0x202E),
                    () -> "seed 7: " + name);
        }
    }

    private static String name(String text) {
        return member(new Member.Metadata(JsonText.of(Json.object().put("name", text)), JsonText.NONE, JsonText.NONE),
                "client", MemberNames.USUAL).name();
    }

    private static Member member(String metadata, String client, MemberNames names) {
        return member(Member.Metadata.of(json(metadata)), client, names);
    }

    private static Member member(Member.Metadata metadata, String client, MemberNames names) {
        return new Member(new Member.Ids(CONNECTION, new ClientId(client), new BundleId("b"), new ChannelId("room")),
                Role.SENDRECV, true, true, List.of(), metadata, "", Optional.empty(), names, Optional.empty());
    }

    private static JsonText json(String text) {
        return text.equals("-") ? JsonText.NONE : JsonText.parse(text.replace('\'', '"')).orElseThrow();
    }
}
