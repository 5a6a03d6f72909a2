package starling.load.stay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import starling.core.json.Json;
import starling.load.client.ClientLoop;
import starling.load.media.PayloadStamp;
import starling.load.media.SendingTrack;

/**
 * What the clients have noticed since a mark, such as the moment at which their node was killed. Its pauses are exact where each client
 * receives one sender. The counters belong to the loop's thread.
 */
public final class Impact {
    private static final long SECOND = 1_000_000_000L;

    private final ClientLoop loop;
    private final StayPlan plan;
    private final long frameNanos;
    private final List<Client> clients = new ArrayList<>();
    private long markNanos = System.nanoTime();
    private long stalledAtMarkNanos;

    Impact(ClientLoop loop, StayPlan plan, int videoFps) {
        this.loop = loop;
        this.plan = plan;
        this.frameNanos = SECOND / videoFps;
    }

    /** Only before the first mark or report. */
    Client add(boolean receives) {
        Client client = new Client(receives);
        clients.add(client);
        return client;
    }

    /** Counts from now on. For any thread but the loop's. */
    public void mark() {
        loop.ask(() -> {
            markNanos = System.nanoTime();
            stalledAtMarkNanos = loop.stats().stalledNanos;
            loop.stats().longestStallNanos = 0;
            clients.forEach(Client::reset);
            return true;
        }).join();
    }

    /** One line of JSON, with times in milliseconds. For any thread but the loop's. */
    public String report() {
        return loop.ask(() -> json(System.nanoTime())).join().toString();
    }

    private ObjectNode json(long nowNanos) {
        ObjectNode json = Json.object().put("receivers", sum(client -> client.receives ? 1 : 0))
                .put("switched", sum(client -> client.switchedNanos != 0 ? 1 : 0))
                .put("first_switch_ms", sinceMark(client -> client.switchedNanos).min().orElse(0))
                .put("last_switch_ms", sinceMark(client -> client.switchedNanos).max().orElse(0))
                .put("resumed", sum(client -> client.resumedNanos() != 0 ? 1 : 0))
                .put("last_resume_ms", sinceMark(Client::resumedNanos).max().orElse(0))
                .put("ended", sum(client -> client.ended ? 1 : 0))
                .put("ice_restarts", sum(client -> client.iceRestarts))
                .put("restarted_clients", sum(client -> Math.min(1, client.iceRestarts)))
                .put("re_offers", sum(client -> client.reOffers))
                .put("join_notifications", sum(client -> client.joins))
                .put("leave_notifications", sum(client -> client.leaves))
                .put("tool_stall_max_ms", loop.stats().longestStallNanos / 1e6)
                .put("tool_stall_total_ms", (loop.stats().stalledNanos - stalledAtMarkNanos) / 1e6);
        List<Pause> audio = clients.stream().map(client -> client.audio).toList();
        Pause.write(json, "audio_pause", audio, nowNanos);
        Pause.write(json, "speech_pause",
                audio.stream().filter(pause -> pause.intervalNanos() == SendingTrack.audioIntervalNanos(false))
                        .toList(),
                nowNanos);
        Pause.write(json, "video_pause", clients.stream().map(client -> client.video).toList(), nowNanos);
        return json;
    }

    private int sum(ToIntFunction<Client> count) {
        return clients.stream().mapToInt(count).sum();
    }

    /** In milliseconds, without the times that are 0. */
    private DoubleStream sinceMark(ToLongFunction<Client> time) {
        return clients.stream().mapToLong(time).filter(nanos -> nanos != 0)
                .mapToDouble(nanos -> (nanos - markNanos) / 1e6);
    }

    /** One person's share. */
    final class Client {
        int iceRestarts;
        int reOffers;
        int joins;
        int leaves;
        boolean ended;
        private final boolean receives;
        private final Pause audio = new Pause();
        private final Pause video = new Pause();
        /** When it first sent to another node, and when each kind of media first came after that; 0 = not yet. */
        private long switchedNanos;
        private long audioNanos;
        private long videoNanos;

        private Client(boolean receives) {
            this.receives = receives;
        }

        void onSwitched(long nowNanos) {
            switchedNanos = switchedNanos == 0 ? nowNanos : switchedNanos;
        }

        /** @param stamp position of the packet's {@link PayloadStamp} */
        void onPacket(byte[] b, int stamp) {
            long now = System.nanoTime();
            if (PayloadStamp.isVideo(b, stamp)) {
                video.onPacket(frameNanos, now);
                videoNanos = videoNanos == 0 && switchedNanos != 0 ? now : videoNanos;
            } else {
                audio.onPacket(SendingTrack.audioIntervalNanos(plan.isSilent(PayloadStamp.sender(b, stamp))), now);
                audioNanos = audioNanos == 0 && switchedNanos != 0 ? now : audioNanos;
            }
        }

        /** When all its media had come from another node; 0 if it has not, or the connection has ended. */
        private long resumedNanos() {
            boolean waits = audio.isStarted() && audioNanos == 0 || video.isStarted() && videoNanos == 0;
            return waits || ended ? 0 : Math.max(audioNanos, videoNanos);
        }

        private void reset() {
            iceRestarts = reOffers = joins = leaves = 0;
            switchedNanos = audioNanos = videoNanos = 0;
            ended = false;
            audio.reset();
            video.reset();
        }
    }
}
