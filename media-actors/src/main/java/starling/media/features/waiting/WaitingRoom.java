package starling.media.features.waiting;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.rights.Identity;
import starling.core.rights.Moderation;
import starling.core.rights.WaitTerms;
import starling.media.actor.command.ConnectionCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.FeatureJson;
import starling.media.channel.FeatureState;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Replica;
import starling.media.features.moderation.LocalModeration;
import starling.media.move.ChannelTies;
import starling.media.port.ChannelReport;

/** Holds the guests of this node until they are admitted, and shows the moderators here who waits (ADR 78). */
@NullMarked
public final class WaitingRoom implements LocalPart {

    private static final String REQUEST = "waiting-room.change";
    public static final ChannelFeature FEATURE = ChannelFeature.of(WaitingRoom::new, WaitingList.STATE)
            .withCoordinator(WaitingListKeeper::new)
            .withRequest(REQUEST, ChangeWaitingRoom.class, ChangeWaitingRoom.Result.class);

    private static final Logger LOG = LoggerFactory.getLogger(WaitingRoom.class);
    /** Between two reports, and two checks of the time limits. */
    private static final Duration TICK = Duration.ofMillis(500);
    /** Longer than the replacement of a coordinator takes. */
    private static final Duration COORDINATOR_TIMEOUT = Duration.ofSeconds(20);

    private static final class Held {
        final Member member;
        /** Null for a moderator who waits until its claim has turned the waiting room on. */
        final WaitingList.@Nullable Guest guest;
        final long deadlineNanos;
        /** When the list last had it. */
        long seenNanos;
        /** Whether the webhook has been sent. That waits for the list, so that the backend can decide at once. */
        boolean reported;
        /** {@code LEFT} for as long as it may go on waiting. */
        Outcome outcome = Outcome.LEFT;

        Held(Member member, WaitingList.@Nullable Guest guest, long nowNanos, Duration limit) {
            this.member = member;
            this.guest = guest;
            this.deadlineNanos = nowNanos + limit.toNanos();
            this.seenNanos = nowNanos;
        }
    }

    private final LocalChannel channel;
    private final Replica<Moderation> moderation;
    private final Replica<WaitingList> list;
    private final Map<ConnectionId, Held> held = new LinkedHashMap<>(0);
    /** What each moderator here has been shown. */
    private final Map<ConnectionId, ObjectNode> shown = new HashMap<>(0);
    /** Those that have connected or migrated here since the last flush. */
    private final List<Participant.Local> arrived = new ArrayList<>(0);
    private Moderation seenModeration = Moderation.NONE;
    private WaitingList seenList = WaitingList.EMPTY;
    private boolean warned;

    private WaitingRoom(LocalChannel channel) {
        this.channel = channel;
        this.moderation = channel.state(LocalModeration.STATE);
        this.list = channel.state(WaitingList.STATE);
    }

    @Override
    public Optional<ConnectionCommand> refusal(Member member, Identity identity) {
        Held known = held.get(member.connectionId());
        if (known == null) {
            return identity.waiting().limit().isZero() && mustWait(member, identity)
                    ? Optional.of(Outcome.REQUIRED.refusal())
                    : Optional.empty();
        }
        return Optional.of(known.outcome).filter(outcome -> outcome != Outcome.LEFT).map(Outcome::refusal);
    }

    @Override
    public boolean holds(Member member, Identity identity, Consumer<ConnectionCommand> connection) {
        boolean waits = mustWait(member, identity);
        boolean enables = identity.waiting().claim().orElse(false)
                && moderation.value().admissions().enabled().isEmpty()
                && member.rights().moderate();
        ConnectionId id = member.connectionId();
        if (enables && !channel.node().cluster().allKnow(REQUEST)) { // it could neither admit anybody nor turn it off
            enables = false;
            if (!warned) {
                warned = true;
                LOG.warn(
                        "WAITING-ROOM | channel_id={}: a moderator's claim is ignored, and only guests with the claim wait. Upgrade all nodes",
                        channel.id());
            }
        }
        if (!waits && !enables) {
            end(id, Outcome.ADMITTED);
        } else if (!held.containsKey(id)) {
            hold(member, identity.waiting(), waits, connection);
        }
        return waits || enables;
    }

    private boolean mustWait(Member member, Identity identity) {
        return moderation.value().holds(member.clientId(), member.rights(), identity,
                list.value().verdict(member.connectionId()).equals(Optional.of(Outcome.ADMITTED)));
    }

    private void hold(Member member, WaitTerms terms, boolean asGuest, Consumer<ConnectionCommand> connection) {
        ConnectionId id = member.connectionId();
        Instant now = channel.node().clocks().instant();
        WaitingList.Guest guest = asGuest
                ? new WaitingList.Guest(id, member.clientId(), member.name(), terms.address(), now.toEpochMilli(),
                        channel.life())
                : null;
        long nowNanos = channel.node().clocks().nanos();
        Duration limit = terms.left(nowNanos);
        held.put(id, new Held(member, guest, nowNanos, limit));
        if (asGuest) {
            connection.accept(new ConnectionCommand.Held(
                    Json.write(Notify.event("waiting_room.waiting", now).put("timeout", limit.toSeconds()))));
            List<WaitingList.Guest> surplus = WaitingList.surplus(guests());
            surplus.forEach(each -> requireNonNull(held.get(each.connection())).outcome = Outcome.FULL);
            if (!surplus.isEmpty()) {
                channel.reconsider();
            }
        }
        wake();
    }

