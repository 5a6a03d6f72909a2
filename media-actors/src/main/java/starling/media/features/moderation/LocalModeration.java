package starling.media.features.moderation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import starling.core.id.ConnectionId;
import starling.core.media.TrackKey;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.rights.Identity;
import starling.core.rights.Moderation;
import starling.core.rights.Ruling;
import starling.core.rights.Sending;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.StreamChange;
import starling.media.channel.Moderated;
import starling.media.channel.StateMessages;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;
import starling.media.members.LocalRequest;
import starling.media.members.ModerationOrder;
import starling.media.move.ChannelTies;

/**
 * Enforces permissions, mutes and the lock on this node. Forbidden media is dropped on its sender's node. It is also blocked for all receivers, so that none
 * of them starts with stored frames.
 */
public final class LocalModeration implements LocalPart {

    public static final StateKey<Moderation> STATE = new StateKey<>(StateMessages.MODERATION, Moderation.NONE,
            Moderation::text, Moderation::parse).combinedBy(Moderation::combine);
    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalModeration::new, STATE);

    /** Applies a decision at once. Answers when it is in force, with the number of connections here that it ends. */
    public record Enforce(ModerationOrder order) implements LocalRequest<LocalModeration, Integer> {

        @Override
        public Class<LocalModeration> part() {
            return LocalModeration.class;
        }

        @Override
        public void answer(LocalModeration part, CompletableFuture<Integer> reply) {
            part.enforce(order, reply);
        }

        @Override
        public Integer absent() {
            return 0;
        }
    }

    private final LocalChannel channel;
    private final Participants participants;
    private final ModerationEvents events;
    private final Replica<Moderation> state;
    /** Replies that wait for migrations, with their values. Each ends by its timeout. */
    private final Map<CompletableFuture<Integer>, Integer> unconfirmed = new HashMap<>();
    /** What each migrating participant was allowed to send when it was exported. */
    private final Map<ConnectionId, Sending> exported = new HashMap<>();

    private LocalModeration(LocalChannel channel) {
        this.channel = channel;
        this.participants = channel.participants();
        this.events = new ModerationEvents(channel);
        this.state = channel.state(STATE).onChange((before, now) -> {
            participants.all().forEach(each -> restrict(each, each.member().standing(before).sending()));
            participants.all().forEach(each -> evict(each, before));
            events.changed(before, now);
        });
    }

    private void enforce(ModerationOrder order, CompletableFuture<Integer> reply) {
        if (!order.session().equals(channel.session())) {
            reply.complete(0);
            return;
        }
        List<? extends Participant.Local> removed = participants.all().stream()
                .filter(each -> order.removal().filter(removal -> removal.selects(each.member())).isPresent()).toList();
        removed.forEach(each -> each.send(new ConnectionCommand.Removed(order.removal().orElseThrow().reason())));
        state.accept(StateMessages.state(order.moderated()));
        unconfirmed.put(reply, removed.size());
    }

    /** A migrating participant keeps its old permissions until the next node has it, so replies wait for that. */
    @Override
    public void afterFlush() {
        unconfirmed.keySet().removeIf(CompletableFuture::isDone);
        if (unconfirmed.isEmpty() && exported.isEmpty()) {
            return;
        }
        List<Member> migrating = channel.migrating().toList();
        exported.keySet().retainAll(migrating.stream().map(Member::connectionId).collect(Collectors.toSet()));
        if (migrating.stream().noneMatch(this::isOutdated)) {
            confirm();
        }
    }

    @Override
    public void closed(boolean sessionEnds) {
        confirm();
    }

    private void confirm() {
        unconfirmed.forEach(CompletableFuture::complete);
        unconfirmed.clear();
    }

    private boolean isOutdated(Member member) {
        Sending sending = sending(member);
        return state.value().of(member.clientId()).bars()
                || !sending.equals(exported.getOrDefault(member.connectionId(), sending));
    }

    @Override
    public Optional<ConnectionCommand> refusal(Member member, Identity identity) {
        return removal(member).or(() -> state.value().locksOut(member.clientId(), member.rights(), identity)
                ? Optional.of(new ConnectionCommand.Ended(CloseReason.CHANNEL_LOCKED))
                : Optional.empty());
    }

    @Override
    public void entered(Participant.Local participant) {
        restrict(participant, Sending.ALL);
    }

    @Override
    public void announced(Participant participant) {
        events.announced(participant, state.value());
    }

    @Override
    public Snapshot export(Snapshot snapshot) {
        exported.put(snapshot.member().connectionId(), sending(snapshot.member()));
        return snapshot.with(snapshot.ties().with(Moderated.of(state.snapshot())));
    }

    /** Its media has the restrictions of some moment during the migration, so they are sent in any case. */
    @Override
    public void imported(Participant.Local participant, ChannelTies ties) {
        state.merge(StateMessages.state(ties.moderation()));
        if (state.revision() > 0) {
            Sending sending = sending(participant.member());
            // Its recording starts now, and its actor may be slow. The actor still gets the order, because it repeats one that a busy loop refuses.
            channel.node().media().restrict(participant.member().connectionId(), sending);
            participant.send(new StreamChange.Restricted(sending));
            removal(participant.member()).ifPresent(participant::send);
            Moderation known = Moderation.parse(ties.moderation().text()).orElse(Moderation.NONE);
            evict(participant, known);
            events.missed(participant, known, state.value());
        }
    }

    /** The tracks that no receiver may get. */
    public Set<TrackKey> withheld() {
        Set<TrackKey> withheld = new HashSet<>();
        for (Participant sender : participants.senders()) {
            Member member = sender.member();
            if (member.given().isPresent() || state.value().rulings().containsKey(member.clientId())) {
                Sending sending = sending(member);
                boolean banned = removal(member).isPresent(); // its node may not know
                member.tracks().stream().map(RemoteTrack::source)
                        .filter(track -> banned || !sending.passes(track.kind()))
                        .forEach(withheld::add);
            }
        }
        return withheld;
    }

    private void restrict(Participant.Local participant, Sending before) {
        Sending sending = sending(participant.member());
        if (!sending.equals(before)) {
            participant.send(new StreamChange.Restricted(sending));
        }
        removal(participant.member()).ifPresent(participant::send);
    }

    /** After two sessions have merged, the participants of the unlocked one have to pass the lock of the other. */
    private void evict(Participant.Local participant, Moderation before) {
        Member member = participant.member();
        if (state.value().evicts() && !before.locked() && state.value().locksOut(member.clientId(), member.rights())) {
            participant.send(new ConnectionCommand.Ended(CloseReason.CHANNEL_LOCKED));
        }
    }

    private Sending sending(Member member) {
        return member.standing(state.value()).sending();
    }

    private Optional<ConnectionCommand> removal(Member member) {
        Ruling ruling = state.value().of(member.clientId());
        return ruling.bars() ? Optional.of(new ConnectionCommand.Removed(ruling.reason())) : Optional.empty();
    }
}
