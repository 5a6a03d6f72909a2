package starling.cluster.channel;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.membership.NodeRef;
import starling.core.id.ChannelId;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.core.member.RecordingChange;
import starling.core.spotlight.SpotlightChange;
import starling.media.channel.FeatureJson;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.Moderated;
import starling.media.channel.NodeLife;
import starling.media.feature.ChannelFeature;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorRequest;
import starling.media.features.filters.ChangeFilters;
import starling.media.features.filters.LocalFilters;
import starling.media.features.moderation.ChangeModeration;
import starling.media.features.recording.ChangeRecording;
import starling.media.features.speech.StreamAudio;
import starling.media.features.spotlight.ChangeSpotlight;

/**
 * Converts between a {@link CoordinatorRequest} and messages. The five requests of the first release keep their own messages, which is all that its nodes
 * understand. Every later request travels as {@link ChannelActor.Request}, and needs nothing here.
 */
public final class RequestMessages {

    private static final Logger LOG = LoggerFactory.getLogger(RequestMessages.class);

    /** Sends a message to the channel's coordinator and waits for the reply. */
    public interface Sender {
        <A> CompletionStage<A> ask(Function<ActorRef<A>, ChannelActor.Command> message);
    }

    private RequestMessages() {}

    /** Returns empty for a request of the first release. */
    public static Optional<ChannelFeature.RequestType> typeOf(CoordinatorRequest<?> request, ChannelsHere here) {
        return here.requestTypes().filter(type -> type.request().isInstance(request)).findFirst();
    }

    /** Sends a request. The answer is empty if the channel does not exist. */
    @SuppressWarnings("unchecked") // each case returns the answer type of its request
    public static <R> CompletionStage<Optional<R>> ask(ChannelId channel, CoordinatorRequest<R> request, NodeRef self,
            ChannelsHere here, Sender sender) {
        CompletionStage<Optional<?>> answer;
        if (request instanceof ChangeFilters filters) {
            answer = sender.<FiltersChanged>ask(to -> new ChannelActor.ChangeFilters(self, filters.change(), to))
                    .thenApply(reply -> {
                        here.branches().tell(channel, reply.news()); // the next call to this node must see the change
                        return found(reply.found(), new FilterChange.Outcome(reply.problem(),
                                FilterReader.parse(reply.news().filters()).orElse(ForwardingFilters.NONE)));
                    });
        } else if (request instanceof ChangeRecording recording) {
            answer = sender.<RecordingChanged>ask(to -> new ChannelActor.ChangeRecording(self, recording.change(), to))
                    .thenApply(reply -> found(reply.found(),
                            new RecordingChange.Outcome(reply.problem(), reply.before())));
        } else if (request instanceof StreamAudio streaming) {
            answer = sender.<StreamingChanged>ask(to -> new ChannelActor.ChangeStreaming(self, streaming.on(), to))
                    .thenApply(reply -> found(reply.found(), reply.before()));
        } else if (request instanceof ChangeModeration moderation) {
            answer = sender.<ModerationChanged>ask(to -> new ChannelActor.ChangeModeration(moderation.change(), to))
                    .thenApply(reply -> reply.session()
                            .map(session -> new ChangeModeration.Decision(session, reply.problem(), reply.moderated(),
                                    reply.nodes())));
        } else if (request instanceof ChangeSpotlight spotlight) {
            answer = sender.<SpotlightChanged>ask(to -> new ChannelActor.ChangeSpotlight(self, spotlight.change(), to))
                    .thenApply(reply -> found(reply.outcome() != SpotlightChange.Outcome.NO_CHANNEL, reply.outcome()));
        } else {
            ChannelFeature.RequestType type = typeOf(request, here).orElseThrow(() -> new IllegalArgumentException(
                    request.getClass().getName() + " is not registered (expected: withRequest in its ChannelFeature)"));
            answer = sender.<ChannelActor.Answer>ask(
                    to -> new ChannelActor.Request(type.tag(), FeatureJson.write(request), to))
                    .thenApply(reply -> reply.json().map(json -> FeatureJson.read(json, type.answer()).orElseThrow()));
        }
        return answer.thenApply(found -> (Optional<R>) found);
    }

    /** Carries out a request in the coordinator. Returns the task that sends the reply. */
    static Runnable answer(ChannelActor.Change message, CoordinatorFeatures features, ChannelsHere here) {
        if (message instanceof ChannelActor.ChangeFilters old) {
            Optional<FilterChange.Outcome> outcome = features.answer(new ChangeFilters(old.change()));
            FeatureState now = features.state(LocalFilters.STATE).snapshot();
            NodeLife contacted = new NodeLife(old.contacted().name(), old.contacted().incarnation());
            long life = features.locals().stream().filter(local -> local.node().equals(contacted))
                    .mapToLong(Coordinator.Local::life).findFirst().orElse(0);
            return reply(old.replyTo(),
                    new FiltersChanged(outcome.isPresent(), outcome.flatMap(FilterChange.Outcome::problem),
                            new HubNews.Filters(life, now.revision(), now.text())));
        } else if (message instanceof ChannelActor.ChangeRecording old) {
            return reply(old.replyTo(), features.answer(new ChangeRecording(old.change()))
                    .map(done -> new RecordingChanged(true, done.problem(), done.before()))
                    .orElse(new RecordingChanged(false, Optional.empty(), "")));
        } else if (message instanceof ChannelActor.ChangeStreaming old) {
            Optional<Boolean> before = features.answer(new StreamAudio(old.on()));
            return reply(old.replyTo(), new StreamingChanged(before.isPresent(), before.orElse(false)));
        } else if (message instanceof ChannelActor.ChangeModeration old) {
            return reply(old.replyTo(), features.answer(new ChangeModeration(old.change()))
                    .map(done -> new ModerationChanged(Optional.of(done.session()), done.problem(), done.moderated(),
                            done.nodes()))
                    .orElse(new ModerationChanged(Optional.empty(), Optional.empty(), Moderated.NONE, List.of())));
        } else if (message instanceof ChannelActor.ChangeSpotlight old) {
            return reply(old.replyTo(), new SpotlightChanged(
                    features.answer(new ChangeSpotlight(old.change())).orElse(SpotlightChange.Outcome.NO_CHANNEL)));
        }
        ChannelActor.Request tagged = (ChannelActor.Request) message;
        return here.requestTypes().filter(type -> type.tag().equals(tagged.tag())).findFirst()
                .flatMap(type -> FeatureJson.read(tagged.json(), type.request()))
                .map(request -> reply(tagged.replyTo(),
                        new ChannelActor.Answer(features.answer(request).map(FeatureJson::write))))
                .orElse(() -> LOG.warn(
                        "CHANNEL-REQUEST-DROPPED | tag={} cannot be read (expected: a sender of this version)",
                        tagged.tag()));
    }

    private static <A> Runnable reply(ActorRef<A> to, A answer) {
        return () -> to.tell(answer);
    }

    private static Optional<?> found(boolean found, Object answer) {
        return found ? Optional.of(answer) : Optional.empty();
    }
}
