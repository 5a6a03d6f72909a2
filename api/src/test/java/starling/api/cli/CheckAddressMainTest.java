package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.partition.FreePorts.freePort;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.TestNode;
import starling.api.webhook.WebhookReceiver;

@Tag("slow")
class CheckAddressMainTest {
    private static final int PATIENCE_MILLIS = 20_000;

    @TempDir
    Path dir;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private int check(int patienceMillis, Object... arguments) throws Exception {
        out.reset();
        return new CheckAddressMain(new PrintStream(out, true, StandardCharsets.UTF_8), patienceMillis)
                .run(List.of(arguments).stream().map(Object::toString).toList());
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private long lines(String pattern) {
        return printed().lines().filter(line -> line.matches(pattern)).count();
    }

    /** One test, because a start takes seconds. */
    @Test
    void shouldTellWhatARunningNodeGivesToClients() throws Exception {
        int tcp = freePort();
        int closed = freePort();
        try (WebhookReceiver application = new WebhookReceiver();
                TestNode node = new TestNode(dir, "media_loops = 2\nturn_tcp_listen_port = " + tcp
                        + "\nauth_webhook_url = " + application.url() + "\n")) {
            Object[] asked = {"127.0.0.1", "--signaling-port", node.signalingPort};

            assertEquals(CheckAddressMain.OPEN, check(PATIENCE_MILLIS, asked), this::printed);
            assertEquals(1, lines("open +ws://127.0.0.1:" + node.signalingPort + "/signaling"), printed());
            assertEquals(2, lines("open +udp 127.0.0.1:\\d+"), printed());
            assertEquals(1, lines("open +tcp 127.0.0.1:" + tcp), printed());

            assertEquals(CheckAddressMain.CLOSED, check(PATIENCE_MILLIS, "ws://127.0.0.1:" + node.signalingPort
                    + "/signaling", "--tcp-port", closed), this::printed);
            assertEquals(1, lines("closed +tcp 127.0.0.1:" + closed + " +nothing listens there: .*"), printed());
            assertTrue(printed().endsWith("Some clients in this network get no media, or not the best way."
                    + System.lineSeparator()), printed());

            application.answers(200, "{\"allowed\":false,\"reason\":\"members only\"}");
            assertEquals(CheckAddressMain.CLOSED, check(PATIENCE_MILLIS, "127.0.0.1", "--signaling-port",
                    node.signalingPort, "--udp-port", closed, "--tcp-port", tcp), this::printed);
            assertEquals(1, lines(".*which ports clients get: 4490 members only"), printed());
            assertEquals(1, lines("open +tcp 127.0.0.1:" + tcp), printed());
            assertEquals(1, lines("Clients in this network have media over TCP only.*"), printed());
        }
    }

    @Test
    void shouldTellAFirewallFromAPortWithoutListener() throws Exception {
        int nobody = freePort();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket silent = new DatagramSocket(new InetSocketAddress(loopback, 0));
                ServerSocket mute = new ServerSocket(0, 1, loopback)) {
            // Those that refuse must have done so by then on a busy machine, too.
            assertEquals(CheckAddressMain.CLOSED, check(10_000, "127.0.0.1", "--signaling-port", nobody, "--udp-port",
                    silent.getLocalPort(), "--udp-port", nobody, "--tcp-port", mute.getLocalPort()));
        }

        assertEquals(1, lines("closed +ws://127.0.0.1:" + nobody + "/signaling +nothing listens there: .*"), printed());
        assertEquals(2, lines("no answer +.* +let (UDP|TCP) \\d+ through the firewalls .*"), printed());
        assertEquals(1, lines("closed +udp 127.0.0.1:" + nobody + " +nothing listens there: .*"), printed());
        assertEquals(1, lines("Clients in this network cannot connect."), printed());
    }

    @ParameterizedTest
    @CsvSource({"--udp-port, check-address: no host", "a b, check-address: a b: no host",
            "http://a/, check-address: http://a/: no host", "a --fast 1, check-address: --fast: unknown argument",
            "a --udp-port, check-address: --udp-port: no value",
            "a --udp-port 9-1, check-address: --udp-port 9-1: no port",
            "a --udp-port 0, check-address: --udp-port 0: no port",
            "a --udp-port 1-65535, check-address: --udp-port 1-65535: no port"})
    void shouldNameAWrongArgument(String arguments, String expected) {
        Object[] words = arguments.equals("a b") ? new Object[]{arguments} : arguments.split(" ");

        CommandException refusal = assertThrows(CommandException.class, () -> check(1, words));

        assertTrue(refusal.getMessage().startsWith(expected), refusal.getMessage());
        assertEquals(CheckAddressMain.USAGE_ERROR, refusal.exitCode());
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.5, ws://192.0.2.5:5000/signaling wss://192.0.2.5/signaling",
            "2001:db8::5, ws://[2001:db8::5]:5000/signaling wss://[2001:db8::5]/signaling",
            "wss://a.example.com/signaling, wss://a.example.com/signaling"})
    void shouldLookForSignalingWhereItUsuallyIs(String host, String urls) throws Exception {
        assertEquals(urls, String.join(" ", CheckAddressOptions.parse(List.of(host)).signaling().stream()
                .map(Object::toString).toList()));
    }

    @Test
    void shouldNotJudgeByAPortThatItHasGuessed() {
        ClientPort udp = new ClientPort(ClientPort.Way.UDP, "a", 20_000, true);
        CheckAddressMain command = new CheckAddressMain(new PrintStream(out, true, StandardCharsets.UTF_8), 1);

        assertEquals(CheckAddressMain.CLOSED,
                command.conclude(true, Map.of(udp, new Finding(Finding.State.CLOSED, "")), List.of(udp)));

        assertEquals(1, lines(".*Whether they get media is not known.*"), printed());
    }

    @Test
    void shouldExplainItself() throws Exception {
        assertEquals(CheckAddressMain.OPEN, check(1, "--help"));
        assertTrue(printed().startsWith("usage: starling check-address HOST"), printed());
    }
}
