package starling.browser;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import starling.testing.Timing;

/** Somebody in a channel: the test page, which speaks through sora-js-sdk. */
final class Participant implements AutoCloseable {
    private final Page page;
    private String connectionId;
    private JsonNode joined;

    Participant(Page page) {
        this.page = page;
    }

    /** How to join; what is not set has the default of {@link #options}. */
    record Join(ObjectNode options) {
        Join codec(String codec) {
            options.put("codec", codec);
            return this;
        }

        Join bitRate(int kilobitsPerSecond) {
            options.put("bitrate", kilobitsPerSecond);
            return this;
        }

        /** The camera's picture in this size. */
        Join camera(int width, int height, int framesPerSecond) {
            options.put("width", width).put("height", height).put("fps", framesPerSecond);
            return this;
        }

        /** A quarter of the default's pixels, which saves CPU time in tests that only need some video. */
        Join smallCamera() {
            return camera(160, 120, 15);
        }

        /** A picture of noise, for which an encoder spends whatever it may. */
        Join noise(int width, int height, int framesPerSecond) {
            options.put("picture", "noise").put("width", width).put("height", height).put("fps", framesPerSecond);
            return this;
        }

        /** A flash and a beep at the same moment, once a second. */
        Join flash(int width, int height, int framesPerSecond) {
            options.put("picture", "flash");
            return camera(width, height, framesPerSecond);
        }

        /** A picture of film grain, on which an encoder spends whatever it may, but which can do with little. */
        Join grain(int width, int height, int framesPerSecond) {
            options.put("picture", "grain");
            return camera(width, height, framesPerSecond);
        }

        /** A whiteboard on which somebody draws until {@link Participant#stopDrawing}. */
        Join board(int width, int height) {
            options.put("picture", "board").put("width", width).put("height", height);
            return this;
        }

        /** The same with so many strokes, and so frames, a second. */
        Join board(int width, int height, int strokes) {
            options.put("strokes", strokes);
            return board(width, height);
        }

        /** {@code metadata} for the auth webhook, JSON text. */
        Join authMetadata(String json) {
            try {
                options.set("authMetadata", new JsonMapper().readTree(json));
            } catch (JsonProcessingException e) {
                throw new IllegalArgumentException("json: " + json, e);
            }
            return this;
        }

        /**
         * Signaling is to move to data channels.
         *
         * @param ignoring and the connection is to outlive its WebSocket
         */
        Join dataChannels(boolean ignoring) {
            options.put("dataChannelSignaling", true).put("ignoreDisconnectWebSocket", ignoring);
            return this;
        }

        /**
         * A data channel for messages to the others, and from them.
         *
         * @param named whether what others say begins with their connection id
         */
        Join label(String label, boolean compressed, boolean named) {
            ObjectNode channel = options.withArray("messages").addObject().put("label", label)
                    .put("direction", "sendrecv").put("compress", compressed);
            if (named) {
                channel.putArray("header").addObject().put("type", "sender_connection_id");
            }
            return this;
        }

        /** What it says under the label that was declared last begins with whom it is for. */
        Join listingReceivers() {
            JsonNode channels = options.path("messages");
            ObjectNode last = (ObjectNode) channels.get(channels.size() - 1);
            last.withArray("header").addObject().put("type", "receiver_connection_id_list");
            return this;
        }

        /** Its answer to the first re-offer never arrives. */
        Join losingAnAnswer() {
            options.put("losesAnswer", true);
            return this;
        }

        /** Its picture in three encodings: r0, r1 and r2. */
        Join simulcast() {
            options.put("simulcast", true);
            return this;
        }

        /** Which encoding it is to get of the others. */
        Join rid(String rid) {
            options.put("simulcastRequestRid", rid);
            return this;
        }

        /** Who it is, for everybody and for the application. */
        Join named(String name) {
            options.put("clientId", name.toLowerCase(Locale.ROOT)).putObject("metadata").put("name", name);
            return this;
        }

        /** By this node instead. */
        Join at(String signalingUrl) {
            options.putArray("urls").add(signalingUrl);
            return this;
        }

