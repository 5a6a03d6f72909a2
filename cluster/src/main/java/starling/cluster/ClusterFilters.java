package starling.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import starling.cluster.channel.ChannelActor;
import starling.cluster.channel.FiltersChanged;
import starling.cluster.members.AllMembers;
import starling.cluster.members.MembersActor;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.media.channel.HubNews;
import starling.media.members.FilterPort;

/** Has a channel's bookkeeping change its filters, the branch here those of its receivers, and collects those of all. */
final class ClusterFilters implements FilterOperations {
    private final FilterPort here;
    private final AllMembers members;
    private final Supplier<Optional<ClusterSystem>> cluster;

    /** @param cluster empty while this node is in no cluster, not even one of its own */
    ClusterFilters(FilterPort here, AllMembers members, Supplier<Optional<ClusterSystem>> cluster) {
        this.here = here;
        this.members = members;
        this.cluster = cluster;
    }

    @Override
    public CompletionStage<Optional<FilterChange.Outcome>> change(ChannelId channel, FilterChange change) {
        CompletionStage<FiltersChanged> asked = ClusterSystem.change(cluster.get(), channel,
                (self, replyTo) -> new ChannelActor.ChangeFilters(self, change, replyTo));
        return orUnreachable(asked.thenApply(changed -> {
            // The answer overtakes the news: who asks this node next is to see what was changed.
            here.channelFilters(channel, changed.news());
            return changed.found()
                    ? Optional.of(new FilterChange.Outcome(changed.problem(), filters(changed.news())))
                    : Optional.empty();
        }));
    }

    private static ForwardingFilters filters(HubNews.Filters news) {
        return FilterReader.parse(news.filters()).orElse(ForwardingFilters.NONE);
    }

    @Override
    public CompletionStage<Optional<FilterChange.Outcome>> change(ChannelId channel, ConnectionId receiver,
            FilterChange change) {
        return orUnreachable(here.changeFilters(channel, receiver, change));
    }

    @Override
    public CompletionStage<FilterPort.Paused> pause(ChannelId channel, ConnectionId receiver, ConnectionId sender,
            boolean paused) {
        return orUnreachable(here.pause(channel, receiver, sender, paused));
    }

    /** Whoever asked is told that a channel is silent, not why. */
    static <T> CompletionStage<T> orUnreachable(CompletionStage<T> answer) {
        return answer.exceptionally(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                    "the channel did not answer: " + cause.getMessage());
        });
    }

    @Override
    public CompletionStage<Listed> list(ChannelId channel, boolean blocked) {
        return members.pages(MembersActor.Filters.class,
                (after, to) -> new MembersActor.ListFilters(channel, blocked, after, to))
                .thenApply(ClusterFilters::listed);
    }

    private static Listed listed(List<MembersActor.Filters> pages) {
        String newest = pages.stream().map(MembersActor.Filters::page)
                .max(Comparator.comparingLong(FilterPort.Page::revision)).orElse(FilterPort.Page.NONE).channel();
        return new Listed(FilterReader.parse(newest).orElse(ForwardingFilters.NONE),
                AllMembers
                        .once(pages.stream().flatMap(page -> page.listed().stream()).toList(),
                                FilterPort.ReceiverFilters::connection)
                        .stream()
                        .sorted(Comparator.comparing(receiver -> receiver.connection().value())).toList());
    }
}
