package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.browser.MatrixCall.DEFAULTS;
import static starling.browser.MatrixClient.Signaling.DATA_CHANNEL;
import static starling.browser.MatrixClient.Signaling.WEBSOCKET;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import starling.browser.MatrixClient.Signaling;
import starling.browser.MatrixClient.Video;
import starling.testing.Timing;

/** The rows of the client matrix. */
enum Scenario {
    LEAVE("One of two senders leaves", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) {
            MatrixClient sender = cell.joinSender("sender");
            cell.start();
            cell.call.leave(sender);
            cell.leaveBarrier();
            cell.call.watch("the leave");
            if (cell.process.engine().isBrowser()) {
                JsonNode report = cell.client.await("both removed tracks",
                        each -> each.path("removedTracks").asInt() >= 2);
                assertEquals(2, report.path("removedTracks").asInt(), report::toString);
                assertTrue(cell.signaling == DATA_CHANNEL || report.at("/path/turn").isTextual(),
                        "uses TURN: " + report);
                Timing.judge(!report.at("/path/turn").asText().equals("tcp"), "prefers UDP: " + report);
            }
        }
    },
    CHURN("Senders join and leave in mixed order", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) {
            cell.start();
            MatrixClient first = cell.joinSender("first");
            MatrixClient second = cell.joinSender("second");
            cell.call.watch("two joins");
            cell.call.leave(first);
            MatrixClient third = cell.joinSender("third");
            cell.call.watch("a leave and a join");
            cell.call.leave(third);
            cell.call.leave(second);
            cell.call.watch("two leaves in reverse order");
        }
    },
    REFILL("The channel empties and fills again", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) {
            refill(cell, DEFAULTS);
        }
    },
    VIEWER("The same for a `recvonly` client", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) {
            refill(cell, connect -> connect.put("role", "recvonly"));
        }
    },
    MUTE("`Mute` and `Unmute`", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            muteAndUnmute(cell, Map.of(cell.client, "audio", cell.peer, "video"));
            muteAndUnmute(cell, Map.of(cell.client, "video", cell.peer, "audio"));
            cell.call.watch("the unmute");
        }
    },
    SIMULCAST("Simulcast switch, as sender and receiver", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) throws Exception {
            boolean sends = cell.process.engine().sendsSimulcast();
            cell.start(encodings("simulcast", 2, 1), sends ? encodings("simulcast", 2, 1) : DEFAULTS);
            List<MatrixClient> receivers = sends ? List.of(cell.client, cell.peer) : List.of(cell.client);
            switchTo(cell, receivers, "r0", Video.SIMULCAST.width() / 2);
            switchTo(cell, receivers, "r1", Video.SIMULCAST.width());
            if (!sends) {
                cell.outcome = "as receiver";
            }
        }
    },
    ONE_SIMULCAST_ENCODING("`simulcast_encodings` with one entry", Round.UNDISTURBED,
            (engine, signaling) -> engine.sendsSimulcast()) {
        @Override
        void play(MatrixCell cell) {
            cell.start(DEFAULTS, encodings("simulcast", 4));
            cell.call.watch("the join");
        }
    },
    ONE_VP9_ENCODING("The same with VP9", Round.UNDISTURBED, (engine, signaling) -> engine.sendsSimulcast()) {
        @Override
        void play(MatrixCell cell) {
            cell.start(DEFAULTS,
                    encodings("simulcast", 4).andThen(connect -> connect.putObject("video").put("codec_type", "VP9")));
            cell.call.watch("the join");
        }
    },
    ONE_SPOTLIGHT_ENCODING("`spotlight_encodings` with one entry", Round.UNDISTURBED,
            (engine, signaling) -> engine.sendsSimulcast()) {
        @Override
        void play(MatrixCell cell) {
            cell.start(encodings("spotlight", 4), encodings("spotlight", 4));
            cell.call.watch("the join");
        }
    },
    NO_CAMERA("`video: false` with `sendrecv_receives_all`", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) {
            cell.start(DEFAULTS, connect -> connect.put("video", false));
            cell.call.watch("the join");
        }
    },
    TURN_TCP_ONLY("`turn_tcp_only`", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) {
            cell.start(DEFAULTS, connect -> authResponse(connect).put("turn_tcp_only", true));
            cell.call.watch("the join");
            assertEquals("tcp", cell.client.report().at("/path/turn").asText(), "TURN transport");
        }
    },
    MOVE("`move`", Round.UNDISTURBED) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            move(cell, cell.signaling == DATA_CHANNEL);
        }
    },
    MOMO_MOVE("As Momo: `move`", Round.UNDISTURBED, Engine.MODEL, DATA_CHANNEL) {
        @Override
        void play(MatrixCell cell) throws Exception {
            JsonNode ufrag = startAsMomo(cell);
            move(cell, false);
            assertEquals(ufrag, cell.client.report().get("ufrag"), "an ICE restart crashes Momo");
        }
    },
    FLUTTER("As the Flutter SDK: track ids name their sender", Round.UNDISTURBED, Engine.MODEL, WEBSOCKET,
            DATA_CHANNEL) {
        @Override
        void play(MatrixCell cell) {
            List<MatrixClient> senders = refill(cell,
                    connect -> connect.put("role", "recvonly").put("sora_client", "Sora Flutter SDK"));
            assertEquals(
                    senders.stream().flatMap(sender -> Stream.of(sender.id() + "-audio", sender.id() + "-video"))
                            .sorted().toList(),
                    StreamSupport.stream(cell.client.report().get("tracks").spliterator(), false).map(JsonNode::asText)
                            .sorted().toList());
        }
    },
    CLOSE_FRAME("An open WebSocket closes before the data channels", Round.UNDISTURBED, Engine.NATIVE, DATA_CHANNEL) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start(DEFAULTS, connect -> connect.put("ignore_disconnect_websocket", false));
            cell.api(cell.client, "Sora_20151104.DisconnectConnection", "connection_id", cell.client.id());
            JsonNode report = cell.client.await("its end", each -> each.has("ended"));
            assertEquals("1000 DISCONNECTED-API", report.path("closeFrame").asText(), report::toString);
        }
    },
    FAILED_MOVE("`move` to a node that the client cannot reach", Round.UNREACHABLE_NODE,
            (engine, signaling) -> signaling == DATA_CHANNEL) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            cell.together(() -> cell.network.tell("fail", cell.cluster.node(3).address().host()));
            move(cell, false);
        }
    },
    LOSS("5 % loss in both directions", Round.LOSS) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            cell.together(() -> cell.network.tell("loss", "0.05"));
            cell.call.watch("the start of the loss");
        }
    },
    OUTAGE("4 s without network", Round.OUTAGE) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            outage(cell);
        }
    },
    MOMO_OUTAGE("As Momo: 4 s without network, and no ICE restart", Round.OUTAGE, Engine.MODEL, DATA_CHANNEL) {
        @Override
        void play(MatrixCell cell) throws Exception {
            JsonNode ufrag = startAsMomo(cell);
            outage(cell);
            assertEquals(ufrag, cell.client.report().get("ufrag"), "an ICE restart crashes Momo");
        }
    },
    RECOVERY("Video is back within 1 s after a network gap", Round.GAPS) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.call.video = Video.FULL_RATE;
            cell.start();
            List<String> late = new ArrayList<>();
            for (String seconds : System.getProperty("matrix.gaps", "1,4").split(",", -1)) {
                // The bandwidth estimates rise meanwhile.
                cell.client.reportAfter(Duration.ofSeconds(4));
                cell.together(() -> cell.network.tell("outage", seconds));
                Map<MatrixClient, Duration> times = cell.call.timeUntilVideoRuns();
                String figures = "after a gap of " + seconds + " s, video is back in " + times.get(cell.peer).toMillis()
                        + " ms (gap at the sender) and " + times.get(cell.client).toMillis() + " ms (at the receiver)";
                System.out.println("matrix " + cell.call.channel + ": " + figures);
                if (Collections.max(times.values()).toMillis() > 1000) {
                    late.add(figures);
                }
            }
            Timing.judge(late.isEmpty(), late.toString());
        }
    },
    DRAIN("`drain --move`", Round.DRAIN) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            cell.together(() -> cell.home().drain("--move", 20));
            cell.together(() -> cell.home().command("drain", "--cancel").waitFor());
            cell.awaitOtherNode(cell.signaling == DATA_CHANNEL);
            cell.call.watch("the drain");
        }
    },
    TAKEOVER("The node crashes, with `cluster_standby`", Round.CRASH) {
        @Override
        void play(MatrixCell cell) throws Exception {
            cell.start();
            boolean survives = cell.signaling == DATA_CHANNEL && cell.process.engine() != Engine.FIREFOX;
            cell.awaitStandbys(survives);
            cell.call.awaitMedia("the standby's offer");
            JsonNode ssrcs = cell.client.report().get("ssrcs");
            cell.together(() -> {
                cell.home().kill();
                return cell.home().awaitExit();
            });
            cell.awaitOtherNode(survives);
            cell.call.watch("the crash");
            if (survives) {
                assertEquals(ssrcs, cell.client.report().get("ssrcs"), "the standby keeps the SSRCs");
            }
        }
    };

    /** Rounds run in this order. The cells of a round run side by side, and share what happens to the network or the node. */
    enum Round {
        UNDISTURBED, UNREACHABLE_NODE, LOSS, OUTAGE, GAPS, DRAIN, CRASH
    }

    final String title;
    final Round round;
    @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
    final BiPredicate<Engine, Signaling> appliesTo;

    Scenario(String title, Round round) {
        this(title, round, (engine, signaling) -> true);
    }

    Scenario(String title, Round round, Engine only, Signaling... signalings) {
        this.title = title;
        this.round = round;
        appliesTo = (engine, signaling) -> engine == only && List.of(signalings).contains(signaling);
    }

    Scenario(String title, Round round, BiPredicate<Engine, Signaling> appliesTo) {
        this.title = title;
        this.round = round;
        this.appliesTo = appliesTo.and((engine, signaling) -> Engine.REAL.contains(engine));
    }

    abstract void play(MatrixCell cell) throws Exception;

    /** The client joins an empty channel, and two peers join in turn. Returns the peers. */
    private static List<MatrixClient> refill(MatrixCell cell, Consumer<ObjectNode> options) {
        cell.join(options);
        cell.joinPeer(DEFAULTS);
        MatrixClient first = cell.peer;
        cell.call.awaitMedia("the first join");
        JsonNode sections = cell.client.report().get("sections");
        cell.call.leave(first);
        cell.call.watch("the leave");
        cell.joinPeer(DEFAULTS);
        cell.call.watch("the second join");
        assertEquals(sections, cell.client.report().get("sections"), "m-lines are reused");
        return List.of(first, cell.peer);
    }

    private static void muteAndUnmute(MatrixCell cell, Map<MatrixClient, String> kinds) throws Exception {
        for (MatrixClient sender : kinds.keySet()) {
            cell.api(sender, "Starling_20261226.Mute", "client_id", sender.name(), "kind", kinds.get(sender));
        }
        cell.call.expectMuted(kinds);
        cell.call.watch("the mute");
        for (MatrixClient sender : kinds.keySet()) {
            cell.api(sender, "Starling_20261226.Unmute", "client_id", sender.name(), "kind", kinds.get(sender));
        }
        cell.call.expectMuted(Map.of());
    }

    /** The auth webhook responds with the client's metadata. */
    static ObjectNode authResponse(ObjectNode connect) {
        return connect.withObjectProperty("metadata").put("allowed", true);
    }

    /** @param feature {@code simulcast} or {@code spotlight} */
    static Consumer<ObjectNode> encodings(String feature, int... scales) {
        return connect -> {
            ArrayNode encodings = authResponse(connect.put("simulcast", true).put(feature, true))
                    .putArray(feature + "_encodings");
            for (int i = 0; i < scales.length; i++) {
                encodings.addObject().put("rid", "r" + i).put("active", true).put("scaleResolutionDownBy", scales[i]);
            }
        };
    }

    private static void switchTo(MatrixCell cell, List<MatrixClient> receivers, String rid, int width)
            throws Exception {
        for (MatrixClient receiver : receivers) {
            cell.api(receiver, "Sora_20251217.RequestSimulcastRid", "receiver_connection_id", receiver.id(), "rid",
                    rid);
        }
        for (MatrixClient receiver : receivers) {
            receiver.await("video of width " + width, report -> report.findPath("width").asInt() == width);
        }
        cell.call.watch("the switch to " + rid);
    }

    private static void move(MatrixCell cell, boolean canMove) throws Exception {
        NodeAddress target = cell.cluster.node(3).address();
        JsonNode result = cell.api(cell.client, "Starling_20261225.MoveChannel", "connection_id", cell.client.id(),
                "node_name",
                target.name());
        assertEquals(canMove ? 1 : 0, result.path("moved").asInt(-1), result::toString);
        cell.call.watch("the move");
        assertEquals((canMove ? target : cell.home().address()).host(), cell.client.node());
        if (!canMove) {
            cell.outcome = "stays";
        }
    }

    /** Returns the node's ICE username fragment, which an ICE restart changes. */
    private static JsonNode startAsMomo(MatrixCell cell) {
        cell.start(DEFAULTS, connect -> connect.put("sora_client", "WebRTC Native Client Momo 2025.1.0 (00000000)"));
        return cell.client.report().get("ufrag");
    }

    private static void outage(MatrixCell cell) throws Exception {
        cell.together(() -> cell.network.tell("outage", "4"));
        long start = System.nanoTime();
        cell.call.awaitMedia("the outage");
        Duration pause = Duration.ofNanos(System.nanoTime() - start);
        Timing.judge(pause.toSeconds() < 10, "no media for " + pause + " after the outage");
        cell.call.watch("the outage");
    }
}