        /** With an encoder that {@link Participant#makeNoKeyFrames} can be told to. */
        Join faultyEncoder() {
            options.put("faulty", true);
            return this;
        }

        /** Its browser does not know this codec. */
        Join lacking(String codec) {
            options.put("lacking", codec);
            return this;
        }

        /** It asks for {@code simulcast} or {@code spotlight}. */
        Join asking(String wish) {
            options.put(wish, true);
            return this;
        }

        /** In a session with spotlight, and silent until it is told to {@link Participant#speak}. */
        Join spotlight() {
            options.put("speaks", true);
            return asking("spotlight").simulcast();
        }

        /** With the SDK that the {@link PageServer} has at this path. */
        Join sdk(String path) {
            options.put("sdk", path);
            return this;
        }

        Join audio(boolean on) {
            options.put("audio", on);
            return this;
        }

        /**
         * TURN over nothing but {@code udp} or {@code tcp}, as if the network let nothing else through; after a move, the next node's
         * candidates of that protocol.
         */
        Join turnOver(String protocol) {
            options.put("turnOver", protocol);
            return this;
        }

        /** TURN at no other host than this one, written as in URLs. */
        Join turnAt(String host) {
            options.put("turnAt", host);
            return this;
        }

        /** TURN goes to the second address instead of the first, the one the node names. */
        Join turn(Map<String, String> addresses) {
            ObjectNode turn = options.putObject("turn");
            addresses.forEach(turn::put);
            return this;
        }
    }

    static Join options(String role, String channel, String... signalingUrls) {
        ObjectNode options = Driver.parameters().put("role", role).put("channel", channel).put("audio", true)
                .put("video", true).put("picture", "camera").put("width", 320).put("height", 240).put("fps", 15)
                .put("rawAudio", !Timing.isJudged());
        for (String url : signalingUrls) {
            options.withArray("urls").add(url);
        }
        return new Join(options);
    }

    Participant join(Join join) {
        joined = page.call("(o) => session.join(o)", join.options());
        connectionId = joined.get("connectionId").textValue();
        return this;
    }

    /** Lets somebody try to come in from the same page, who sends nothing; what becomes of it is for others to tell. */
    void bring(Join join) {
        page.call("(o) => session.attempt(o)", join.options());
    }

    /** Tries to join; answers {@code code}, {@code reason} and {@code message} of the refusal. */
    JsonNode refused(Join join) {
        return page.call("(o) => session.refused(o)", join.options());
    }

    /** Waits until what came by signaling fits the JavaScript condition on {@code r}, and returns it. */
    JsonNode untilHeard(String condition, Duration limit) {
        return page.call("(o) => session.heard(o)",
                Driver.parameters().put("condition", "(r) => " + condition).put("milliseconds", limit.toMillis()));
    }

    /** Says so many things to the others, each with its number behind it. */
    void say(String label, String text, int count) {
        page.call("(o) => session.say(o)",
                Driver.parameters().put("label", label).put("text", text).put("count", count));
    }

    /** The same to some. */
    void sayTo(String label, String text, int count, Participant... receivers) {
        ObjectNode what = Driver.parameters().put("label", label).put("text", text).put("count", count);
        for (Participant receiver : receivers) {
            what.withArray("receivers").add(receiver.connectionId());
        }
        page.call("(o) => session.say(o)", what);
    }

    /** Waits until so much was said by others; answers it in the order in which it came, behind the sender where the client asked for that. */
    List<String> untilSaid(String label, int count, Duration limit) {
        List<String> texts = new ArrayList<>();
        page.call("(o) => session.said(o)", Driver.parameters().put("label", label).put("count", count)
                .put("milliseconds", limit.toMillis())).forEach(text -> texts.add(text.textValue()));
        return texts;
    }

    /** Lets so many people in from the same page who only talk, at each of the URLs in turn. */
    void gather(Join join, int count) {
        ObjectNode parameters = Driver.parameters().put("count", count);
        parameters.set("options", join.options());
        page.call("(o) => session.gather(o)", parameters);
    }

