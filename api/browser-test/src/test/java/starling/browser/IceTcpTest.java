package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.datachannel.ChannelOffer;

/** Browsers that reach a node over TCP without TURN. */
@Tag("trial")
@Tag("network")
@ExtendWith(Stage.Extension.class)
class IceTcpTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** The page is told of no TURN server, and of no other candidate than one at that server's TCP port. */
    static final String TCP_ALONE = """
            () => {
              let port;
              window.RTCPeerConnection = class extends RTCPeerConnection {
                constructor(configuration) {
                  super({ ...configuration, iceServers: [], iceTransportPolicy: 'all' });
                  port ??= /:(\\d+)\\?transport=tcp/.exec(JSON.stringify(configuration))?.[1];
                }

                setRemoteDescription({ type, sdp }) {
                  const tcp = ` 1 tcp $1 ${port} typ host tcptype passive`;
                  return super.setRemoteDescription({ type, sdp: sdp.replace(/ 1 udp (\\d+ \\S+) \\d+ typ host/g, tcp) });
                }
              };
            }""";

    private static Page page(Stage stage, Browser.Kind kind) {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        return kind == Browser.Kind.CHROMIUM
                ? stage.page(stage.pages().url())
                : stage.launch(kind, "ice-tcp", "--allow-loopback-in-peer-connection").open(stage.pages().url());
    }

    private static Participant join(Stage stage, Browser.Kind kind, String channel) {
        Page page = page(stage, kind);
        page.call(TCP_ALONE);
        return new Participant(page)
                .join(Participant.options("sendrecv", channel, stage.cluster().signalingUrl(1)).dataChannels(true));
    }

    @Test
    void shouldSeeEachOtherByTheTcpCandidateAlone(Stage stage) {
        String channel = stage.channel();
        Participant ada = join(stage, Browser.Kind.CHROMIUM, channel);
        Participant bob = join(stage, Browser.Kind.FIREFOX, channel);

        ada.untilSees(bob, 30, LIMIT);
        bob.untilSees(ada, 30, LIMIT);

        for (Participant each : List.of(ada, bob)) {
            assertEquals("tcp", each.report().at("/notifications/0/turn_transport_type").textValue());
        }
    }

    /** What the page lets through holds for a client that may take any way, also when it is offered other candidates. */
    @ParameterizedTest
    @CsvSource({"CHROMIUM, turnOver, tcp, relay tcp, direct tcp", "FIREFOX, turnOver, tcp, relay tcp, direct tcp",
            "CHROMIUM, turnAt, 127.0.0.1, relay udp, relay udp"})
    void shouldTakeLaterCandidatesThatItsNetworkLetsThrough(Browser.Kind kind, String option, String value,
            String first, String later, Stage stage) throws Exception {
        Page page = page(stage, kind);
        page.call("(o) => session.narrow(o)",
                Driver.parameters().put(option, value));
        EchoNode.Connection connection = stage.closeAfterTest(EchoNode.start())
                .open(List.of(ChannelOffer.reliable("text")));

        connection.answer(call(page, "answer", connection.offerAnyWay()).textValue());
        exchangeBy(page, first);
        connection.answerAnew(call(page, "answerAnew", connection.offerAnewWithTcp()).textValue());
        exchangeBy(page, later);

        assertEquals("", connection.trouble());
    }

    private static void exchangeBy(Page page, String way) {
        ObjectNode messages = Driver.parameters().put("way", way).put("count", 1).put("burst", 100)
                .put("largest", 3_000).put("milliseconds", LIMIT.toMillis());
        messages.putArray("sizes").add(262_144);
        call(page, "goesBy", messages);
        call(page, "exchange", messages);
    }

    private static JsonNode call(Page page, String method, ObjectNode argument) {
        return page.call("(o) => import('/channels.mjs').then((m) => m." + method + "(o))", argument);
    }
}
