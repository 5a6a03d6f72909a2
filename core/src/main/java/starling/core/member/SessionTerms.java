package starling.core.member;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * What holds for a session on all nodes: the answer to {@code session.created}, and what its first member brought; crosses nodes.
 *
 * @param maxConnections at the same time, over all nodes; 0 = no limit of its own
 * @param metadata what the application wants to be told again with the session, JSON text; empty = nothing
 * @param filters the channel's forwarding filters to begin with, as {@link ForwardingFilters#text}; empty = none
 * @param recording that begins with it, as {@link RecordingOrder#text}; empty = none
 * @param spotlight in which all its members are; empty = none
 * @param audioStreaming whether that begins with it
 * @param begunByGuest whether its first client had to wait. Nobody had admitted that client, so its spotlight options must keep nobody out
 */
public record SessionTerms(int maxConnections, String metadata, String filters,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String recording,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<SessionSpotlight> spotlight,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean audioStreaming,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean begunByGuest) {
    /** A session of which nothing was said. */
    public static final SessionTerms NONE = new SessionTerms(0, "");
    /** Longest {@link #metadata}: it crosses nodes together with other things, within 256 KiB. */
    public static final int MAX_METADATA_CHARS = 16_384;
    /** Largest {@link #maxConnections}. */
    public static final int MAX_CONNECTIONS = 1_000_000;

    public SessionTerms {
        requireNonNull(metadata, "metadata");
        requireNonNull(filters, "filters");
        recording = recording == null ? "" : recording; // from a node that records nothing yet
        spotlight = spotlight == null ? Optional.empty() : spotlight; // likewise
    }

    public SessionTerms(int maxConnections, String metadata, String filters, String recording,
            Optional<SessionSpotlight> spotlight, boolean audioStreaming) {
        this(maxConnections, metadata, filters, recording, spotlight, audioStreaming, false);
    }

    /** Without audio streaming. */
    public SessionTerms(int maxConnections, String metadata, String filters, String recording,
            Optional<SessionSpotlight> spotlight) {
        this(maxConnections, metadata, filters, recording, spotlight, false);
    }

    /** Without filters. */
    public SessionTerms(int maxConnections, String metadata) {
        this(maxConnections, metadata, "", "", Optional.empty());
    }

    /** The same, recorded from the beginning. */
    public SessionTerms recorded(RecordingOrder order) {
        return new SessionTerms(maxConnections, metadata, filters, order.text(), spotlight, audioStreaming,
                begunByGuest);
    }

    /** The same, with audio streaming from the beginning or without. */
    public SessionTerms streamed(boolean on) {
        return new SessionTerms(maxConnections, metadata, filters, recording, spotlight, on, begunByGuest);
    }

    public SessionTerms withBegunByGuest(boolean guest) {
        return new SessionTerms(maxConnections, metadata, filters, recording, spotlight, audioStreaming, guest);
    }

    /**
     * The same for a session that begins.
     *
     * @param first the spotlight its first member brings; the number of these terms goes before
     */
    public SessionTerms begunWith(Optional<SessionSpotlight> first) {
        return withSpotlight(first.map(brought -> spotlight.orElse(brought)));
    }

    /** Whether the coordinator may change these terms while the session runs. Only the spotlight can change. */
    public boolean canChange() {
        return spotlight.isPresent();
    }

    /** These terms with the changeable part of the coordinator's. */
    public SessionTerms updatedBy(SessionTerms coordinator) {
        return withSpotlight(coordinator.spotlight);
    }

    /** The same with another number of those who have the focus; nothing changes without spotlight. */
    public SessionTerms withSpotlightNumber(int number) {
        return withSpotlight(spotlight.map(now -> now.changedTo(number)));
    }

    /** What holds when somebody who knows these hears of those: a limit, and a spotlight that was changed more often. */
    public SessionTerms learned(SessionTerms others) {
        return (others.limited() ? others : this)
                .withSpotlight(others.spotlightChanges() > spotlightChanges() ? others.spotlight : spotlight);
    }

    private int spotlightChanges() {
        return spotlight.map(SessionSpotlight::changes).orElse(0);
    }

    /** The same with this one. */
    public SessionTerms withSpotlight(Optional<SessionSpotlight> other) {
        return new SessionTerms(maxConnections, metadata, filters, recording, other, audioStreaming, begunByGuest);
    }

    /** Whether somebody must count the connections. */
    public boolean limited() {
        return maxConnections > 0;
    }

    /** Whether one more may enter. */
    public boolean admits(int connections) {
        return !limited() || connections < maxConnections;
    }

    /** Why this member cannot be in the session, however many are; empty if it can. */
    public Optional<CloseReason> conflict(Member member) {
        if (begunByGuest) {
            return Optional.empty();
        }
        boolean any = member.spotlight().number() == SpotlightTerms.ANY_SESSION;
        if (!any && member.capabilities().spotlight() != spotlight.isPresent()) {
            return Optional.of(CloseReason.SPOTLIGHT_CONFLICT);
        }
        return spotlight.filter(now -> !now.admits(member.spotlight().number()))
                .map(now -> CloseReason.SPOTLIGHT_NUMBER_CONFLICT);
    }
}
