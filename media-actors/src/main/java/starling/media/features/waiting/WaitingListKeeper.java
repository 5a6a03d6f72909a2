package starling.media.features.waiting;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.rights.Admissions;
import starling.core.rights.Moderation;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureJson;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorPart;
import starling.media.feature.Replica;
import starling.media.features.moderation.ChangeModeration;
import starling.media.features.moderation.LocalModeration;

/** Makes the channel's {@link WaitingList} from the reports of its nodes. */
@NullMarked
record WaitingListKeeper(Coordinator coordinator) implements CoordinatorPart {

    /**
     * All guests of one local channel. It travels as a state that nobody replicates, which older coordinators ignore.
     *
     * @param enable whether a moderator's claim turns the waiting room on
     */
    record Report(List<WaitingList.Guest> guests, boolean enable) {
        static final String NAME = "waiting-report";
    }

    /** Until all nodes are known, the states may be outdated. The node repeats its report. */
    @Override
    public void received(Coordinator.Local from, BranchNews news) {
        if (news instanceof BranchNews.State said && said.state().name().equals(Report.NAME)
                && coordinator.knowsAllNodes()
                && coordinator.locals().contains(from)) {
            FeatureJson.read(said.state().text(), Report.class).ifPresent(report -> apply(from, report));
        }
    }

    private void apply(Coordinator.Local from, Report report) {
        if (report.enable()) {
            Replica<Moderation> state = coordinator.state(LocalModeration.STATE);
            Admissions before = state.value().admissions();
            answer(state, state.value().with(
                    before.enabled().isPresent() ? before : before.turn(true, ChangeModeration.present(coordinator))));
        }
        Replica<WaitingList> list = coordinator.state(WaitingList.STATE);
        answer(list, list.value().update(from.life(), report.guests()));
    }

    /** A report that changes nothing shows that its node has missed the state. */
    private static <V> void answer(Replica<V> state, V next) {
        if (next.equals(state.value())) {
            state.publish();
        } else {
            state.set(next);
        }
    }

    @Override
    public void participantsLeft() {
        Replica<WaitingList> list = coordinator.state(WaitingList.STATE);
        if (!list.value().guests().isEmpty()) {
            List<Long> lives = coordinator.locals().stream().map(Coordinator.Local::life).toList();
            WaitingList next = list.value().retain(guest -> lives.contains(guest.life()));
            if (!next.equals(list.value())) {
                list.set(next);
            }
        }
    }
}
