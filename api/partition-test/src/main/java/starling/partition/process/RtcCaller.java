package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;
import starling.load.client.ClientHost;
import starling.load.client.ClientListener;
import starling.load.client.LoadClient;
import starling.partition.system.Client;
import starling.partition.system.History;

/** A WebRTC client of the load tool, with Sora's signaling or WHIP. */
@NullMarked
final class RtcCaller extends Caller implements ClientListener {
    private static final Pattern STANDBY = Pattern.compile("candidate:standby\\S* 1 \\S+ \\d+ ([\\d.]+) ");
    private static final int RTP_HEADER_BYTES = 12;
    private static final long NTP_EPOCH_MILLIS = 2_208_988_800_000L;

    private final LoadClient rtc;
    private final HttpClient http;
    private volatile Optional<URI> whipResource = Optional.empty();
    /** Belongs to the client's loop. */
    private int sent;

    RtcCaller(History history, Client client, ClientHost host, HttpClient http) {
        super(history, client);
        this.http = http;
        this.rtc = host.participant(client.channel, number);
    }

    @Override
    CompletableFuture<?> join(NodeFiles node) {
        rtc.relay(credentials());
        rtc.listen(this);
        var unused = rtc.ended().thenAccept(this::onEnd);
        if (client.kind != Client.Kind.WHIP) {
            return rtc.join(List.of(URI.create(node.signalingUrl())));
        }
        URI url = URI.create(node.signalingUrl().replace("ws:", "http:")).resolve("/whip/" + client.channel);
        return rtc.joinByWhip(offer -> whip(url, "POST", offer).thenApply(answer -> {
            if (answer.statusCode() != 201) {
                throw new IllegalStateException("WHIP " + answer.statusCode() + " " + answer.body().strip());
            }
            whipResource = answer.headers().firstValue("Location").map(answer.uri()::resolve);
            return answer.body();
        }));
    }

    private CompletableFuture<HttpResponse<String>> whip(URI url, String method, String body) {
        return http.sendAsync(HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(30))
                .headers("Content-Type", "application/sdp", "Authorization", "Bearer " + number)
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    void speak() {
        rtc.loop().post(() -> rtc.relayed(MediaKind.AUDIO).ifPresent(track -> {
            byte[] packet = packet(RTP_HEADER_BYTES, ++sent);
            RtpHeader.writeFixed(packet, 0, 0, false, sent, 48L * PACKET_MILLIS * sent, 0);
            long millis = System.currentTimeMillis() + NTP_EPOCH_MILLIS;
            track.send(packet, ((millis << 16) / 1_000) << 16, System.nanoTime());
        }));
    }

    @Override
    void leave() {
        var unused = whipResource.map(url -> whip(url, "DELETE", ""));
        rtc.leave();
    }

    @Override
    public void secured() {
        rtc.media().watchStamps(this::onStamp);
        onNode(rtc.server().getHostString(), false);
    }

    @Override
    public void followed(boolean elsewhere, long nowNanos) {
        if (elsewhere) {
            onNode(rtc.server().getHostString(), false);
        }
    }

    @Override
    public void takenOver() {
        onNode(rtc.server().getHostString(), true);
    }

    @Override
    public void received(JsonNode message) {
        onMessage(message);
        if (message.has("sdp")) {
            Matcher candidate = STANDBY.matcher(message.path("sdp").asText());
            int standby = candidate.find() ? NodeFiles.numberOf(candidate.group(1)) : 0;
            if (standby != client.standby && standby != 0) {
                note("is offered standby node " + standby);
            }
            client.standby = standby;
        }
    }
}
