package starling.media.features.subscriptions;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;
import starling.media.feature.ChannelFeature;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorPart;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;

/**
 * Keeps the subscriptions of the receivers here for diagnosis. While any receiver in the channel leaves a track out, it lets senders pause what nobody
 * receives. Resuming takes time, so senders never pause otherwise.
 */
public final class LocalSubscriptions implements LocalPart {

    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalSubscriptions::new)
            .withCoordinator(LocalSubscriptions::relay);

    /** How often other nodes are reminded that a receiver here leaves a track out. */
    private static final Duration RENEWAL = Duration.ofSeconds(10);
    /** How long a reminder counts. One may be lost. */
    private static final Duration LEASE = Duration.ofSeconds(25);

    private enum Timer {
        RENEW, EXPIRE
    }

    private final LocalChannel channel;
    private final Participants participants;
    private final Map<ConnectionId, Choice> choices = new HashMap<>();
    private final Set<Participant.Local> mayPause = new HashSet<>();
    private boolean leased;

    private LocalSubscriptions(LocalChannel channel) {
        this.channel = channel;
        this.participants = channel.participants();
    }

    private static CoordinatorPart relay(Coordinator coordinator) {
        return (from, news) -> {
            if (news instanceof BranchNews.Sparing) {
                coordinator.locals().stream().filter(to -> !to.node().equals(from.node()))
                        .forEach(to -> coordinator.send(to, new HubNews.Sparing(to.life())));
            }
        };
    }

    public Map<ConnectionId, Choice> all() {
        return Map.copyOf(choices);
    }

    @Override
    public void received(BranchCommand command) {
        if (command instanceof BranchCommand.Chosen chosen && participants.here(chosen.receiver()) != null) {
            choices.put(chosen.receiver(), chosen.choice());
            if (leavesOut(chosen.choice()) && !channel.isScheduled(Timer.RENEW)) {
                renew();
            }
        }
    }

    @Override
    public void received(HubNews news) {
        if (news instanceof HubNews.Sparing sparing && sparing.life() == channel.life()) {
            extendLease();
        }
    }

    @Override
    public void afterFlush() {
        choices.keySet().removeIf(receiver -> participants.here(receiver) == null);
        if (!leased) {
            return;
        }
        mayPause.removeIf(sender -> !sender.equals(participants.here(sender.id())));
        for (Participant sender : participants.senders()) {
            if (sender instanceof Participant.Local local && mayPause.add(local)) {
                local.send(new StreamChange.Spared(true));
            }
        }
    }

    private static boolean leavesOut(Choice choice) {
        return choice.all().anyMatch(taken -> !taken.audio() || !taken.video());
    }

    private void renew() {
        if (choices.values().stream().anyMatch(LocalSubscriptions::leavesOut)) {
            channel.node().cluster().tell(new BranchNews.Sparing(channel.id(), channel.life()));
            channel.schedule(Timer.RENEW, RENEWAL, this::renew);
            extendLease();
        }
    }

    private void extendLease() {
        leased = true;
        channel.schedule(Timer.EXPIRE, LEASE, () -> {
            leased = false;
            mayPause.forEach(sender -> sender.send(new StreamChange.Spared(false)));
            mayPause.clear();
        });
        afterFlush();
    }
}
