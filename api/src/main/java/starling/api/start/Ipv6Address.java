package starling.api.start;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import starling.core.settings.IpLiteral;
import starling.core.settings.MediaIpv6;
import starling.core.settings.NetworkSettings;

/** Finds the address that media has over IPv6, and what clients are told if {@code ipv6_address} is not given. Sends nothing. */
final class Ipv6Address {
    private static final Path ADDRESSES = Path.of("/proc/net/if_inet6");
    private static final Path ROUTES = Path.of("/proc/net/ipv6_route");
    private static final InetAddress LOOPBACK = IpLiteral.parse("::1").orElseThrow();

    private Ipv6Address() {}

    /** Empty: clients come over IPv4 only. */
    static Optional<MediaIpv6> resolve(NetworkSettings network) throws StartException {
        if (!network.ipv6()) {
            return Optional.empty();
        }
        return Optional.of(choose(network, own(), defaultInterface(lines(ROUTES)).orElse("")));
    }

    /** The same later: empty also if the machine has no such address any more. */
    static Optional<MediaIpv6> find(NetworkSettings network, List<Own> own) {
        try {
            return Optional.of(choose(network, own, defaultInterface(lines(ROUTES)).orElse("")));
        } catch (StartException e) {
            return Optional.empty();
        }
    }

    /** All that this machine has. */
    static List<Own> own() {
        return lines(ADDRESSES).stream().map(Own::of).toList();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.isReadable(file) ? Files.readAllLines(file, StandardCharsets.US_ASCII) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param defaultInterface the one that leads to everywhere; empty if there is none */
    static MediaIpv6 choose(NetworkSettings network, List<Own> own, String defaultInterface) throws StartException {
        InetAddress listen = network.listenAddress();
        Optional<InetAddress> given = network.ipv6Address();
        if (listen instanceof Inet6Address && !listen.isAnyLocalAddress()) {
            return new MediaIpv6(listen, given.orElse(listen));
        }
        if (given.isPresent() && own.stream().anyMatch(one -> one.address.equals(given.get()))) {
            return new MediaIpv6(given.get(), given.get());
        }
        if (listen.isLoopbackAddress()) {
            return new MediaIpv6(LOOPBACK, given.orElse(LOOPBACK));
        }
        Predicate<Own> suitable = given.isPresent() ? Own::isRouted : Own::isGlobal;
        Own best = own.stream().filter(Own::lasts).filter(suitable)
                .min(Comparator.comparing((Own one) -> !one.isGlobal())
                        .thenComparing(one -> !one.name.equals(defaultInterface))
                        .thenComparing(one -> !one.isPermanent())
                        .thenComparing(one -> one.address.getHostAddress()))
                // A router may tell it a moment after the machine has started.
                .orElseThrow(
                        () -> new StartException("ipv6 = true: this machine has no IPv6 address that is reached from"
                                + " everywhere (expected: one, or ipv6_address, or ipv6 = false)", true));
        return new MediaIpv6(best.address, given.orElse(best.address));
    }

    /** The interface of the default route with the smallest metric, from the text of Linux's routing table. */
    static Optional<String> defaultInterface(List<String> routes) {
        return routes.stream().map(route -> route.strip().split("\\s+"))
                .filter(columns -> columns.length == 10 && columns[0].matches("0{32}") && columns[1].equals("00")
                        && columns[3].equals("00") && !columns[9].equals("lo"))
                // Eight hexadecimal digits each.
                .min(Comparator.comparing(columns -> columns[5])).map(columns -> columns[9]);
    }

    /**
     * An address of this machine.
     *
     * @param name of its interface
     * @param flags {@code IFA_F_} of {@code linux/if_addr.h}
     */
    record Own(InetAddress address, String name, int flags) {
        /** Temporary (RFC 8981), found twice in the network, deprecated, or not checked yet. */
        private static final int PASSING = 0x01 | 0x08 | 0x20 | 0x40;
        private static final int PERMANENT = 0x80;

        /** From a line of {@code /proc/net/if_inet6}. */
        static Own of(String line) {
            String[] columns = line.strip().split("\\s+");
            return new Own(IpLiteral.of(HexFormat.of().parseHex(columns[0])), columns[5],
                    Integer.parseInt(columns[4], 16));
        }

        /** Whether clients elsewhere may have been told it. */
        boolean isReached() {
            return lasts() && isRouted();
        }

        private boolean lasts() {
            return (flags & PASSING) == 0;
        }

        /** Given by somebody, not learned from a router. */
        private boolean isPermanent() {
            return (flags & PERMANENT) != 0;
        }

        /** 2000::/3, all that is given out to be reached from everywhere. */
        private boolean isGlobal() {
            return (address.getAddress()[0] & 0xE0) == 0x20;
        }

        /** Not only on this machine or its network: also what is private there (RFC 4193) and translated elsewhere. */
        private boolean isRouted() {
            return !address.isLoopbackAddress() && !address.isLinkLocalAddress();
        }
    }
}
