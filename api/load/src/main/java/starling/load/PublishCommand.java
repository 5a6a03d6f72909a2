package starling.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.rtcp.NtpTime;
import starling.load.client.ClientHost;
import starling.load.client.ClientOptions;
import starling.load.client.ClientPlan;
import starling.load.client.ClientRole;
import starling.load.client.LoadClient;
import starling.load.publish.RtspInput;
import starling.load.publish.TrackWatchdog;

/**
 * The WebRTC client of {@code starling ingest}: accepts one stream of H.264 and Opus from FFmpeg, and sends it into a channel. That command
 * reads the lines {@code port}, {@code opened}, {@code joined}, {@code stalled} and {@code failed} from standard output.
 */
@NullMarked
@Command(name = "publish", hidden = true)
final class PublishCommand extends ToolCommand {
    private static final String TOKEN_VARIABLE = "STARLING_ACCESS_TOKEN";
    private static final int STALL_SECONDS = 10;
    private static final int JOIN_SECONDS = 40;
    /** 40 Mbit/s. It spreads key frames. */
    private static final long NANOS_PER_BYTE = 200;

    @Option(names = "--url", required = true)
    private List<URI> urls = new ArrayList<>();
    @Option(names = "--channel", required = true)
    private String channel = "";
    @Option(names = "--video-kbps", required = true)
    private int videoKbps;
    /** Whether packets wait for their timestamps. Otherwise the start of a file, read while joining, would be rushed. */
    @Option(names = "--paced", arity = "1")
    private boolean paced;
    /** Whether the source may have no media for any length of time, as a screen recording. */
    @Option(names = "--gaps", arity = "1")
    private boolean gaps;

    @Override
    public Integer call() throws InterruptedException {
        try {
            Socket ffmpeg = accept(); // closed by the exit, so that the reason is printed before FFmpeg complains
            System.out.println("opened");
            ffmpeg.setSoTimeout(gaps ? 0 : STALL_SECONDS * 1_000);
            RtspInput input = new RtspInput(ffmpeg.getInputStream(), ffmpeg.getOutputStream());
            relay(input, join(input.kinds()));
            return 0;
        } catch (SocketTimeoutException e) {
            System.out.println("failed no media for " + STALL_SECONDS + " s (--retry waits for the source to return)");
        } catch (EOFException e) {
            System.out.println("failed FFmpeg has ended unexpectedly");
        } catch (IOException e) {
            System.out.println("failed " + e.getMessage());
        }
        return 1;
    }

    private static Socket accept() throws IOException {
        try (ServerSocket server = new ServerSocket()) {
            server.bind(new InetSocketAddress("127.0.0.1", 0));
            System.out.println("port " + server.getLocalPort());
            return server.accept();
        }
    }

    private LoadClient join(List<MediaKind> kinds) throws IOException, InterruptedException {
        ClientOptions call = ClientOptions.MOVABLE_CALL;
        ClientOptions.Sent sent = new ClientOptions.Sent(kinds.contains(MediaKind.VIDEO) ? videoKbps : 0, 0,
                Codec.H264, 1, kinds.contains(MediaKind.AUDIO));
        LoadClient client = new ClientHost(new ClientOptions(sent, call.wanted(), call.speech(), call.transport()), 1,
                1, Thread.NORM_PRIORITY).client(new ClientPlan(channel, ClientRole.SENDONLY, 0, 0, false, null, null));
        ObjectNode fields = Json.object().put("sora_client", "Starling ingest");
        String token = System.getenv().getOrDefault(TOKEN_VARIABLE, "").strip();
        if (!token.isEmpty()) {
            fields.putObject("metadata").put("access_token", token);
        }
        client.relay(fields);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            client.leave();
            onLoop(client, () -> {}); // returns when the disconnect message has been sent
        }, "leave"));
        try {
            client.join(urls).get(JOIN_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            String why = Objects.toString(client.failure(), "not connected after " + JOIN_SECONDS + " s");
            throw new IOException(why + " (expected: "
                    + (why.startsWith("closed by the server") || why.startsWith("offer")
                            ? "a node that admits this sender; with authentication, a valid token in " + TOKEN_VARIABLE
                            : "a node's signaling URL, see --url, and UDP to its media ports")
                    + ")", e);
        }
        System.out.println("joined " + kinds.stream().map(MediaKind::text).collect(Collectors.joining(" and "))
                + " as " + client.connectionId());
        return client;
    }

    private void relay(RtspInput input, LoadClient client) throws IOException {
        RtspInput.Packet first = paced ? input.next() : input.skipBacklog(System::nanoTime);
        if (first == null) {
            return;
        }
        long startNanos = System.nanoTime();
        TrackWatchdog watchdog = new TrackWatchdog(input.kinds(), startNanos);
        for (RtspInput.Packet next = first; next != null; next = input.next()) {
            RtspInput.Packet packet = next;
            String problem = paced ? null : watchdog.onPacket(packet.kind(), packet.ntpTime(), System.nanoTime());
            if (problem != null) {
                System.out.println("stalled " + problem);
            }
            long dueNanos = paced
                    ? startNanos + NtpTime.toClock(packet.ntpTime() - first.ntpTime(), 1_000_000) * 1_000
                    : System.nanoTime() + packet.rtp().length * NANOS_PER_BYTE;
            while (dueNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            if (client.failure() != null) {
                throw new IOException("disconnected, " + client.failure() + " (--retry connects again)");
            }
            onLoop(client, () -> client.relayed(packet.kind())
                    .ifPresent(track -> track.send(packet.rtp(), packet.ntpTime(), System.nanoTime())));
        }
    }

    /** Waits for the task, so that the only queue is the TCP connection from FFmpeg. */
    private static void onLoop(LoadClient client, Runnable task) {
        CompletableFuture.runAsync(task, client.loop()::post).orTimeout(STALL_SECONDS, TimeUnit.SECONDS).join();
    }
}
