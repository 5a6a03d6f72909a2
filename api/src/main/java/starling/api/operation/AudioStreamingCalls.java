package starling.api.operation;

import starling.media.features.speech.StreamAudio;
import static starling.api.operation.Operation.changing;
import static starling.api.operation.Operation.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import starling.cluster.ChannelOperations;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.streaming.AudioStreamingPort;
import starling.media.streaming.AudioStreamingPort.Subscription;

/** Begins and ends the audio streaming of a channel, and says who gets its results ({@code docs/speech.md}). */
record AudioStreamingCalls(Owner owner, ChannelOperations channels, AudioStreamingPort streams) {
    private static final String SERVICE = "Sora_20221221.";
    private static final String SUBSCRIBE = "subscribe";

    List<Operation> all() {
        return List.of(changing(SERVICE + "StartAudioStreaming", Ids.OF_CHANNEL, body -> stream(body, true)),
                changing(SERVICE + "StopAudioStreaming", Ids.OF_CHANNEL, body -> stream(body, false)),
                changing(SERVICE + "SubscribeAudioStreamingResultPush", Ids.OF_CONNECTION,
                        body -> subscribe(body, true)),
                changing(SERVICE + "UnsubscribeAudioStreamingResultPush", Ids.OF_CONNECTION,
                        body -> subscribe(body, false)),
                reading("Sora_20230628.ListAudioStreamingResultPushState", Ids.OF_CHANNEL, this::list));
    }

    private CompletionStage<JsonNode> stream(ObjectNode parameters, boolean on) {
        ChannelId channel = Ids.channel(parameters);
        return owner.check(channel).thenCompose(here -> {
            if (on && !streams.hasGateway()) {
                throw new OperationException(OperationError.AUDIO_STREAMING_DISABLED,
                        "audio_streaming_url: not set (expected: the URL of a speech gateway in sora.conf, see docs/speech.md)");
            }
            return channels.ask(channel, new StreamAudio(on));
        }).thenApply(before -> {
            if (before.orElseThrow(() -> Ids.noChannel(channel.value())) == on) {
                throw unchanged(channel, on);
            }
            return Ids.OF_CHANNEL.echo(parameters);
        });
    }

    private static OperationException unchanged(ChannelId channel, boolean on) {
        return on
                ? new OperationException(OperationError.AUDIO_STREAMING_ALREADY_STARTED,
                        "channel_id: " + channel
                                + " is streamed (expected: one that is not, or StopAudioStreaming first)")
                : new OperationException(OperationError.AUDIO_STREAMING_NOT_FOUND, "channel_id: " + channel
                        + " is not streamed (expected: one for which StartAudioStreaming was called)");
    }

    private CompletionStage<JsonNode> subscribe(ObjectNode parameters, boolean on) {
        ChannelId channel = Ids.channel(parameters);
        ConnectionId connection = Ids.connection(parameters);
        return owner.check(connection).thenApply(here -> {
            if (!streams.subscribe(channel, connection, on)) {
                throw Ids.noConnection(parameters);
            }
            return json(channel, new Subscription(connection, on));
        });
    }

    private CompletionStage<JsonNode> list(ObjectNode parameters) {
        ChannelId channel = Ids.channel(parameters);
        return owner.check(channel).thenCompose(here -> channels.members().subscriptions(channel))
                .thenApply(all -> JsonNodeFactory.instance.arrayNode()
                        .addAll(all.stream().sorted(Comparator.comparing(each -> each.connection().value()))
                                .map(each -> json(channel, each)).toList()));
    }

    private static ObjectNode json(ChannelId channel, Subscription of) {
        return JsonNodeFactory.instance.objectNode().put(Ids.CHANNEL_ID, channel.value())
                .put(Ids.CONNECTION_ID, of.connection().value()).put(SUBSCRIBE, of.subscribed());
    }
}
