package starling.media.features.activity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.core.terms.ClientPreferences;
import starling.media.actor.command.BranchCommand;
import starling.media.channel.BranchNews;
import starling.media.channel.ConnectionActivity;
import starling.media.channel.HubNews;
import starling.media.engine.MediaActivity;
import starling.media.feature.ChannelFeature;
import starling.media.feature.LocalChannel;
import starling.media.feature.LocalPart;
import starling.media.feature.Participant;
import starling.media.feature.Participants;

/**
 * Collects the channel's activity for {@link Observers} ({@code docs/signaling.md}, "Activity events"). While any node has an observer, it samples the
 * connections here and exchanges the changes through {@link ActivityRelay}. Otherwise it has no timer and sends nothing.
 */
@NullMarked
public final class LocalActivity implements LocalPart {

    public static final ChannelFeature FEATURE = ChannelFeature.of(LocalActivity::new)
            .withCoordinator(ActivityRelay::new);

    private static final Duration INTERVAL = Duration.ofMillis(250);
    /** Speakers are reported again and again, so that one on a lost node soon stops speaking. */
    private static final long SPEECH_REPEAT_NANOS = 1_000_000_000L;
    private static final long SPEECH_NANOS = 3 * SPEECH_REPEAT_NANOS;
    /** An event about so many fits into a data channel message. */
    private static final int MAX_CONNECTIONS = 1000;
    private static final int CONNECTIONS_PER_MESSAGE = 200;
    private static final int CONNECTIONS_PER_MESSAGE_WITH_ATTRIBUTES = 50;

    private record Report(ConnectionActivity activity, long nanos) {}

    private final LocalChannel channel;
    private final Participants participants;
    private final Observers observers;
    private final Map<ConnectionId, ClientPreferences> preferences = new HashMap<>();
    /** The latest about each connection on any node, until it expires. */
    private final Map<ConnectionId, Report> reports = new HashMap<>();
    private boolean sampling;
    private boolean fullReportDue;
    private long requestedUntilNanos;
    private long renewalNanos;

    private LocalActivity(LocalChannel channel) {
        this.channel = channel;
        this.participants = channel.participants();
        this.observers = new Observers(channel);
        this.requestedUntilNanos = channel.node().clocks().nanos();
        this.renewalNanos = requestedUntilNanos;
    }

    @Override
    public void received(BranchCommand command) {
        if (!(command instanceof BranchCommand.Preferred changed)) {
            return;
        }
        Participant.Local client = participants.here(changed.connection());
        if (client == null) {
            return;
        }
        preferences.put(client.id(), changed.preferences());
        boolean notified = client.member().details().flatMap(Member.Details::notified)
                .orElse(channel.node().settings().signaling().notifies());
        if (changed.preferences().observes() && notified) {
            observers.add(client);
            start();
        } else {
            observers.remove(client.id());
        }
    }

    @Override
    public void received(HubNews news) {
        if (!(news instanceof HubNews.Activity remote) || remote.life() != channel.life()) {
            return;
        }
        if (remote.requested()) {
            requestedUntilNanos = now() + ActivityRelay.LEASE_NANOS;
            fullReportDue = true;
            start();
        }
        for (ConnectionActivity activity : remote.connections()) {
            if (sampling && participants.here(activity.connection()) == null) {
                reports.merge(activity.connection(), new Report(activity, now()),
                        (known, next) -> known.activity().moves() > activity.moves() ? known : next);
            }
        }
    }

    @Override
    public void attached() {
        renewalNanos = now();
    }

    @Override
    public void left(ConnectionId id) {
        preferences.remove(id);
        observers.remove(id);
    }

    @Override
    public void departed(ConnectionId id) {
        left(id);
    }

    private void start() {
        if (!sampling) {
            sampling = true;
            sample();
        }
    }