    @Override
    public void leftOutside(ConnectionId id) {
        end(id, Optional.ofNullable(held.get(id)).map(gone -> gone.outcome).orElse(Outcome.LEFT));
    }

    private void end(ConnectionId id, Outcome outcome) {
        Held gone = held.remove(id);
        if (gone != null && gone.reported) {
            webhook("waiting_room.left", gone, Json.object().put("reason", outcome.name()));
        }
        if (gone != null) {
            wake();
        }
    }

    private List<WaitingList.Guest> guests() {
        return held.values().stream().filter(each -> each.outcome == Outcome.LEFT)
                .flatMap(each -> Stream.ofNullable(each.guest)).toList();
    }

    private void wake() {
        if (!channel.isScheduled(this)) {
            channel.schedule(this, Duration.ZERO, this::tick);
        }
    }

    /** Reports until the list agrees with this node, so a lost message or coordinator needs no other repair. */
    private void tick() {
        check();
        List<WaitingList.Guest> guests = guests();
        boolean enable = held.values().stream().anyMatch(each -> each.guest == null);
        boolean differs = enable || !Set.copyOf(guests).equals(Set.copyOf(list.value().heldBy(channel.life())));
        if (differs) {
            channel.node().cluster().tell(new BranchNews.State(channel.id(), channel.life(),
                    new FeatureState(WaitingListKeeper.Report.NAME, 0,
                            FeatureJson.write(new WaitingListKeeper.Report(guests, enable)))));
        }
        if (differs || !held.isEmpty()) {
            channel.schedule(this, TICK, this::tick);
        }
    }

    /** Applies the list and the time limits. */
    private void check() {
        long now = channel.node().clocks().nanos();
        for (Held each : held.values()) {
            Optional<Outcome> verdict = list.value().verdict(each.member.connectionId());
            boolean listed = each.guest != null && list.value().guests().contains(each.guest);
            if (listed && channel.node().cluster().serves()) { // a node that is cut off must let its guests try another
                each.seenNanos = now;
            }
            if (!each.reported && (listed || verdict.filter(outcome -> outcome != Outcome.FULL).isPresent())) {
                each.reported = true;
                webhook("waiting_room.joined", each, Json.object());
            }
            if (each.outcome == Outcome.LEFT) {
                boolean late = listed && now - each.deadlineNanos >= 0;
                boolean lost = channel.node().cluster().isDraining()
                        || now - each.seenNanos >= COORDINATOR_TIMEOUT.toNanos()
                        || (each.guest != null && verdict.isEmpty() && now - each.deadlineNanos >= 0);
                each.outcome = verdict.filter(outcome -> outcome != Outcome.ADMITTED)
                        .orElse(late ? Outcome.TIMEOUT : lost ? Outcome.UNAVAILABLE : Outcome.LEFT);
            }
        }
        if (!held.isEmpty()) {
            channel.reconsider();
        }
    }

    private void webhook(String type, Held about, ObjectNode data) {
        channel.node().events().reported(new ChannelReport.Waited(type, channel.session(), about.member,
                JsonText.of(data.put("name", about.member.name())), channel.node().clocks().instant()));
    }

    @Override
    public void connected(Participant.Local participant) {
        if (isUsed()) {
            arrived.add(participant);
        }
    }

    @Override
    public void imported(Participant.Local participant, ChannelTies ties) {
        connected(participant);
    }

    @Override
    public void left(ConnectionId id) {
        shown.remove(id);
    }

    private boolean isUsed() {
        return list.revision() > 0 || moderation.value().admissions().enabled().isPresent() || !held.isEmpty();
    }

    /** A flush follows each change of a state, and sends a new moderator its {@code connection.created} first. */
    @Override
    public void afterFlush() {
        if (!isUsed()) {
            return;
        }
        if (!moderation.value().equals(seenModeration) || !list.value().equals(seenList)) {
            seenModeration = moderation.value();
            seenList = list.value();
            wake();
            check();
            show(channel.participants().announcedHere());
        } else if (!arrived.isEmpty()) {
            show(arrived);
        }
        arrived.clear();
    }

    private void show(Collection<? extends Participant.Local> clients) {
        Moderation now = moderation.value();
        ObjectNode room = list.value().json(now.admissions().isOn());
        for (Participant.Local client : clients) {
            if (!now.moderates(client.member().clientId(), client.member().rights())) {
                shown.remove(client.id());
            } else if (!room.equals(shown.put(client.id(), room)) || arrived.contains(client)) {
                ObjectNode event = Notify.event("waiting_room.changed", channel.node().clocks().instant()).setAll(room);
                client.send(new ConnectionCommand.Notified(Json.write(event)));
            }
        }
    }
}