    /** Lets so many people in from the same page at the same moment, and waits until each sees and hears all others. */
    void meet(Join join, int count, Duration limit) {
        ObjectNode parameters = Driver.parameters().put("count", count).put("milliseconds", limit.toMillis());
        parameters.set("options", join.options());
        page.call("(o) => session.meet(o)", parameters);
    }

    /** Has them all say the numbers from 0 at once; answers by connection ids what each has heard of whom. */
    Map<String, Map<String, String>> converse(String label, int count, Duration limit) {
        JsonNode heard = page.call("(o) => session.converse(o)", Driver.parameters().put("label", label)
                .put("count", count).put("milliseconds", limit.toMillis()));
        return new JsonMapper().convertValue(heard, new TypeReference<>() {});
    }

    /** Calls the server by data channel; answers {@code result} or {@code error}. */
    JsonNode call(String method, ObjectNode parameters) {
        ObjectNode call = Driver.parameters().put("method", method);
        call.set("params", parameters);
        return page.call("(o) => session.call(o)", call);
    }

    /** Chooses everybody; answers after how many milliseconds {@code audio} and {@code video} of the only sender came. */
    JsonNode takeAgain(Participant sender) {
        return page.call("(o) => session.takeAgain(o)", Driver.parameters().put("sender", sender.connectionId()));
    }

    /** Asks for another simulcast encoding of somebody every second for a while; answers what became of the picture meanwhile. */
    CompletableFuture<JsonNode> change(Participant sender, String method, Duration length) {
        return page.start("(o) => session.change(o)", Driver.parameters().put("sender", sender.connectionId())
                .put("method", method).put("milliseconds", length.toMillis()));
    }

    /** Waits until somebody's picture has this size. */
    JsonNode untilShows(Participant other, int width, int height, Duration limit) {
        return until("shows(r, '" + other.connectionId() + "', " + width + ", " + height + ")", limit);
    }

    /** Joins again and again until somebody serves; answers how long that took. */
    Duration rejoin(Join join, Duration limit) {
        ObjectNode parameters = Driver.parameters().put("milliseconds", limit.toMillis());
        parameters.set("options", join.options());
        joined = page.call("(o) => session.rejoin(o)", parameters);
        connectionId = joined.get("connectionId").textValue();
        return Duration.ofMillis(joined.get("milliseconds").longValue());
    }

    /** Sends no picture for a while. */
    void pauseVideo(Duration length) {
        page.call("(o) => session.pause(o)",
                Driver.parameters().put("kind", "video").put("milliseconds", length.toMillis()));
    }

    /** Sends these simulcast encodings from now on, and no other. */
    void activate(String... rids) {
        ObjectNode parameters = Driver.parameters();
        for (String rid : rids) {
            parameters.withArray("rids").add(rid);
        }
        page.call("(o) => session.activate(o)", parameters);
    }

    /** Does something to the track of this kind that it sends, by JavaScript that knows it as {@code track}. */
    void changeTrack(String kind, String script) {
        page.call("(kind) => { const { track } = session.senderOf(kind); " + script + "; }", new TextNode(kind));
    }

    /** From now on its video has no key frame, however often somebody asks for one. */
    void makeNoKeyFrames() {
        page.call("() => session.makeNoKeyFrames()");
    }

    /** From now on its whiteboard stays as it is: the browser makes no pictures any more. */
    void stopDrawing() {
        page.call("() => session.stopDrawing()", Driver.parameters());
    }

    /** Says something for a while; completes when it has finished. */
    CompletableFuture<JsonNode> speak(Duration length) {
        return page.start("(o) => session.speak(o)", Driver.parameters().put("milliseconds", length.toMillis()));
    }

    /** Says a number to the others every 20 ms, from 0 on. */
    void count(String label) {
        page.call("(o) => session.count(o)", Driver.parameters().put("label", label));
    }

    /** Answers how many it has said. */
    int stopCounting() {
        return page.call("() => session.stopCounting()").intValue();
    }

    /** Looks from now on how long it hears and sees nothing of somebody. */
    void watchPauses() {
        page.call("() => session.watchPauses()");
    }

