package starling.media.move;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.member.Capabilities;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.MemberNames;
import starling.core.member.SimulcastTerms;

/**
 * What the branch that tells of a session knows of it, and a younger one does not: with that the other can tell its end. Crosses nodes as JSON,
 * of less than a megabyte. Times are as {@link Instant#toString} writes them.
 *
 * @param created when it began
 * @param max how many connections there were at one time, at most
 * @param listedGone how many of those are gone that all nodes knew one by one
 * @param gone the latest of all who are, oldest first
 */
public record SessionPast(String created, int max, long listedGone, List<Gone> gone) {

    /**
     * A connection that has ended, as far as webhooks about the session tell of it.
     *
     * @param media empty: it was on another node
     */
    public record Gone(MemberFacts facts, Optional<MediaTerms> media, Capabilities capabilities, String created,
            String destroyed) {

        public static Gone of(Member member, Instant created, Instant destroyed) {
            return new Gone(MemberFacts.of(member.withoutMetadata(), TransportKind.DIRECT_UDP, 0),
                    member.details().map(Member.Details::media), member.capabilities(), created.toString(),
                    destroyed.toString());
        }

        public Member member(ChannelId channel) {
            Member known = facts.member(channel, MemberNames.USUAL);
            return new Member(known.ids(), known.role(), known.audio(), known.video(), known.formats(),
                    known.metadata(), "", media.map(terms -> new Member.Details(terms, capabilities,
                            SimulcastTerms.STANDARD, JsonText.NONE, Optional.empty(), ForwardingFilters.NONE)));
        }
    }
}
