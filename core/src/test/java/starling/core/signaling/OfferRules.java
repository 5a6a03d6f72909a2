package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import starling.core.sdp.SdpParser;
import starling.core.sdp.SdpSection;

/** Checks the offers of one connection against JSEP (RFC 8829 section 5.2.2) and BUNDLE (RFC 9143). */
@NullMarked
final class OfferRules {
    /** Values that must be the same in all sections of all offers. */
    private final Map<String, String> constants = new HashMap<>();
    private final Set<String> usedMids = new HashSet<>();
    private List<SdpSection> previous = List.of();
    private List<String> acceptedMids = List.of();
    private long version;

    void onAnswer(String sdp) {
        acceptedMids = liveMids(sections(sdp));
    }

    void check(String offer) {
        String[] origin = value(offer, "o=").split(" ", -1);
        constant("session id", origin[1]);
        assertEquals(version++, Long.parseLong(origin[2]), "session version");
        constant("fingerprint", value(offer, "a=fingerprint:"));
        constant("password of " + ufrag(offer), value(offer, "a=ice-pwd:"));
        constant("ufrag of " + value(offer, "a=ice-pwd:"), ufrag(offer));

        List<SdpSection> sections = sections(offer);
        assertEquals(String.join(" ", liveMids(sections)), value(offer, "a=group:BUNDLE "), "BUNDLE group");
        constant("BUNDLE tag", liveMids(sections).get(0));
        assertTrue(sections.get(0).attributes().first("candidate").isPresent(), "candidates in the tagged section");
        assertTrue(sections.size() >= previous.size(), "a section was removed");
        for (int i = 0; i < sections.size(); i++) {
            SdpSection section = sections.get(i);
            constant("kind of section " + i, section.media());
            String before = i < previous.size() ? mid(previous.get(i)) : "";
            if (!mid(section).equals(before)) {
                assertTrue(usedMids.add(mid(section)), "a mid was used again");
                assertTrue(!acceptedMids.contains(before), "a live section was recycled");
            }
            checkAttributes(section);
        }
        previous = sections;
    }

    private void checkAttributes(SdpSection section) {
        assertTrue(section.attributes().has("setup:actpass"), "DTLS role");
        assertTrue(section.media().equals("application") || section.attributes().has("rtcp-mux"), "rtcp-mux");
        for (String line : section.attributes().lines()) {
            String[] words = line.split(" ", 2);
            if (line.startsWith("rtpmap:") || line.startsWith("extmap:")) {
                constant(words[0], words[1]);
            } else if (line.startsWith("ssrc:")) {
                constant(words[0], mid(section) + " " + section.attributes().first("msid").orElseThrow());
            }
        }
    }

    private void constant(String name, String value) {
        assertEquals(constants.computeIfAbsent(name, first -> value), value, name);
    }

    static String ufrag(String sdp) {
        return value(sdp, "a=ice-ufrag:");
    }

    static String value(String sdp, String prefix) {
        return sdp.lines().filter(line -> line.startsWith(prefix)).findFirst().orElseThrow().substring(prefix.length());
    }

    private static List<SdpSection> sections(String sdp) {
        return SdpParser.parse(sdp).orElseThrow().sections();
    }

    private static List<String> liveMids(List<SdpSection> sections) {
        return sections.stream().filter(section -> section.port() != 0).map(OfferRules::mid).toList();
    }

    private static String mid(SdpSection section) {
        return section.attributes().first("mid").orElseThrow();
    }
}
