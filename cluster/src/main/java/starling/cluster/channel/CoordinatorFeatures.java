package starling.cluster.channel;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import starling.cluster.membership.NodeRef;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.member.SessionTerms;
import starling.core.terms.ClientDefaults;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureState;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.channel.StateMessages;
import starling.media.feature.ChannelFeature;
import starling.media.feature.Coordinator;
import starling.media.feature.CoordinatorPart;
import starling.media.feature.CoordinatorRequest;
import starling.media.feature.Replica;
import starling.media.feature.StateKey;

/**
 * Runs the features of one channel coordinator and replicates their state. The local channels are the coordinator's memory: a new coordinator takes over the
 * highest revision that one of them reports. Part of {@link ChannelActor}.
 */
final class CoordinatorFeatures implements Coordinator {

    /** What features need from the rest of the coordinator. */
    record Context(ChannelBook book, SessionDesk desk, BiConsumer<NodeRef, HubNews> send,
            Supplier<Optional<SessionId>> session,
            BooleanSupplier knowsAllNodes, LongSupplier nanoClock) {}

    /** The states of a local channel that has not attached yet. They precede its summary. */
    private record Reported(long life, Map<String, FeatureState> states) {}

    private final Context context;
    private final ChannelBook book;
    private final ClientDefaults settings;
    private final Map<String, Replica<?>> replicas = new LinkedHashMap<>();
    private final Map<Class<?>, CoordinatorPart> parts = new LinkedHashMap<>();
    /** By node name. Each holds one revision of each known state at most. */
    private final Map<String, Reported> early = new HashMap<>();
    /** The session that the replicas belong to. They outlive its last node while a standby may restore it. */
    private Optional<SessionId> stateSession = Optional.empty();

    CoordinatorFeatures(List<ChannelFeature> features, ClientDefaults settings, Context context) {
        this.context = context;
        this.book = context.book();
        this.settings = settings;
        Consumer<FeatureState> broadcast = state -> locals()
                .forEach(to -> send(to, StateMessages.toLocalChannel(to.life(), state)));
        features.forEach(
                feature -> feature.states().forEach(key -> replicas.put(key.name(), new Replica<>(key, broadcast))));
        features.stream().flatMap(feature -> feature.coordinator().stream()).map(create -> create.apply(this))
                .forEach(part -> parts.put(part.getClass(), part));
    }

    /** Returns empty if the channel does not exist. */
    <R> Optional<R> answer(CoordinatorRequest<R> request) {
        return book.isEmpty() ? Optional.empty() : Optional.of(request.answer(this));
    }

    /** Handles a message from a local channel. State of an unknown feature is ignored. */
    void received(NodeRef node, BranchNews news) {
        stateSession = session().or(() -> stateSession);
        StateMessages.read(news).filter(state -> replicas.containsKey(state.name())).ifPresent(state -> {
            early.compute(node.name(),
                    (name, before) -> before != null && before.life() == news.life()
                            ? before
                            : new Reported(news.life(), new HashMap<>()))
                    .states().put(state.name(), state);
            book.branch(node).ifPresent(this::recover);
        });
        Local from = local(node, news.life());
        parts.values().forEach(part -> part.received(from, news));
        if (news instanceof BranchNews.Change change && !change.left().isEmpty()) {
            participantsLeft();
        }
    }

    private void recover(ChannelBook.Held branch) {
        Reported reported = early.get(branch.node().name());
        if (reported != null && reported.life() == branch.life()) {
            replicas.forEach((name, replica) -> {
                FeatureState state = reported.states().get(name);
                if (state != null && replica.merge(state)) {
                    replica.publish();
                }
                // A state that this version cannot read stays noted as received, or its local channel could not attach again.
                if (state != null && state.revision() <= replica.revision()) {
                    reported.states().remove(name);
                }
            });
            if (reported.states().isEmpty()) {
                early.remove(branch.node().name());
            }
        }
    }

    /** Grows with each change of any state. */
    long revisions() {
        return replicas.values().stream().mapToLong(Replica::revision).sum();
    }

    /** The revision of the state that decides who may enter. */
    long admissionRevision() {
        Replica<?> admission = replicas.get(StateMessages.ADMISSION);
        return admission == null ? 0 : admission.revision();
    }

