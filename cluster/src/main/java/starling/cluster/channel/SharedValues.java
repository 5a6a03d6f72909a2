package starling.cluster.channel;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import starling.cluster.membership.NodeRef;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;

/** All that holds for a whole channel beside its session: its forwarding filters, its recording, its audio streaming, its moderation, and who has the focus. Not thread safe. */
final class SharedValues {
    private final FilterDesk filters;
    private final RecordingDesk recording;
    private final SpotlightDesk spotlight;
    private final StreamingDesk streaming;
    private final ModerationDesk moderation;
    private final SparingDesk sparing;
    private final List<SharedValue<?>> all;

    SharedValues(ChannelBook book, BiConsumer<NodeRef, HubNews> send, SessionDesk session, long focusDelayNanos,
            LongSupplier nanoClock) {
        filters = new FilterDesk(book, send);
        recording = new RecordingDesk(book, send);
        spotlight = new SpotlightDesk(book, send, session, focusDelayNanos, nanoClock);
        streaming = new StreamingDesk(book, send);
        moderation = new ModerationDesk(book, send);
        sparing = new SparingDesk(book, send);
        all = List.of(moderation, filters, recording, spotlight, streaming);
    }

    FilterDesk filters() {
        return filters;
    }

    ModerationDesk moderation() {
        return moderation;
    }

    RecordingDesk recording() {
        return recording;
    }

    SpotlightDesk spotlight() {
        return spotlight;
    }

    StreamingDesk streaming() {
        return streaming;
    }

    /**
     * A branch tells something that may be about one of them.
     *
     * @param known whether all branches are
     */
    void heard(NodeRef node, BranchNews news, boolean known) {
        if (news instanceof BranchNews.Filters told) {
            filters.heard(node, told);
        } else if (news instanceof BranchNews.Moderation told) {
            moderation.heard(node, told);
        } else if (news instanceof BranchNews.Recording told) {
            recording.heard(node, told);
        } else if (news instanceof BranchNews.Streaming told) {
            streaming.heard(node, told);
        } else if (news instanceof BranchNews.Sparing) {
            sparing.heard(node);
        } else if (news instanceof BranchNews.ToListeners told) {
            streaming.heard(node, told);
        } else if (news instanceof BranchNews.OfSpotlight told) {
            spotlight.heard(node, told, known);
        } else if (news instanceof BranchNews.OfSession) {
            spotlight.settleNumber();
        } else if (news instanceof BranchNews.Change change && known && !change.left().isEmpty()) {
            spotlight.membersLeft();
        }
    }

    /** A branch is known as it is; {@code known} as with {@link #heard}. */
    void attached(ChannelBook.Held branch, boolean known) {
        all.forEach(each -> each.attached(branch));
        spotlight.tellHeard(branch);
        if (known) {
            spotlight.membersLeft();
        }
    }

    /** For a branch that may have missed something. */
    void tell(ChannelBook.Held branch) {
        all.forEach(each -> each.tell(branch));
        spotlight.tellHeard(branch);
    }

    /** Branches are no more; {@code known} as with {@link #heard}. */
    void closed(boolean known) {
        all.forEach(SharedValue::closed);
        if (known) {
            spotlight.membersLeft();
        }
    }
}
