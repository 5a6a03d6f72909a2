package starling.api.cli;

import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/** {@code scripts/starling check-address}: tells on another machine which of a node's ports clients can reach from there. */
public final class CheckAddressMain {
    static final int OPEN = 0;
    static final int CLOSED = 1;
    static final int USAGE_ERROR = 2;
    private static final int PATIENCE_MILLIS = 5_000;
    private static final int AT_ONCE = 16;
    /** The sample configuration's, and the default. */
    private static final int USUAL_UDP_PORT = 20_000;
    private static final int USUAL_TCP_PORT = 3_478;

    static final String USAGE = """
            usage: starling check-address HOST|URL [options]

            Checks that clients can reach a node. Run it on another machine. It connects as a client without credentials,
            tries each port that the node offers, and suggests a fix for those that do not respond.

              HOST                      name or address of the node; signaling is tried at ws://HOST:5000/signaling, then
                                        at wss://HOST/signaling
              URL                       the signaling URL that clients use
              --signaling-port PORT     signaling is at ws://HOST:PORT/signaling
              --udp-port PORT[-PORT]    additional UDP ports to try
              --tcp-port PORT           an additional TCP port to try
              --tls-port PORT           an additional TLS port to try

            Name the ports if the node requires authentication. It logs them at startup (MEDIA in sora.jsonl).

            Exit codes: 0 all ports are open, 1 a port is closed, 2 wrong arguments.
            """;

    private final PrintStream out;
    private final int patienceMillis;

    CheckAddressMain(PrintStream out, int patienceMillis) {
        this.out = out;
        this.patienceMillis = patienceMillis;
    }

    public static void main(String[] arguments) throws InterruptedException {
        int code;
        try {
            code = new CheckAddressMain(System.out, PATIENCE_MILLIS).run(List.of(arguments));
        } catch (CommandException e) {
            System.err.println("starling: " + e.getMessage());
            code = e.exitCode();
        }
        System.exit(code);
    }

    int run(List<String> arguments) throws CommandException, InterruptedException {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(USAGE);
            return OPEN;
        }
        CheckAddressOptions options = CheckAddressOptions.parse(arguments);
        if (isHere(options.host())) {
            out.println(options.host() + " is this machine: what lies between it and its clients is not tried here");
        }
        SignalingProbe.Answer answer = askForOffers(options.signaling());
        Map<String, ClientPort> ports = new LinkedHashMap<>();
        answer.ports().forEach(port -> ports.put(port.text(), port));
        options.ports().forEach(port -> ports.put(port.text(), port));
        List<ClientPort> guessed = answer.ports().isEmpty() ? usual(options) : List.of();
        guessed.forEach(port -> ports.put(port.text(), port));
        return conclude(answer.signaling().isOpen(), look(ports.values().stream().toList(), options.host()), guessed);
    }

    /** What the operator does not name of a node that does not tell. */
    private List<ClientPort> usual(CheckAddressOptions options) {
        List<ClientPort> usual = Stream.of(new ClientPort(ClientPort.Way.UDP, options.host(), USUAL_UDP_PORT, true),
                new ClientPort(ClientPort.Way.TCP, options.host(), USUAL_TCP_PORT, true))
                .filter(port -> options.ports().stream().noneMatch(named -> named.way() == port.way())).toList();
        usual.forEach(port -> out.println(port.text() + " is a guess: name the node's with --" + port.way() + "-port"));
        return usual;
    }

    /** The first URL that answers; if none does, each is told of. */
    private SignalingProbe.Answer askForOffers(List<URI> urls) throws InterruptedException {
        SignalingProbe probe = new SignalingProbe(Duration.ofMillis(patienceMillis));
        Map<URI, SignalingProbe.Answer> closed = new LinkedHashMap<>();
        for (URI url : urls) {
            SignalingProbe.Answer answer = probe.ask(url);
            if (answer.signaling().isOpen()) {
                print(answer.signaling(), url.toString());
                if (!answer.refusal().isEmpty()) {
                    out.println("it does not say which ports clients get: " + answer.refusal());
                }
                return answer;
            }
            closed.put(url, answer);
        }
        closed.forEach((url, answer) -> print(answer.signaling(), url.toString()));
        return closed.values().iterator().next();
    }

    private Map<ClientPort, Finding> look(List<ClientPort> ports, String host) {
        PortProbe probe = new PortProbe(patienceMillis, (SSLSocketFactory) SSLSocketFactory.getDefault());
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<Finding>> looking = ports.stream()
                    .map(port -> CompletableFuture.supplyAsync(() -> probe.look(port), threads)).toList();
            Map<ClientPort, Finding> found = new LinkedHashMap<>();
            for (int i = 0; i < ports.size(); i++) {
                Finding finding = explained(looking.get(i).join(), ports.get(i), host);
                found.put(ports.get(i), finding);
                print(finding, ports.get(i).text());
            }
            return found;
        } finally {
            threads.shutdown();
        }
    }

    /** With what only this command knows: what the port is for, and where the operator believes the node to be. */
    private static Finding explained(Finding finding, ClientPort port, String host) {
        if (finding.isOpen()) {
            return finding;
        }
        if (!port.needed()) {
            return new Finding(finding.state(), "not needed: clients have the TURN server");
        }
        return isSame(port.host(), host)
                ? finding
                : new Finding(finding.state(),
                        finding.advice() + "; clients are told this address, which is not that of "
                                + host + ": is ipv4_address or turn_fqdn wrong?");
    }

    private void print(Finding finding, String what) {
        out.printf(Locale.ROOT, "%-10s %s%s%n", finding.state().text(), what,
                finding.advice().isEmpty() ? "" : "   " + finding.advice());
    }

    int conclude(boolean signaling, Map<ClientPort, Finding> found, List<ClientPort> guessed) {
        boolean udp = found.entrySet().stream()
                .anyMatch(port -> port.getKey().way() == ClientPort.Way.UDP && port.getValue().isOpen());
        boolean media = found.values().stream().anyMatch(Finding::isOpen);
        boolean all = found.entrySet().stream().allMatch(port -> port.getValue().isOpen()
                || port.getValue().state() == Finding.State.NOT_TRIED || !port.getKey().needed());
        if (!signaling) {
            out.println("Clients in this network cannot connect.");
        } else if (found.entrySet().stream()
                .anyMatch(port -> guessed.contains(port.getKey()) && !port.getValue().isOpen())) {
            out.println(
                    "Clients in this network connect. Whether they get media is not known: the node may have other ports than"
                            + " those guessed (MEDIA in its sora.jsonl).");
        } else if (!media) {
            out.println("Clients in this network connect, and get no media.");
        } else if (!udp) {
            out.println("Clients in this network have media over TCP only, which is late on a bad line.");
        } else {
            out.println(all
                    ? "Clients in this network can take part."
                    : "Some clients in this network get no media, or not the best way.");
        }
        return signaling && media && all ? OPEN : CLOSED;
    }

    private static boolean isSame(String told, String host) {
        try {
            List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
            return List.of(InetAddress.getAllByName(told)).stream().anyMatch(addresses::contains);
        } catch (UnknownHostException e) {
            return true; // that is told otherwise
        }
    }

    private static boolean isHere(String host) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null;
        } catch (UnknownHostException | SocketException e) {
            return false;
        }
    }
}