    /** Whether each state that preceded this summary has arrived, or a newer one is known. */
    boolean hasStatesOf(NodeRef node, BranchNews.Summary summary) {
        return hasState(node, summary, StateMessages.ADMISSION, summary.moderated())
                && summary.states().entrySet().stream()
                        .allMatch(state -> hasState(node, summary, state.getKey(), state.getValue()));
    }

    private boolean hasState(NodeRef node, BranchNews.Summary summary, String name, long revision) {
        Replica<?> replica = replicas.get(name);
        boolean comparable = !isOtherSession(summary.session())
                || book.branch(node).filter(known -> known.life() == summary.life()).isPresent();
        return replica == null || (comparable ? replica.revision() : 0) >= revision
                || reported(node, summary.life(), name).filter(state -> state.revision() >= revision).isPresent();
    }

    private Optional<FeatureState> reported(NodeRef node, long life, String name) {
        return Optional.ofNullable(early.get(node.name())).filter(reported -> reported.life() == life)
                .map(reported -> reported.states().get(name));
    }

    private boolean isOtherSession(SessionId id) {
        return stateSession.filter(own -> !own.equals(id)).isPresent();
    }

    void attached(ChannelBook.Held branch) {
        boolean inUse = book.branches().size() > 1
                || replicas.values().stream().anyMatch(replica -> replica.revision() > 0);
        if (inUse && isOtherSession(branch.session())) {
            replicas.forEach(
                    (name, replica) -> replica.combine(reported(branch.node(), branch.life(), name).orElse(null)));
        }
        recover(branch);
        resend(branch);
        participantsLeft();
    }

    /** Repeats all state for a local channel that may have missed a message. */
    void resend(ChannelBook.Held branch) {
        Local to = local(branch.node(), branch.life());
        replicas.values().stream().filter(replica -> replica.revision() > 0)
                .forEach(replica -> send(to, StateMessages.toLocalChannel(to.life(), replica.snapshot())));
        parts.values().forEach(part -> part.resend(to));
    }

    /** Local channels have ended. The session and its state end with the last one, unless a standby restores it. Returns whether they have. */
    boolean closed() {
        boolean ends = book.isEmpty() && knowsAllNodes();
        if (ends) {
            replicas.values().forEach(Replica::reset);
        }
        participantsLeft();
        return ends;
    }

    void participantsLeft() {
        if (knowsAllNodes()) {
            parts.values().forEach(CoordinatorPart::participantsLeft);
        }
    }

    /** The time until {@link #onTimer} is due; {@link Long#MAX_VALUE} for never. */
    long waitNanos() {
        return parts.values().stream().mapToLong(CoordinatorPart::waitNanos).min().orElse(Long.MAX_VALUE);
    }

    void onTimer() {
        parts.values().forEach(CoordinatorPart::onTimer);
    }

    private static Local local(NodeRef node, long life) {
        return new Local(new NodeLife(node.name(), node.incarnation()), life);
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
    public List<Local> locals() {
        return book.branches().stream().map(branch -> local(branch.node(), branch.life())).toList();
    }

    @Override
    public boolean knowsAllNodes() {
        return context.knowsAllNodes().getAsBoolean();
    }

    @Override
    public void send(Local to, HubNews news) {
        context.send().accept(new NodeRef(to.node().node(), to.node().incarnation()), news);
    }

    @Override
    public Stream<MemberFacts> participants() {
        return book.branches().stream().flatMap(branch -> branch.members(nanos()).stream());
    }

    @Override
    public Optional<MemberFacts> participant(ConnectionId id) {
        return book.member(id);
    }

    @Override
    public Stream<ClientId> pendingClients() {
        return book.pendingClients();
    }

    @Override
    public Optional<SessionId> session() {
        return context.session().get();
    }

    @Override
    public Optional<SessionTerms> terms() {
        return context.desk().terms();
    }

    @Override
    public void changeTerms(UnaryOperator<SessionTerms> change) {
        context.desk().changeTerms(change);
    }

    @Override
    public ClientDefaults settings() {
        return settings;
    }

    @Override
    public long nanos() {
        return context.nanoClock().getAsLong();
    }
}