    /** The longest since the last call: {@code audio} and {@code video}, milliseconds. */
    JsonNode takePauses() {
        return page.call("() => session.takePauses()");
    }

    /** From now on it learns of no candidate at this address, as if a firewall stood before that node. */
    void wallOff(String host) {
        page.call("(host) => session.wallOff(host)", new TextNode(host));
    }

    /** With all whom it brought. */
    void leave() {
        page.call("() => session.leave()");
    }

    String connectionId() {
        return connectionId;
    }

    String sessionId() {
        return joined.get("sessionId").textValue();
    }

    /** How long it took from the first word to the node until media could flow. */
    Duration setUp() {
        return Duration.ofMillis(joined.get("setUpMilliseconds").longValue());
    }

    /** The signaling URL first spoken to. */
    String contacted() {
        return joined.get("contacted").textValue();
    }

    /** The signaling URL that made the offer. */
    String served() {
        return joined.get("served").textValue();
    }

    JsonNode report() {
        return page.call("() => session.report()");
    }

    /** The same as soon as the browser gets round to it. */
    CompletableFuture<JsonNode> reporting() {
        return page.start("() => session.report()", Driver.parameters());
    }

    /** Waits until a report fits the JavaScript condition on {@code r}, and returns it; {@code found} is what the condition has said. */
    JsonNode until(String condition, Duration limit) {
        return page.call("(o) => session.until(o)",
                Driver.parameters().put("condition", "(r) => " + condition).put("milliseconds", limit.toMillis()));
    }

    /** How many frames of somebody's picture were decoded. */
    int frames(Participant other) {
        return inbound(report(), other, "video").path("framesDecoded").intValue();
    }

    /** Between two of somebody's pictures, milliseconds: one that has stopped for good has none. */
    double longestGap(Participant other) {
        return report().at("/frames/" + other.connectionId() + "/longestGap").doubleValue();
    }

    /** Waits until so many frames of somebody's picture were decoded. */
    JsonNode untilSees(Participant other, int frames, Duration limit) {
        try {
            return until("decodes(r, '" + other.connectionId() + "', " + frames + ")", limit);
        } catch (AssertionError e) {
            throw new AssertionError("sender: " + other.videoState() + "; receiver: " + e.getMessage(), e);
        }
    }

    /** Tells a stalled camera from video that the node did not forward. */
    private String videoState() {
        try {
            JsonNode report = report();
            return report.path("made").asInt() + " frames captured, "
                    + report.path("outbound").findValuesAsText("framesSent") + " sent";
        } catch (AssertionError e) {
            return "no statistics";
        }
    }

    /** Waits until somebody's sound, and not only silence, has arrived. */
    JsonNode untilHears(Participant other, Duration limit) {
        return until("hears(r, '" + other.connectionId() + "')", limit);
    }

    /** Waits for a notify event about somebody, and returns it. */
    JsonNode untilNotified(String event, Participant other, Duration limit) {
        return until("notified(r, '" + event + "', '" + other.connectionId() + "')", limit).get("found");
    }

    /** So many reports, with a second between two of them. */
    CompletableFuture<List<JsonNode>> watch(int reports) {
        return page.start("(o) => session.watch(o)", Driver.parameters().put("count", reports)).thenApply(all -> {
            List<JsonNode> list = new ArrayList<>();
            all.forEach(list::add);
            return list;
        });
    }

    /** Somebody's stream of one kind in a report. */
    static JsonNode inbound(JsonNode report, Participant from, String kind) {
        for (JsonNode stream : report.get("inbound")) {
            if (stream.get("kind").textValue().equals(kind)
                    && stream.path("participant").asText().equals(from.connectionId())) {
                return stream;
            }
        }
        throw new AssertionError("no " + kind + " of " + from.connectionId() + " in " + report);
    }

    /** The stream of one kind that is sent, in a report. */
    static JsonNode outbound(JsonNode report, String kind) {
        for (JsonNode stream : report.get("outbound")) {
            if (stream.get("kind").textValue().equals(kind)) {
                return stream;
            }
        }
        throw new AssertionError("no " + kind + " sent in " + report);
    }

    @Override
    public void close() {
        page.close();
    }
}
