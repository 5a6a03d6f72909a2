package starling.media.channel;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.core.member.SessionTerms;
import starling.core.spotlight.FocusCandidate;
import starling.core.spotlight.FocusState;
import starling.core.spotlight.HeardSpeaker;

/**
 * What a branch, the part of a channel on one node, tells the channel's bookkeeping, wherever that is. A complete summary
 * comes first; changes follow, numbered, so that a lost one is noticed.
 *
 * <p>
 * <em>Listed</em> members are the announced ones that other nodes must know: those that send, and while notify events are on all others,
 * too, as long as there are not many. The rest is the channel's {@link Audience}, which older nodes do not tell.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({@JsonSubTypes.Type(value = BranchNews.Summary.class, name = "summary"),
        @JsonSubTypes.Type(value = BranchNews.Change.class, name = "change"),
        @JsonSubTypes.Type(value = BranchNews.Metadata.class, name = "metadata"),
        @JsonSubTypes.Type(value = BranchNews.Check.class, name = "check"),
        @JsonSubTypes.Type(value = BranchNews.State.class, name = "state"),
        @JsonSubTypes.Type(value = BranchNews.Filters.class, name = "filters"),
        @JsonSubTypes.Type(value = BranchNews.Recording.class, name = "recording"),
        @JsonSubTypes.Type(value = BranchNews.Streaming.class, name = "streaming"),
        @JsonSubTypes.Type(value = BranchNews.Moderation.class, name = "moderation"),
        @JsonSubTypes.Type(value = BranchNews.Sparing.class, name = "sparing"),
        @JsonSubTypes.Type(value = BranchNews.Activity.class, name = "activity"),
        @JsonSubTypes.Type(value = BranchNews.ToListeners.class, name = "to-listeners"),
        @JsonSubTypes.Type(value = BranchNews.Heard.class, name = "heard"),
        @JsonSubTypes.Type(value = BranchNews.Speaking.class, name = "speaking"),
        @JsonSubTypes.Type(value = BranchNews.Focus.class, name = "focus"),
        @JsonSubTypes.Type(value = BranchNews.Closed.class, name = "closed"),
        @JsonSubTypes.Type(value = BranchNews.SessionState.class, name = "session-state"),
        @JsonSubTypes.Type(value = BranchNews.SessionFailed.class, name = "session-failed"),
        @JsonSubTypes.Type(value = BranchNews.SeatsWanted.class, name = "seats-wanted"),
        @JsonSubTypes.Type(value = BranchNews.SeatLeft.class, name = "seat-left")})
public sealed interface BranchNews {

    ChannelId channel();

    /** The number of the branch's life: a branch that was closed and opened again is another one. */
    long life();

    /**
     * All that other nodes must know, in one or more parts.
     *
     * @param revision what the next change follows
     * @param session the branch's idea of the channel's session
     * @param connections members, the unannounced included
     * @param counts announced members
     * @param members this part's listed members, oldest first
     * @param moderated the revision of the {@link Moderation} that has gone before it
     * @param states the revisions of all feature states that were sent before it, by name; the first release sends only {@code moderated}
     * @param takeovers on the first page, if there are any
     */
    record Summary(ChannelId channel, long life, long revision, SessionId session, int connections,
            ChannelCounts counts, @JsonUnwrapped NewsPage part, List<MemberFacts> members,
            Audience audience, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long moderated,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> states,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<PendingTakeovers> takeovers) implements BranchNews {
        public Summary {
            requireNonNull(channel, "channel");
            requireNonNull(session, "session");
            requireNonNull(counts, "counts");
            requireNonNull(part, "part");
            members = List.copyOf(members);
            audience = audience == null ? Audience.NONE : audience;
            states = states == null ? Map.of() : Map.copyOf(states);
            takeovers = takeovers == null ? Optional.empty() : takeovers;
        }

        /** Where nothing was ever decided. */
        public Summary(ChannelId channel, long life, long revision, SessionId session, int connections,
                ChannelCounts counts, NewsPage part, List<MemberFacts> members, Audience audience) {
            this(channel, life, revision, session, connections, counts, part, members, audience, 0, Map.of(),
                    Optional.empty());
        }

        /** The same behind a moderation and feature states of these revisions. */
        public Summary behind(long moderation, Map<String, Long> revisions) {
            return new Summary(channel, life, revision, session, connections, counts, part, members, audience,
                    moderation, revisions, takeovers);
        }

        public Summary with(Optional<PendingTakeovers> pending) {
            return new Summary(channel, life, revision, session, connections, counts, part, members, audience,
                    moderated, states, pending.filter(any -> part.first()));
        }

        /** Of a branch without an audience. */
        public Summary(ChannelId channel, long life, long revision, SessionId session, int connections,
                ChannelCounts counts, NewsPage part, List<MemberFacts> members) {
            this(channel, life, revision, session, connections, counts, part, members, Audience.NONE);
        }
    }

    /**
     * Listed members came and went.
     *
     * @param revision one more than that of the summary or change before
     * @param arrived who of them, and of the audience, has come over from other nodes
     */
    record Change(ChannelId channel, long life, long revision, int connections, ChannelCounts counts,
            List<MemberFacts> joined, List<ConnectionId> left, Audience audience,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Arrived> arrived) implements BranchNews {
        public Change {
            requireNonNull(channel, "channel");
            requireNonNull(counts, "counts");
            joined = List.copyOf(joined);
            left = List.copyOf(left);
            audience = audience == null ? Audience.NONE : audience;
            arrived = arrived == null ? List.of() : List.copyOf(arrived);
        }

        /** Nobody has moved. */
        public Change(ChannelId channel, long life, long revision, int connections, ChannelCounts counts,
                List<MemberFacts> joined, List<ConnectionId> left, Audience audience) {
            this(channel, life, revision, connections, counts, joined, left, audience, List.of());
        }

        /** In a branch without an audience. */
        public Change(ChannelId channel, long life, long revision, int connections, ChannelCounts counts,
                List<MemberFacts> joined, List<ConnectionId> left) {
            this(channel, life, revision, connections, counts, joined, left, Audience.NONE);
        }
    }

    /**
     * The application has put other metadata for a listed member.
     *
     * @param revision as with {@link Change}
     * @param metadata JSON text, {@link starling.core.member.NotifyMetadata#MAX_CHARS} at most
     */
    record Metadata(ChannelId channel, long life, long revision, ConnectionId connection,
            String metadata) implements BranchNews {
        public Metadata {
            requireNonNull(channel, "channel");
            requireNonNull(connection, "connection");
            requireNonNull(metadata, "metadata");
        }
    }

    /**
     * Says from time to time what the bookkeeping should know, and that the branch still is.
     *
     * @param revision of the last summary or change
     * @param hash {@link MembersHash} of the listed members
     * @param brief whether only the audience has changed: nobody waits for an answer
     */
    record Check(ChannelId channel, long life, long revision, int connections, ChannelCounts counts,
            long hash, Audience audience, boolean brief) implements BranchNews {
        public Check {
            requireNonNull(channel, "channel");
            requireNonNull(counts, "counts");
            audience = audience == null ? Audience.NONE : audience;
        }

        /** Of a branch without an audience. */
        public Check(ChannelId channel, long life, long revision, int connections, ChannelCounts counts, long hash) {
            this(channel, life, revision, connections, counts, hash, Audience.NONE, false);
        }
    }

    /** The local channel's copy of a replicated state. It precedes each summary and check, unless the state was never set. */
    record State(ChannelId channel, long life, FeatureState state) implements BranchNews {

        public State {
            requireNonNull(channel, "channel");
            requireNonNull(state, "state");
        }
    }

    /** This and the next four are the released forms of {@link State}. {@code StateMessages} converts them. */
    record Filters(ChannelId channel, long life, long revision, String filters) implements BranchNews {}

    record Recording(ChannelId channel, long life, long revision, String order) implements BranchNews {}

    record Streaming(ChannelId channel, long life, long revision, boolean on) implements BranchNews {}

    record Moderation(ChannelId channel, long life, Moderated moderated) implements BranchNews {}

    record Focus(ChannelId channel, long life, long revision, FocusState state) implements OfSpotlight {}

    /**
     * For the members of other branches who want the results of audio streaming.
     *
     * @param json the complete message
     * @param push false: it is a notify event
     */
    record ToListeners(ChannelId channel, long life, String json, boolean push) implements BranchNews {
        public ToListeners {
            requireNonNull(channel, "channel");
            requireNonNull(json, "json");
        }
    }

    /**
     * The activity of some connections here, for the nodes with observers. Not numbered.
     *
     * @param observing whether it requests the activity of the other nodes for a while
     */
    record Activity(ChannelId channel, long life, boolean observing,
            List<ConnectionActivity> connections) implements BranchNews {}

    /** Somebody here has chosen to leave a track out; said again every few seconds while that is so. */
    record Sparing(ChannelId channel, long life) implements BranchNews {
        public Sparing {
            requireNonNull(channel, "channel");
        }
    }

    /** About who speaks in a channel with spotlight. */
    sealed interface OfSpotlight extends BranchNews {}

    /**
     * These speakers of one of the node's loops are heard, and nobody else of it.
     *
     * @param loop its number
     */
    record Heard(ChannelId channel, long life, int loop, List<HeardSpeaker> speakers) implements OfSpotlight {
        public Heard {
            requireNonNull(channel, "channel");
            speakers = List.copyOf(speakers);
        }
    }

    /** The best few of those who speak on one of the node's loops; told several times a second while somebody does. */
    record Speaking(ChannelId channel, long life, List<FocusCandidate> candidates) implements OfSpotlight {
        public Speaking {
            requireNonNull(channel, "channel");
            candidates = List.copyOf(candidates);
        }
    }

    /** The branch is no more. */
    record Closed(ChannelId channel, long life) implements BranchNews {
        public Closed {
            requireNonNull(channel, "channel");
        }
    }

    /** About the channel's session: its beginning, its teller, and the seats of a session with a limit. */
    sealed interface OfSession extends BranchNews {}

    /** How far a session has come for one branch. */
    enum SessionPhase {
        /** Nobody here waits for a session. */
        IDLE,
        /** Somebody here waits for it to begin. */
        WAITING,
        /** This branch was told to begin it, and asks whether it may. */
        ASKING,
        /** It has begun. */
        OPEN
    }

    /**
     * How far a branch is with the session.
     *
     * @param terms of an open session
     * @param teller whether this branch tells of the session
     * @param heir whether it knows all of the session's past from the one that does, and is to tell after it
     * @param resigned whether it knows all that, too, but its members have moved away
     */
    record Standing(SessionPhase phase, SessionTerms terms, boolean teller,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean heir,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean resigned) {
        public Standing {
            requireNonNull(phase, "phase");
            requireNonNull(terms, "terms");
        }

        /** Where nobody has moved. */
        public Standing(SessionPhase phase, SessionTerms terms, boolean teller) {
            this(phase, terms, teller, false, false);
        }
    }

    /**
     * What this branch knows of the session; follows each summary, and whatever changes it. Seats come in parts.
     *
     * @param report counts these reports, from 1: seats given upon an earlier one do not count
     * @param seats connections that have entered, if the session has a limit
     */
    record SessionState(ChannelId channel, long life, long report, SessionId session, @JsonUnwrapped Standing standing,
            List<ConnectionId> seats, @JsonUnwrapped NewsPage part) implements OfSession {
        public SessionState {
            requireNonNull(channel, "channel");
            requireNonNull(session, "session");
            requireNonNull(standing, "standing");
            seats = List.copyOf(seats);
            requireNonNull(part, "part");
        }
    }

    /** The session that this branch was told to begin may not. */
    record SessionFailed(ChannelId channel, long life) implements OfSession {
        public SessionFailed {
            requireNonNull(channel, "channel");
        }
    }

    /** These connections want to enter a session that has a limit; may be said again. */
    record SeatsWanted(ChannelId channel, long life, long report, List<ConnectionId> connections) implements OfSession {
        public SeatsWanted {
            requireNonNull(channel, "channel");
            connections = List.copyOf(connections);
        }
    }

    /** A connection has left, or does not want to enter any more. */
    record SeatLeft(ChannelId channel, long life, ConnectionId connection) implements OfSession {
        public SeatLeft {
            requireNonNull(channel, "channel");
            requireNonNull(connection, "connection");
        }
    }
}
