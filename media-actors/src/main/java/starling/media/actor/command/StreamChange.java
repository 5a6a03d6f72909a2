package starling.media.actor.command;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.TrackKey;
import starling.core.rights.Sending;
import starling.media.engine.EncodingSwitch;
import starling.media.members.ChoiceCall;
import starling.media.members.EncodingWish;
import starling.media.members.PictureWish;

/** Something changes in what a client gets or sends, while its tracks stay; local. */
public sealed interface StreamChange extends ConnectionCommand.UntilClosing {

    /** The client gets nothing of these sources from now on, and of all others again. */
    record Blocked(Set<TrackKey> sources) implements StreamChange {}

    /** What the client may send as video, kbit/s; 0 = no limit but its own. */
    record Limited(int videoKbps) implements StreamChange {}

    /** Of what the client sends only this goes on from now on. */
    record Restricted(Sending sending) implements StreamChange {}

    /** These have the focus from now on. */
    record Focused(Set<ConnectionId> speakers) implements StreamChange {}

    record Wished(PictureWish wish, CompletableFuture<EncodingWish.Outcome> reply) implements StreamChange {
        @Override
        public boolean isHandledIn(ConnectionState state) {
            return !state.isFrozen();
        }

        @Override
        public void refuse() {
            reply.complete(EncodingWish.Outcome.NO_RECEIVER);
        }
    }

    /** See {@link ChoiceCall}. */
    record Chosen(Optional<Choice> choice, CompletableFuture<ChoiceCall.Outcome> reply) implements StreamChange {
        @Override
        public boolean isHandledIn(ConnectionState state) {
            return !state.isFrozen();
        }

        @Override
        public void refuse() {
            reply.complete(ChoiceCall.Outcome.NO_RECEIVER);
        }
    }

    /** Whether members of the channel leave tracks out: then the client need not send one that nobody takes. */
    record Spared(boolean spared) implements StreamChange {}

    /** A sender that matters to a WHEP player has stalled, or sends. */
    record SenderActivity(ConnectionId sender, boolean active) implements StreamChange {}

    /** The client's network has become better or worse. */
    record NetworkChanged(int unstableLevel) implements StreamChange {}

    /** The client gets another encoding of somebody than before. */
    record Switched(EncodingSwitch what) implements StreamChange {}
}
