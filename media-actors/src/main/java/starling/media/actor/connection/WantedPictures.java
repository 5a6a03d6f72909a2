package starling.media.actor.connection;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import starling.core.id.ConnectionId;
import starling.core.media.Choice;
import starling.core.media.WantedEncodings;
import starling.core.member.Member;
import starling.core.member.SpotlightTerms;
import starling.core.terms.ClientPreferences;
import starling.media.members.EncodingWish;
import starling.media.members.PictureWish;
import starling.media.members.SpotlightWish;
import starling.media.members.SpotlightWish.Pictures;
import starling.media.move.Handover;

/**
 * Which simulcast encoding a client wants of whom. With spotlight it gets one of those who have the focus and another one of everybody
 * else; a wish for a certain encoding goes before that until it is taken back. The size that a {@link Choice} names goes
 * before both, but brings no picture where there would be none, and with spotlight no larger one.
 */
final class WantedPictures {
    /** What the client began with; without spotlight both are the same. */
    private final Pictures standard;
    /** Empty: as the focus has it. */
    private final SenderWishes<Optional<Integer>> encodings = new SenderWishes<>(Optional.empty());
    private final SenderWishes<Pictures> byFocus;
    private final boolean spotlight;
    private Set<ConnectionId> focused = Set.of();
    private Choice choice = Choice.ALL;
    private ClientPreferences preferences = ClientPreferences.NONE;
    private Choice subscription = Choice.ALL;

    private WantedPictures(boolean spotlight, Pictures standard) {
        this.spotlight = spotlight;
        this.standard = standard;
        this.byFocus = new SenderWishes<>(standard);
    }

    static WantedPictures of(Member member) {
        if (member.capabilities().spotlight()) {
            SpotlightTerms terms = member.spotlight();
            return new WantedPictures(true, new Pictures(terms.focused(), terms.unfocused()));
        }
        int encoding = member.simulcast().wanted();
        return new WantedPictures(false, new Pictures(encoding, encoding));
    }

    Handover.Wishes state() {
        return new Handover.Wishes(encodings.state(Function.identity()),
                byFocus.state(wish -> new Handover.Sizes(wish.focused(), wish.unfocused())), focused, choice,
                Optional.of(preferences).filter(set -> !set.equals(ClientPreferences.NONE)));
    }

    void resume(Handover.Wishes state) {
        encodings.resume(state.encodings(), Function.identity());
        byFocus.resume(state.byFocus(), wish -> new Pictures(wish.focused(), wish.unfocused()));
        focus(state.focused());
        choose(state.choice());
        state.preferences().ifPresent(this::prefer);
    }

    Choice choice() {
        return choice;
    }

    ClientPreferences preferences() {
        return preferences;
    }

    /** The choice within the client's own limit. */
    Choice subscription() {
        return subscription;
    }

    void choose(Choice next) {
        choice = next;
        subscription = next.within(preferences.limit());
    }

    /** Its limit caps the result of all else. */
    void prefer(ClientPreferences next) {
        preferences = next;
        choose(choice);
    }

    /** They have the focus from now on, whether the client gets anything of them or not. */
    void focus(Set<ConnectionId> speakers) {
        focused = Set.copyOf(speakers);
    }

    /** @param senders those of whom the client gets anything */
    EncodingWish.Outcome wish(PictureWish wish, Set<ConnectionId> senders) {
        if (wish instanceof SpotlightWish && !spotlight) {
            return EncodingWish.Outcome.NO_SPOTLIGHT;
        }
        if (!wish.sender().map(senders::contains).orElse(true)) {
            return EncodingWish.Outcome.NO_SENDER;
        }
        if (wish instanceof EncodingWish encoding) {
            encodings.put(wish.sender(), encoding.encoding());
        } else if (wish instanceof SpotlightWish pictures) {
            byFocus.put(wish.sender(), pictures.pictures().orElse(standard));
        }
        return EncodingWish.Outcome.DONE;
    }

    /** Whether the client may want something else of one than of another. */
    boolean differ() {
        return !focused.isEmpty() || !encodings.senders().isEmpty() || !byFocus.senders().isEmpty()
                || !subscription.senders().isEmpty();
    }

    /** What was wished of others is forgotten. */
    void retain(Set<ConnectionId> senders) {
        encodings.senders().retainAll(senders);
        byFocus.senders().retainAll(senders);
    }

    /** @param senders as with {@link #wish}: nobody else is named */
    WantedEncodings among(Set<ConnectionId> senders) {
        Choice limit = preferences.limit();
        int common = chosen(choice.others(), limit.others(), encodings.common().orElse(byFocus.common().unfocused()));
        Set<ConnectionId> special = new HashSet<>(focused);
        special.addAll(encodings.senders());
        special.addAll(byFocus.senders());
        special.addAll(subscription.senders().keySet());
        special.retainAll(senders);
        Map<ConnectionId, Integer> bySender = new HashMap<>();
        special.forEach(sender -> bySender.put(sender, chosen(choice.of(sender), limit.of(sender), of(sender))));
        bySender.values().removeIf(encoding -> encoding == common);
        Map<ConnectionId, Integer> priorities = new HashMap<>();
        special.forEach(sender -> priorities.put(sender,
                subscription.of(sender).priority() - subscription.others().priority()));
        priorities.values().removeIf(priority -> priority == 0);
        int commonFrameRate = subscription.others().maxFrameRate();
        Map<ConnectionId, Integer> frameRates = new HashMap<>();
        special.forEach(sender -> frameRates.put(sender, subscription.of(sender).maxFrameRate()));
        frameRates.values().removeIf(frameRate -> frameRate == commonFrameRate);
        return new WantedEncodings(common, bySender, priorities, commonFrameRate, frameRates);
    }

    private int chosen(Choice.Taken taken, Choice.Taken cap, int otherwise) {
        int encoding = Math.min(taken.encoding().orElse(otherwise), cap.encoding().orElse(Integer.MAX_VALUE));
        return spotlight || otherwise == WantedEncodings.NONE ? Math.min(encoding, otherwise) : encoding;
    }

    private int of(ConnectionId sender) {
        Pictures pictures = byFocus.of(sender);
        return encodings.of(sender).orElse(focused.contains(sender) ? pictures.focused() : pictures.unfocused());
    }
}
