package starling.media.actor.branch;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.member.RecordingOrder;
import starling.core.rights.Identity;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.StateMessages;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.MigrationEvents;
import starling.media.feature.Participant;
import starling.media.feature.Participants;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;
import starling.media.move.ChannelTies;
import starling.media.port.ConnectionFacts;
import starling.media.port.NodeContext;

/** Runs the features of one local channel: holds their parts and replicas, and gives them access to the channel. Part of {@link BranchActor}. */
final class LocalFeatures implements LocalChannel {

    /** A feature's timer has fired, or another thread has something for it. */
    record Task(Runnable task) implements BranchCommand {}

    record Reconsider() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members;
    private final ChannelEvents events;
    private final ChannelReports reports;
    private final BooleanSupplier hasOtherNodes;
    private final Supplier<Stream<Member>> migrating;
    private final Map<String, Replica<?>> replicas = new LinkedHashMap<>();
    private final Map<Class<?>, LocalPart> parts = new LinkedHashMap<>();

    LocalFeatures(List<ChannelFeature> features, BranchContext branch, ChannelMembers members, ChannelEvents events,
            ChannelReports reports,
            BooleanSupplier hasOtherNodes, Supplier<Stream<Member>> migrating) {
        this.branch = branch;
        this.members = members;
        this.events = events;
        this.reports = reports;
        this.hasOtherNodes = hasOtherNodes;
        this.migrating = migrating;
        Consumer<FeatureState> report = state -> branch.node().cluster()
                .tell(StateMessages.toCoordinator(branch.channel(), branch.life(), state));
        features.forEach(
                feature -> feature.states().forEach(key -> replicas.put(key.name(), new Replica<>(key, report))));
        features.stream().map(feature -> feature.local().apply(this)).forEach(part -> parts.put(part.getClass(), part));
    }

    void each(Consumer<LocalPart> event) {
        parts.values().forEach(event);
    }

    Optional<ConnectionCommand> refusal(Member member, Identity identity) {
        return parts.values().stream().flatMap(part -> part.refusal(member, identity).stream()).findFirst();
    }

    boolean holds(BranchCommand.Join join) {
        return parts.values().stream()
                .anyMatch(part -> part.holds(join.member(), join.identity(), join.connection()::tell));
    }

    List<FeatureState> freezing(ConnectionId id) {
        return parts.values().stream().flatMap(part -> part.freezing(id).stream()).toList();
    }

    MigrationEvents.Snapshot export(Member member, ChannelTies ties) {
        MigrationEvents.Snapshot snapshot = new MigrationEvents.Snapshot(member, ties);
        for (LocalPart part : parts.values()) {
            snapshot = part.export(snapshot);
        }
        return snapshot;
    }

    <P, R> void answer(BranchCommand.Ask<P, R> ask) {
        ask.request().answer(part(ask.request().part()), ask.reply());
    }

    /** Applies the state in a message from the coordinator; returns whether it carried one. State of an unknown feature is ignored. */
    boolean replicate(HubNews news) {
        Optional<FeatureState> state = StateMessages.read(news).filter(read -> read.life() == branch.life())
                .map(HubNews.State::state);
        state.ifPresent(now -> Optional.ofNullable(replicas.get(now.name())).ifPresent(replica -> replica.accept(now)));
        return state.isPresent();
    }

    /** Sends all replicas to the coordinator, which may be a new one. */
    void publish() {
        replicas.values().forEach(Replica::publish);
    }

    List<FeatureState> states() {
        return replicas.values().stream().filter(replica -> replica.revision() > 0).map(Replica::snapshot).toList();
    }

    void merge(List<FeatureState> states) {
        states.forEach(
                state -> Optional.ofNullable(replicas.get(state.name())).ifPresent(replica -> replica.merge(state)));
    }

    /** Like {@link #merge}, for the states of another session. */
    void combine(List<FeatureState> states) {
        replicas.forEach((name, replica) -> replica
                .combine(states.stream().filter(state -> state.name().equals(name)).findAny().orElse(null)));
    }

    /** The revisions of the replicas that {@link #publish} sends, by name. */
    Map<String, Long> revisions() {
        return replicas.entrySet().stream().filter(replica -> replica.getValue().revision() > 0)
                .collect(Collectors.toMap(Map.Entry::getKey, replica -> replica.getValue().revision()));
    }

    /** The revision of the state that decides who may enter. */
    long admissionRevision() {
        Replica<?> admission = replicas.get(StateMessages.ADMISSION);
        return admission == null ? 0 : admission.revision();
    }

    @Override
    public NodeContext node() {
        return branch.node();
    }

    @Override
    public ChannelId id() {
        return branch.channel();
    }

    @Override
    public long life() {
        return branch.life();
    }

    @Override
    public SessionId session() {
        return reports.sessionId();
    }

    @Override
    public Participants participants() {
        return members;
    }

    @Override
    @SuppressWarnings("unchecked") // the replica was created from the key of this name
    public <V> Replica<V> state(StateKey<V> key) {
        return (Replica<V>) requireNonNull(replicas.get(key.name()), key.name());
    }

    @Override
    public <P> P part(Class<P> type) {
        return type.cast(requireNonNull(parts.get(type), type.getName()));
    }

    @Override
    public boolean reportsSession() {
        return reports.isTeller();
    }

    @Override
    public boolean hasOtherNodes() {
        return hasOtherNodes.getAsBoolean();
    }

    @Override
    public void refreshOtherNodes() {
        branch.later(new BranchContext.AttachDue(), BranchContext.ATTACH_DISTANCE);
    }

    @Override
    public Stream<Member> migrating() {
        return migrating.get();
    }

    @Override
    public ConnectionFacts facts(Participant.Local participant) {
        return reports.facts((ChannelMembers.Entry) participant);
    }

    @Override
    public void reconsider() {
        branch.self().tell(new Reconsider());
    }

    @Override
    public void showRecording(Optional<RecordingOrder> recording) {
        branch.tally().recording(recording);
    }

    @Override
    public void notifyOne(Participant.Local participant, List<String> json) {
        events.toOne(participant.id(), json);
    }

    @Override
    public void notifyOthers(Member about, String event, Recipients recipients) {
        events.toOthers(about, event, recipients == Recipients.ALL ? EventRound.Kind.MUTE : EventRound.Kind.RIGHTS);
    }

    @Override
    public void schedule(Object key, Duration delay, Runnable task) {
        branch.timers().startSingleTimer(key, new Task(task), delay);
    }

    @Override
    public boolean isScheduled(Object key) {
        return branch.timers().isTimerActive(key);
    }

    @Override
    public void cancel(Object key) {
        branch.timers().cancel(key);
    }

    @Override
    public void execute(Runnable task) {
        branch.self().tell(new Task(task));
    }
}
