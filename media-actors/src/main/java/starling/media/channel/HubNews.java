package starling.media.channel;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.MemberFacts;
import starling.core.member.SessionTerms;
import starling.core.spotlight.FocusState;
import starling.core.spotlight.HeardSpeaker;

/**
 * What a channel's bookkeeping tells a branch about the others. Each attachment of a branch begins a stream of its own,
 * whose messages are numbered from 0, {@link Attached}, on: the branch notices a lost one and attaches again.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({@JsonSubTypes.Type(value = HubNews.Attached.class, name = "attached"),
        @JsonSubTypes.Type(value = HubNews.Listing.class, name = "listing"),
        @JsonSubTypes.Type(value = HubNews.Change.class, name = "change"),
        @JsonSubTypes.Type(value = HubNews.Metadata.class, name = "metadata"),
        @JsonSubTypes.Type(value = HubNews.Checked.class, name = "checked"),
        @JsonSubTypes.Type(value = HubNews.State.class, name = "state"),
        @JsonSubTypes.Type(value = HubNews.Filters.class, name = "filters"),
        @JsonSubTypes.Type(value = HubNews.Recording.class, name = "recording"),
        @JsonSubTypes.Type(value = HubNews.Streaming.class, name = "streaming"),
        @JsonSubTypes.Type(value = HubNews.Moderation.class, name = "moderation"),
        @JsonSubTypes.Type(value = HubNews.Sparing.class, name = "sparing"),
        @JsonSubTypes.Type(value = HubNews.Activity.class, name = "activity"),
        @JsonSubTypes.Type(value = HubNews.ToListeners.class, name = "to-listeners"),
        @JsonSubTypes.Type(value = HubNews.Heard.class, name = "heard"),
        @JsonSubTypes.Type(value = HubNews.Focus.class, name = "focus"),
        @JsonSubTypes.Type(value = HubNews.FocusSoon.class, name = "focus-soon"),
        @JsonSubTypes.Type(value = HubNews.AttachAgain.class, name = "attach-again"),
        @JsonSubTypes.Type(value = HubNews.OpenSession.class, name = "open-session"),
        @JsonSubTypes.Type(value = HubNews.SessionOpen.class, name = "session-open"),
        @JsonSubTypes.Type(value = HubNews.SessionOpening.class, name = "session-opening"),
        @JsonSubTypes.Type(value = HubNews.SessionFailed.class, name = "session-failed"),
        @JsonSubTypes.Type(value = HubNews.Seats.class, name = "seats"),
        @JsonSubTypes.Type(value = HubNews.Teller.class, name = "teller")})
public sealed interface HubNews {

    /**
     * The branch's summary has arrived. A {@link Listing} of each other branch follows.
     *
     * @param stream the new stream's number, random
     * @param life of the branch this answers
     * @param session the channel's session, to be taken over
     * @param others nodes with branches
     * @param pending names of nodes whose branches are not known yet: what was known of them stays
     * @param told whether another branch tells of the session, and so will tell its end
     * @param audience of those others; empty: the bookkeeping counts none, so whoever is to be known must be listed
     */
    record Attached(long stream, long life, SessionId session, List<NodeLife> others, Set<String> pending,
            boolean told, @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Audience> audience) implements HubNews {
        public Attached {
            requireNonNull(session, "session");
            others = List.copyOf(others);
            pending = Set.copyOf(pending);
            audience = audience == null ? Optional.empty() : audience;
        }

        /** By one that counts no audience. */
        public Attached(long stream, long life, SessionId session, List<NodeLife> others, Set<String> pending,
                boolean told) {
            this(stream, life, session, others, pending, told, Optional.empty());
        }
    }

    /** A message of the stream that {@link Attached} begins. */
    sealed interface Numbered extends HubNews {
        long stream();

        long number();
    }

    /** The complete members of another branch; replaces what was known of it. */
    record Listing(long stream, long number, NodeLife node, @JsonUnwrapped NewsPage part,
            List<MemberFacts> members) implements Numbered {
        public Listing {
            requireNonNull(node, "node");
            requireNonNull(part, "part");
            members = List.copyOf(members);
        }
    }

    /**
     * Members of another branch came and went.
     *
     * @param audience of all other branches from now on; empty: as it was
     * @param arrived who has come there from the branch that is told
     */
    record Change(long stream, long number, NodeLife node, List<MemberFacts> joined, List<ConnectionId> left,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Audience> audience,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Arrived> arrived) implements Numbered {
        public Change {
            requireNonNull(node, "node");
            joined = List.copyOf(joined);
            left = List.copyOf(left);
            audience = audience == null ? Optional.empty() : audience;
            arrived = arrived == null ? List.of() : List.copyOf(arrived);
        }

        /** Nobody has moved. */
        public Change(long stream, long number, NodeLife node, List<MemberFacts> joined, List<ConnectionId> left,
                Optional<Audience> audience) {
            this(stream, number, node, joined, left, audience, List.of());
        }

        /** Nothing else has changed. */
        public Change(long stream, long number, NodeLife node, List<MemberFacts> joined, List<ConnectionId> left) {
            this(stream, number, node, joined, left, Optional.empty());
        }
    }

    /** The application has put other metadata, JSON text, for a member of another branch. */
    record Metadata(long stream, long number, NodeLife node, ConnectionId connection,
            String metadata) implements Numbered {
        public Metadata {
            requireNonNull(node, "node");
            requireNonNull(connection, "connection");
            requireNonNull(metadata, "metadata");
        }
    }

    /**
     * The answer to a check that found the branch's own members as they are known; comes unasked when the others' audience has changed.
     *
     * @param hash {@link MembersHash} of all other branches' members
     * @param audience as with {@link Change}
     * @param takeovers all participants whose takeover is pending; empty if that is not known
     */
    record Checked(long stream, long number, long hash,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Audience> audience,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<ConnectionId>> takeovers) implements Numbered {
        public Checked {
            audience = audience == null ? Optional.empty() : audience;
            takeovers = takeovers == null ? Optional.empty() : takeovers;
        }

        public Checked(long stream, long number, long hash, Optional<Audience> audience) {
            this(stream, number, hash, audience, Optional.empty());
        }

        /** The audience is as it was. */
        public Checked(long stream, long number, long hash) {
            this(stream, number, hash, Optional.empty());
        }
    }

    /**
    * The coordinator's copy of a replicated state. It is outside the numbered stream, because each message is complete.
    *
    * @param life of the local channel that is meant
    */
    record State(long life, FeatureState state) implements HubNews {

        public State {
            requireNonNull(state, "state");
        }
    }

    /** This and the next four are the released forms of {@link State}. {@code StateMessages} converts them. */
    record Filters(long life, long revision, String filters) implements HubNews {}

    record Recording(long life, long revision, String order) implements HubNews {}

    record Streaming(long life, long revision, boolean on) implements HubNews {}

    record Moderation(long life, Moderated moderated) implements HubNews {}

    record Focus(long life, long revision, FocusState state) implements OfSpotlight {}

    /**
     * The activity of some connections on another node. Not numbered.
     *
     * @param requested whether this node is to report all its connections now, and their changes for a while
     */
    record Activity(long life, boolean requested, List<ConnectionActivity> connections) implements HubNews {}

    /** What another branch has told by {@link BranchNews.Sparing}; outside the numbered stream, too. */
    record Sparing(long life) implements HubNews {}

    /** What another branch has said by {@link BranchNews.ToListeners}; not said again if it is lost. */
    record ToListeners(String json, boolean push) implements HubNews {
        public ToListeners {
            requireNonNull(json, "json");
        }
    }

    /** About who speaks in a channel with spotlight; outside the numbered stream, as each message says everything. */
    sealed interface OfSpotlight extends HubNews {
        /** Of the branch that is meant. */
        long life();
    }

    /** Who is heard in the whole channel. */
    record Heard(long life, List<HeardSpeaker> speakers) implements OfSpotlight {
        public Heard {
            speakers = List.copyOf(speakers);
        }
    }

    /** This connection will probably get the focus within a second. */
    record FocusSoon(long life, ConnectionId connection) implements OfSpotlight {
        public FocusSoon {
            requireNonNull(connection, "connection");
        }
    }

    /** What is known of the branch is not, or no longer, right: it is to send its summary. */
    record AttachAgain(long life) implements HubNews {}

    /** About the channel's session; outside the numbered stream, because it is asked for again until it arrives. */
    sealed interface OfSession extends HubNews {
        /** Of the branch that is meant. */
        long life();
    }

    /** This branch is to begin the session, under this id. */
    record OpenSession(long life, SessionId session) implements OfSession {
        public OpenSession {
            requireNonNull(session, "session");
        }
    }

    /**
     * The session has begun on these terms.
     *
     * @param moderated the revision of its {@link Moderation}, without which nobody is to be let in
     */
    record SessionOpen(long life, SessionId session, SessionTerms terms,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long moderated) implements OfSession {
        public SessionOpen {
            requireNonNull(session, "session");
            requireNonNull(terms, "terms");
        }

        /** Where nothing was ever decided. */
        public SessionOpen(long life, SessionId session, SessionTerms terms) {
            this(life, session, terms, 0);
        }
    }

    /** Another branch is about to begin the session, or not all branches are known yet. */
    record SessionOpening(long life) implements OfSession {}

    /** The session may not begin: whoever waits for it is refused, and the next one is another. */
    record SessionFailed(long life, SessionId next) implements OfSession {
        public SessionFailed {
            requireNonNull(next, "next");
        }
    }

    /**
     * Who may enter a session with a limit, and who may not.
     *
     * @param report the branch's report this counts with
     */
    record Seats(long life, long report, List<ConnectionId> given, List<ConnectionId> refused) implements OfSession {
        public Seats {
            given = List.copyOf(given);
            refused = List.copyOf(refused);
        }
    }

    /** Whether this branch tells of the session from now on. */
    record Teller(long life, boolean teller) implements OfSession {}
}
