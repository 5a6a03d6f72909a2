package starling.cluster.channel;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.NodeRef;
import starling.cluster.placement.ChannelPlacement;
import starling.cluster.placement.ChannelPlacement.Verdict;
import starling.cluster.placement.RegionalPlacement;
import starling.core.id.ChannelId;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;

/**
 * Tells strangers, clients that nobody has let in yet, where to go. For a channel in use its bookkeeping answers; for any other
 * name none is begun: a stranger may invent as many as it likes. Who may enter then asks the bookkeeping itself.
 *
 * <p>
 * There is one for each slot of channels, where their bookkeeping is. So that the first clients of a new channel, who may come to
 * different nodes at the same moment, meet on one, it remembers its latest answers for a while.
 */
public final class SlotGuide extends AbstractBehavior<ChannelActor.Command> {
    static final int MAX_ANSWERS = 1000;
    /** Branches that are alone tell a new bookkeeping of themselves within a minute: until then it has to ask. */
    private static final long UNSETTLED_NANOS = Duration.ofSeconds(65).toNanos();

    /** @param hosts all nodes that clients were sent to, as each region gathers its own */
    private record Answer(NodeRef node, Set<String> hosts, long endNanos) {}

    private final ClusterView view;
    private final ChannelsHere here;
    private final Consumer<ChannelActor.Find> bookkeeping;
    private final LongSupplier nanoClock;
    private final Map<ChannelId, Answer> answers = new LinkedHashMap<>();

    private SlotGuide(ActorContext<ChannelActor.Command> context, ClusterView view, ChannelsHere here,
            Consumer<ChannelActor.Find> bookkeeping, LongSupplier nanoClock) {
        super(context);
        this.view = view;
        this.here = here;
        this.bookkeeping = bookkeeping;
        this.nanoClock = nanoClock;
    }

    /** @param bookkeeping passes a question on to the channel's, which begins if there is none */
    public static Behavior<ChannelActor.Command> create(ClusterView view, ChannelsHere here,
            Consumer<ChannelActor.Find> bookkeeping, LongSupplier nanoClock) {
        return Behaviors.setup(context -> new SlotGuide(context, view, here, bookkeeping, nanoClock));
    }

    @Override
    public Receive<ChannelActor.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ChannelActor.Find.class, this::onFind)
                .onMessage(ChannelActor.Stop.class, message -> Behaviors.stopped())
                .build();
    }

    private Behavior<ChannelActor.Command> onFind(ChannelActor.Find message) {
        if (here.keeps(message.channel()) || view.removedWithin(UNSETTLED_NANOS)) {
            answers.remove(message.channel());
            bookkeeping.accept(message);
            return this;
        }
        Optional<Answer> last = remembered(message.channel());
        Optional<NodeRef> known = last.map(Answer::node).filter(node -> view.table().byRef(node).isPresent());
        ChannelPlacement.Choice choice = RegionalPlacement.choose(view.loads(), new ChannelPlacement.Question(
                message.contacted().name(), message.redirected(), known.map(NodeRef::name), false),
                last.stream().flatMap(answer -> answer.hosts().stream()));
        if (choice.verdict() == Verdict.UNREACHABLE) {
            bookkeeping.accept(message);
            return this;
        }
        message.replyTo().tell(PlaceAnswer.of(choice, view, (node, url) -> answer(message, node, url))
                .orElseGet(() -> new ChannelActor.Refused(CloseReason.CHANNEL_UNAVAILABLE)));
        return this;
    }

    private ChannelActor.PlaceReply answer(ChannelActor.Find message, NodeRef node, String url) {
        if (!node.equals(message.contacted()) || !message.redirected()) {
            view.placed(node.name()); // who was redirected here is counted when it enters
        }
        Answer last = answers.remove(message.channel());
        Set<String> hosts = last == null ? new LinkedHashSet<>() : last.hosts();
        hosts.removeIf(host -> view.table().byName(host).isEmpty());
        hosts.add(node.name());
        answers.put(message.channel(), new Answer(node, hosts, now() + ChannelHome.CLAIM.toNanos()));
        if (answers.size() > MAX_ANSWERS) {
            answers.remove(answers.keySet().iterator().next());
        }
        return new ChannelActor.Placed(node, url, Optional.empty(), ChannelCounts.NONE);
    }

    private Optional<Answer> remembered(ChannelId channel) {
        long now = now();
        Iterator<Answer> oldest = answers.values().iterator();
        while (oldest.hasNext() && oldest.next().endNanos() - now <= 0) {
            oldest.remove();
        }
        return Optional.ofNullable(answers.get(channel));
    }

    private long now() {
        return nanoClock.getAsLong();
    }
}
