package starling.api.streaming;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.settings.AudioStreamingSettings;
import starling.media.engine.Tapping;
import starling.media.streaming.AudioStreamingPort;
import starling.media.streaming.SoundQueue;

/** One speaker's sound on its way to the gateway, by one request after the other. Any thread may end it; one thread does the rest. */
final class SpeakerStream {
    private static final Logger LOG = LoggerFactory.getLogger(SpeakerStream.class);
    /** Older sound is dropped. */
    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
    /** After the end of the sound, for the result of the last words. */
    private static final long LAST_WORDS_NANOS = Duration.ofSeconds(5).toNanos();

    /** What all streams of a node share. */
    record Tools(AudioStreamingSettings settings, GatewayClient client, StreamingCounters counters) {}

    /** Who is streamed, and who hears of it. */
    record Speaker(Member member, SessionId session, String language, AudioStreamingPort.Listener listener) {}

    private final Tools tools;
    private final Speaker speaker;
    private final SoundQueue queue;
    private final Tapping tapping;
    private final Retries retries;
    private @Nullable GatewayLink link;
    /** When the present request began; without one, when the next may. */
    private long attemptNanos = System.nanoTime();
    private boolean givenUp;
    private volatile boolean broken;
    private volatile long endedNanos;
    private volatile boolean ended;

    SpeakerStream(Tools tools, Speaker speaker, SoundQueue queue, Tapping tapping) {
        this.tools = tools;
        this.speaker = speaker;
        this.queue = queue;
        this.tapping = tapping;
        this.retries = new Retries(tools.settings(), new SplittableRandom());
    }

    boolean isBroken() {
        return broken;
    }

    /** No more sound comes. */
    void end() {
        tapping.close();
        endedNanos = System.nanoTime();
        ended = true;
    }

    /** After a defect, in place of all further ticks. */
    void giveUp() {
        if (link != null) {
            link.close();
        }
        failed(new GatewayExchange.End("a defect of the node; please report it", true), 0, System.nanoTime());
    }

    /** Does what is due; false: nothing ever will be again. */
    boolean tick(long nowNanos) {
        long dropped = queue.dropBefore(nowNanos - MAX_WAIT_NANOS);
        if (dropped > 0) {
            tools.counters().dropped().add(dropped);
        }
        if (link != null) {
            look(link, nowNanos);
        } else if (!ended && !givenUp && nowNanos - attemptNanos >= 0 && !queue.isEmpty()) {
            open(nowNanos); // only with sound: a gateway may not answer before it has some
        }
        return link != null || !(ended || givenUp);
    }

    private void open(long nowNanos) {
        boolean header = tools.settings().header();
        attemptNanos = nowNanos;
        link = new GatewayLink(new GatewayExchange(
                tools.client().request(speaker.member(), speaker.session(), speaker.language(), header),
                new RequestSound(queue, header, tools.counters(), nowNanos), result -> {
                    tools.counters().results().increment();
                    speaker.listener().onResult(result);
                }, System::nanoTime), nowNanos);
        tools.client().open(link);
    }

    private void look(GatewayLink open, long nowNanos) {
        GatewayExchange exchange = open.exchange();
        boolean last = ended;
        long timeout = tools.settings().timeout().toNanos();
        long flowed = exchange.send(last, nowNanos);
        if (last && nowNanos - endedNanos > LAST_WORDS_NANOS) {
            exchange.end("the gateway has not ended its answer");
        } else if (!exchange.isAnswered() && nowNanos - attemptNanos > timeout) {
            exchange.end("the gateway has not answered within audio_streaming_timeout");
        } else if (nowNanos - flowed > timeout) {
            exchange.end("the gateway has taken no sound within audio_streaming_timeout");
        } else if (nowNanos - open.heardNanos() > timeout + timeout / 2) {
            exchange.end("the gateway has answered no ping within audio_streaming_timeout");
        } else if (nowNanos - open.heardNanos() > timeout / 2) {
            open.ping();
        }
        Optional<GatewayExchange.End> end = exchange.end();
        if (end.isPresent()) {
            open.close();
            link = null;
            if (!last) {
                failed(end.get(), exchange.isAnswered() ? nowNanos - attemptNanos : 0, nowNanos);
            }
        } else if (broken && exchange.isAnswered() && nowNanos - attemptNanos >= Retries.MENDED.toNanos()) {
            broken = false;
            LOG.info("AUDIO-STREAMING-RESUMED | channel_id={} connection_id={}", speaker.member().channelId(),
                    speaker.member().connectionId());
        }
    }

    private void failed(GatewayExchange.End end, long workedNanos, long nowNanos) {
        tools.counters().failures().increment();
        broken = true;
        OptionalLong pause = retries.failed(workedNanos);
        givenUp = end.refused() || pause.isEmpty();
        attemptNanos = nowNanos + pause.orElse(0);
        if (givenUp) {
            tapping.close();
        }
        if (givenUp || retries.isFirst()) {
            LOG.warn("AUDIO-STREAMING-FAILED | channel_id={} connection_id={} {}: {}", speaker.member().channelId(),
                    speaker.member().connectionId(),
                    givenUp ? "is given up until StopAudioStreaming and StartAudioStreaming" : "is tried again",
                    end.reason());
            speaker.listener().onFailed(end.reason(), !givenUp);
        }
    }
}
