package starling.media.actor.connection;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.NegotiatedMedia;
import starling.core.media.Sparing;
import starling.core.media.WantedEncodings;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.member.RemoteTrack;
import starling.core.member.SimulcastTerms;
import starling.core.terms.ClientPreferences;
import starling.media.actor.command.StreamChange;
import starling.media.engine.EncodingSwitch;
import starling.media.members.ChoiceCall;
import starling.media.members.EncodingWish;
import starling.media.move.Handover;

/**
 * Changes what a client gets and sends while its tracks stay. The media is told which simulcast encodings are wanted whenever that is
 * something else than before. Part of {@link ConnectionActor}.
 */
final class ConnectionStreams {
    private final ConnectionMedia media;
    private final Supplier<Sparing> sparing;
    private final BlockedTracks blocked;
    private final FormerSenders former = new FormerSenders();
    private SimulcastTerms terms;
    private WantedPictures pictures;
    /** As the media knows it. */
    private WantedEncodings wanted;
    private Set<ConnectionId> senders = Set.of();

    @SuppressWarnings("NullAway.Init") // begin or resume comes before all else
    ConnectionStreams(ConnectionMedia media, Supplier<Sparing> sparing) {
        this.media = media;
        this.sparing = sparing;
        this.blocked = new BlockedTracks(media);
    }

    /** The client is about to enter its channel; nothing else happens before. */
    void begin(Member member) {
        terms = member.simulcast();
        pictures = WantedPictures.of(member);
        wanted = pictures.among(Set.of());
        if (member.role().receives()) {
            media.want(wanted);
        }
    }

    /** In place of {@link #begin}, for a client that has come from another node. */
    void resume(Handover handover) {
        terms = handover.member().simulcast();
        pictures = WantedPictures.of(handover.member());
        pictures.resume(handover.wishes());
        blocked.resume(handover.media().orders());
        wanted = handover.media().orders().wanted();
        peersChanged(handover.signaling().peers());
        tellMedia();
    }

    Handover.Wishes wishes() {
        return pictures.state();
    }

    Choice subscription() {
        return pictures.subscription();
    }

    ClientPreferences preferences() {
        return pictures.preferences();
    }

    void prefer(ClientPreferences next) {
        pictures.prefer(next);
        subscribe();
    }

    private void subscribe() {
        blocked.follow(subscription());
        tellMedia();
    }

    /** Before the media is told. */
    void negotiated(NegotiatedMedia tracks) {
        blocked.negotiated(tracks.sends(), subscription());
    }

    /** @param tracks all that the client should receive */
    void peersChanged(List<RemoteTrack> tracks) {
        Set<ConnectionId> before = senders;
        senders = tracks.stream().map(track -> track.source().connection()).collect(Collectors.toSet());
        former.changed(before, senders);
        blocked.peersChanged(tracks, subscription());
        if (pictures.differ()) {
            pictures.retain(senders);
            tellMedia();
        }
    }

    /** @return the notify event by which the client hears of it, if it does */
    Optional<String> apply(StreamChange change, Instant now) {
        if (change instanceof StreamChange.Blocked kept) {
            blocked.keepBack(kept.sources(), subscription());
        } else if (change instanceof StreamChange.Chosen chosen) {
            chosen.reply().complete(choose(chosen.choice()));
        } else if (change instanceof StreamChange.Limited limited) {
            media.limitVideo(limited.videoKbps());
        } else if (change instanceof StreamChange.Restricted restricted) {
            media.restrict(restricted.sending());
        } else if (change instanceof StreamChange.Spared spared) {
            media.spareUntaken(spared.spared() ? sparing.get() : Sparing.NONE);
        } else if (change instanceof StreamChange.Focused focused) {
            pictures.focus(focused.speakers());
            tellMedia();
        } else if (change instanceof StreamChange.Wished wished) {
            EncodingWish.Outcome outcome = pictures.wish(wished.wish(), senders);
            tellMedia();
            wished.reply().complete(outcome);
        } else if (change instanceof StreamChange.NetworkChanged changed) {
            return Optional.of(Notify.networkStatus(changed.unstableLevel(), now));
        } else if (change instanceof StreamChange.Switched switched) {
            EncodingSwitch what = switched.what();
            return Optional.of(Notify.simulcastSwitched(terms, what.sender(), what.previous(), what.current(),
                    what.wanted(), what.adapts(), what.byReceiver(), now));
        }
        return Optional.empty();
    }

    /**
     * What it says of a sender stays when he is gone: the same one may be back in a moment, as when a node has died. Who has left lately may still be
     * named, as the SDK tells an application nothing of a refusal but that it is one.
     */
    private ChoiceCall.Outcome choose(Optional<Choice> next) {
        List<ConnectionId> missing = next.stream().flatMap(named -> named.senders().keySet().stream())
                .filter(sender -> !senders.contains(sender) && !pictures.choice().senders().containsKey(sender)
                        && !former.has(sender))
                .sorted(Comparator.comparing(ConnectionId::value)).toList();
        if (next.isPresent() && missing.isEmpty()) {
            pictures.choose(next.get());
            subscribe();
        }
        return new ChoiceCall.Outcome(Optional.of(pictures.choice().among(senders)), missing);
    }

    private void tellMedia() {
        WantedEncodings now = pictures.among(senders);
        if (!now.equals(wanted)) {
            wanted = now;
            media.want(now);
        }
    }
}
