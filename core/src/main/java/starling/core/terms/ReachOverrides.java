package starling.core.terms;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import starling.core.json.Fields;

/**
 * What the answer of a webhook changes of where a client reaches this node. Empty where it says nothing.
 *
 * @param turnFqdn the host in its TURN URLs
 * @param turnTlsFqdn the host in those with TLS
 * @param turnTcpOnly whether it gets only those over TCP
 * @param turnTlsOnly whether it gets only those with TLS
 */
public record ReachOverrides(Optional<String> ipv4Address, Optional<String> ipv6Address, Optional<String> turnFqdn,
        Optional<String> turnTlsFqdn, Optional<Boolean> turnTcpOnly, Optional<Boolean> turnTlsOnly) {
    public static final ReachOverrides NONE = new ReachOverrides(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), Optional.empty());
    private static final Predicate<String> FQDN = Pattern
            .compile("(?=.{1,253}$)[0-9A-Za-z-]{1,63}(\\.[0-9A-Za-z-]{1,63})*").asMatchPredicate();
    private static final Predicate<String> IPV4 = Pattern
            .compile("(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})(\\.(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})){3}").asMatchPredicate();
    /** With a colon, and without a zone. */
    private static final Predicate<String> IPV6_LETTERS = Pattern.compile("(?=.*:)[0-9A-Fa-f:.]{2,45}")
            .asMatchPredicate();

    static ReachOverrides read(Fields answer) {
        return new ReachOverrides(
                answer.text("ipv4_address", text -> IPV4.test(text) && address(text).isPresent()),
                answer.text("ipv6_address", text -> IPV6_LETTERS.test(text)
                        && address(text).filter(Inet6Address.class::isInstance).isPresent()),
                answer.text("turn_fqdn", FQDN), answer.text("turn_tls_fqdn", FQDN), answer.flag("turn_tcp_only"),
                answer.flag("turn_tls_only"));
    }

    public boolean requiresTurn() {
        return turnTcpOnly.orElse(false) || turnTlsOnly.orElse(false);
    }

    /** Of one of the addresses above; asks no name server, which the JDK never does for numbers and what stands in brackets. */
    public static Optional<InetAddress> address(String text) {
        try {
            return Optional.of(InetAddress.getByName(text.indexOf(':') < 0 ? text : "[" + text + "]"));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
