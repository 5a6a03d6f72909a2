package starling.core.sdp;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import starling.core.client.ClientQuirks;
import starling.core.media.RemoteTransport;
import starling.core.media.TransportRoles;

/** What a client says of ICE and DTLS: in its first section with a port, the one that carries the BUNDLE; what is missing there, for the session. */
final class TransportReader {
    /** RFC 8839 section 5.4. */
    static final Pattern UFRAG = Pattern.compile("[A-Za-z0-9+/]{4,256}");
    static final Pattern PASSWORD = Pattern.compile("[A-Za-z0-9+/]{22,256}");
    /** RFC 8122 section 5; the first usable one counts. */
    private static final List<Hash> HASHES = List.of( //
            new Hash("sha-256", 32), //
            new Hash("sha-384", 48), //
            new Hash("sha-512", 64), //
            new Hash("sha-224", 28), //
            new Hash("sha-1", 20));
    private static final Pattern HEX_PAIRS = Pattern.compile("[0-9A-F]{2}(:[0-9A-F]{2})*");

    private final SdpDescription said;
    private final Optional<SdpAttributes> section;

    private record Hash(String algorithm, int bytes) {}

    TransportReader(SdpDescription said) {
        this.said = said;
        this.section = said.sections().stream().filter(each -> each.port() != 0).map(SdpSection::attributes)
                .findFirst();
    }

    /** Empty if something is missing or malformed, or no section is accepted. */
    Optional<RemoteTransport> read(int sctpPort, int maxMessageBytes, TransportRoles roles) {
        Optional<String> ufrag = attribute("ice-ufrag").filter(text -> UFRAG.matcher(text).matches());
        Optional<String> password = attribute("ice-pwd").filter(text -> PASSWORD.matcher(text).matches());
        Optional<String[]> fingerprint = fingerprint();
        if (section.isEmpty() || ufrag.isEmpty() || password.isEmpty() || fingerprint.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new RemoteTransport(ufrag.get(), password.get(), fingerprint.get()[0], fingerprint.get()[1],
                sctpPort, maxMessageBytes, roles, ClientQuirks.UNKNOWN.withOrigin(said.origin()).sendsChecksOnce()));
    }

    Optional<String> attribute(String name) {
        return section.flatMap(attributes -> attributes.first(name)).or(() -> said.attributes().first(name))
                .map(String::strip);
    }

    /** The strongest usable one of several: algorithm and hash. */
    private Optional<String[]> fingerprint() {
        List<String> own = section.map(attributes -> attributes.all("fingerprint")).orElse(List.of());
        List<String> lines = own.isEmpty() ? said.attributes().all("fingerprint") : own;
        for (Hash hash : HASHES) {
            for (String line : lines) {
                String[] words = Words.split(line, 0);
                if (words.length != 2 || !words[0].toLowerCase(Locale.ROOT).equals(hash.algorithm)) {
                    continue;
                }
                String value = words[1].toUpperCase(Locale.ROOT);
                boolean complete = value.length() == hash.bytes * 3 - 1;
                if (complete && HEX_PAIRS.matcher(value).matches()) {
                    return Optional.of(new String[]{hash.algorithm, value});
                }
            }
        }
        return Optional.empty();
    }
}
