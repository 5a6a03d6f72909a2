package starling.media.features.spotlight;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.spotlight.FocusChange;
import starling.core.spotlight.FocusPolicy;
import starling.core.spotlight.FocusState;
import starling.core.spotlight.HeardMerge;
import starling.core.spotlight.SpotlightChange;
import starling.core.spotlight.SpotlightChange.Outcome;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureJson;
import starling.media.channel.HubNews;
import starling.media.channel.StateMessages;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorPart;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;

/** Decides who is heard in a channel with spotlight and who has the focus. The session's terms say how many. */
final class SpotlightCoordinator implements CoordinatorPart {

    static final StateKey<FocusState> STATE = new StateKey<>(StateMessages.FOCUS, new FocusState(0, List.of()),
            state -> FeatureJson.write(state),
            text -> FeatureJson.read(text, FocusState.class), false);

    /** One media loop of a node, which lets its own speakers through. */
    private record Gate(Coordinator.Local local, int loop) {}

    private final Coordinator coordinator;
    private final Replica<FocusState> focus;
    private final HeardMerge<Gate> heard = new HeardMerge<>(0);
    private int number;
    /** Null until somebody speaks. */
    private @Nullable FocusPolicy policy;
    /** Whether the state was recovered or reset since the policy last decided. The policy then restarts from the state. */
    private boolean outdated;

    SpotlightCoordinator(Coordinator coordinator) {
        this.coordinator = coordinator;
        this.focus = coordinator.state(STATE).onChange((before, now) -> outdated = true);
    }

    Outcome change(SpotlightChange change) {
        if (terms().isEmpty()) {
            return Outcome.NO_SPOTLIGHT;
        }
        if (change.kind() == SpotlightChange.Kind.NUMBER) {
            coordinator.changeTerms(now -> now.withSpotlightNumber(change.number()));
        }
        updateNumber();
        Optional<ConnectionId> sender = change.connection().filter(this::sends);
        sender.ifPresent(id -> decide((rules, now) -> change.kind() == SpotlightChange.Kind.UNFOCUS
                ? rules.unfocus(id, now)
                : rules.focus(id, change.kind() == SpotlightChange.Kind.FOCUS_FIXED, now)));
        return sender.isEmpty() && change.connection().isPresent() ? Outcome.NO_SENDER : Outcome.DONE;
    }

    /** Reports of an unknown local channel are dropped: it repeats them when it has attached. */
    @Override
    public void received(Coordinator.Local from, BranchNews news) {
        if (news instanceof BranchNews.OfSession) {
            updateNumber();
        } else if (news instanceof BranchNews.Heard report && coordinator.locals().contains(from)) {
            updateNumber();
            publish(heard.onHeard(new Gate(from, report.loop()), report.speakers()));
        } else if (news instanceof BranchNews.Speaking report && coordinator.locals().contains(from)
                && coordinator.knowsAllNodes() && terms().isPresent()) {
            updateNumber();
            decide((rules, now) -> rules
                    .onCandidates(report.candidates().stream().filter(each -> sends(each.speaker())).toList(), now));
        }
    }

    @Override
    public void resend(Coordinator.Local to) {
        if (number > 0) {
            coordinator.send(to, new HubNews.Heard(to.life(), heard.heard()));
        }
    }

    @Override
    public void participantsLeft() {
        publish(heard.retain(gate -> coordinator.locals().contains(gate.local())));
        if (isUsed()) {
            decide((rules, now) -> List.of());
        }
    }

    @Override
    public long waitNanos() {
        long due = policy == null ? Long.MAX_VALUE : policy.nextDeadlineNanos();
        return due == Long.MAX_VALUE ? due : Math.max(0, due - coordinator.nanos());
    }

    @Override
    public void onTimer() {
        if (isUsed()) {
            decide(FocusPolicy::onTimer);
        }
    }

    private Optional<SessionSpotlight> terms() {
        return coordinator.terms().flatMap(SessionTerms::spotlight);
    }

    private boolean sends(ConnectionId id) {
        return coordinator.participant(id).filter(facts -> !facts.formats().isEmpty()).isPresent();
    }

    private boolean isUsed() {
        return policy != null || !focus.value().places().isEmpty();
    }

    private void updateNumber() {
        int most = terms().map(SessionSpotlight::number).orElse(0);
        if (most != number) {
            number = most;
            publish(heard.setNumber(terms().map(SessionSpotlight::mostHeard).orElse(0)));
            if (isUsed()) {
                decide((rules, now) -> rules.setNumber(most, now));
            }
        }
    }

    private void decide(BiFunction<FocusPolicy, Long, List<FocusChange>> step) {
        long now = coordinator.nanos();
        if (policy == null || outdated) {
            policy = new FocusPolicy(new FocusState(number, focus.value().places()),
                    coordinator.settings().spotlight().focusDelay().toNanos(), now);
        }
        List<FocusChange> changes = new ArrayList<>(policy.retain(id -> coordinator.participant(id).isPresent(), now));
        changes.addAll(step.apply(policy, now));
        if (changes.stream().anyMatch(change -> change.step() != FocusChange.Step.SOON)) {
            focus.set(policy.state());
        }
        outdated = false;
        changes.stream().filter(change -> change.step() == FocusChange.Step.SOON).forEach(change -> coordinator.locals()
                .forEach(to -> coordinator.send(to, new HubNews.FocusSoon(to.life(), change.connection()))));
    }

    private void publish(boolean changed) {
        if (changed) {
            coordinator.locals().forEach(this::resend);
        }
    }
}
