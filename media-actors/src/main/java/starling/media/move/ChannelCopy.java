package starling.media.move;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.NullMarked;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.member.SessionTerms;
import starling.media.channel.FeatureState;

/**
 * What a standby needs to continue a session that had all its participants on the dead node. Crosses nodes as JSON.
 *
 * @param participants of that node, senders first; the list may be cut short
 * @param alone whether no other node had participants or reported the session, so that a takeover need not wait for the coordinator
 * @param partial whether it lacks the participants, and is not refreshed when the channel changes. Other connections carry the whole copy
 */
@NullMarked
public record ChannelCopy(SessionId session, SessionTerms terms, List<FeatureState> states,
        List<MemberFacts> participants, SessionPast past, boolean alone,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean partial) {
    public ChannelCopy(SessionId session, SessionTerms terms, List<FeatureState> states,
            List<MemberFacts> participants, SessionPast past, boolean alone) {
        this(session, terms, states, participants, past, alone, false);
    }

    /** The same with this state, unless it has a newer revision of it. */
    public ChannelCopy with(FeatureState state) {
        Map<String, FeatureState> byName = new LinkedHashMap<>();
        states.forEach(own -> byName.put(own.name(), own));
        byName.merge(state.name(), state, BinaryOperator.maxBy(Comparator.comparingLong(FeatureState::revision)));
        return new ChannelCopy(session, terms, List.copyOf(byName.values()), participants, past, alone, partial);
    }
}