    private void sample() {
        if (observers.isEmpty() && now() - requestedUntilNanos >= 0) {
            sampling = false;
            reports.clear();
            return;
        }
        boolean notifies = observers.isDue();
        Set<ConnectionId> sampled = new HashSet<>(notifies ? observers.ids() : Set.of());
        visible().filter(each -> each.node() == null).forEach(each -> sampled.add(each.id()));
        channel.node().media().activity(sampled).thenAccept(samples -> channel.execute(() -> {
            send(update(samples));
            if (notifies) {
                notifyObservers(samples);
            }
            channel.schedule(this, INTERVAL, this::sample);
        }));
    }

    /** The participants that observers learn about. */
    private Stream<? extends Participant> visible() {
        int most = Math.min(MAX_CONNECTIONS, channel.node().settings().signaling().notifyAudience());
        Collection<? extends Participant> listed = participants.announcedSize() > most
                ? participants.senders()
                : participants.announced();
        return listed.stream().filter(each -> !each.member().rights().hidden()).limit(MAX_CONNECTIONS);
    }

    /** Stores the samples, and returns those that other nodes need. */
    private List<ConnectionActivity> update(Map<ConnectionId, MediaActivity> samples) {
        long now = now();
        reports.values().removeIf(report -> now - report.nanos() >= ActivityRelay.LEASE_NANOS);
        List<ConnectionActivity> due = new ArrayList<>();
        visible().filter(each -> each.node() == null).forEach(each -> {
            MediaActivity sample = samples.get(each.id());
            if (sample == null) {
                return;
            }
            Report last = reports.get(each.id());
            // The preferences of a migrated client follow its arrival.
            ClientPreferences own = preferences.getOrDefault(each.id(), ClientPreferences.NONE);
            Optional<ClientPreferences.Muted> declared = own.muted()
                    .or(() -> last == null ? Optional.empty() : last.activity().status().muted());
            ConnectionActivity activity = new ConnectionActivity(each.id(), each.moves(), sample.speaking(),
                    new ConnectionActivity.Status(sample.unstableLevel(), declared, sample.frameSizes()),
                    own.attributes().or(() -> last == null ? Optional.empty() : last.activity().attributes()));
            if (fullReportDue || last == null || !last.activity().equals(activity)
                    || (activity.speaking() && now - last.nanos() >= SPEECH_REPEAT_NANOS)) {
                reports.put(each.id(), new Report(activity, now));
                due.add(activity);
            }
        });
        if (!channel.hasOtherNodes()) {
            return List.of(); // the request may have come before the news of the other node
        }
        fullReportDue = false;
        return due;
    }

    private void send(List<ConnectionActivity> due) {
        if (!observers.isEmpty() && now() - renewalNanos >= 0) {
            renewalNanos = now() + ActivityRelay.RENEWAL_NANOS;
            channel.node().cluster().tell(new BranchNews.Activity(channel.id(), channel.life(), true, List.of()));
        }
        int page = due.stream().anyMatch(activity -> activity.attributes().isPresent())
                ? CONNECTIONS_PER_MESSAGE_WITH_ATTRIBUTES
                : CONNECTIONS_PER_MESSAGE;
        for (int from = 0; from < due.size(); from += page) {
            channel.node().cluster().tell(new BranchNews.Activity(channel.id(), channel.life(), false,
                    List.copyOf(due.subList(from, Math.min(due.size(), from + page)))));
        }
    }

    private void notifyObservers(Map<ConnectionId, MediaActivity> samples) {
        Map<ConnectionId, ConnectionActivity.Status> statuses = new LinkedHashMap<>();
        Set<ConnectionId> speaking = new LinkedHashSet<>();
        Map<ConnectionId, Map<String, String>> attributes = new LinkedHashMap<>();
        visible().forEach(each -> {
            Report report = reports.get(each.id());
            if (report != null) {
                statuses.put(each.id(), report.activity().status());
                report.activity().attributes().ifPresent(set -> attributes.put(each.id(), set));
                if (report.activity().speaking() && now() - report.nanos() < SPEECH_NANOS) {
                    speaking.add(each.id());
                }
            }
        });
        observers.update(statuses, speaking, attributes, samples);
    }

    private long now() {
        return channel.node().clocks().nanos();
    }
}
