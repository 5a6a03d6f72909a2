package starling.core.member;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.TransportKind;
import starling.core.rights.Rights;
import starling.core.sdp.CodecFormat;

/**
 * An announced member of a channel as other nodes need to know it: what it sends, and what notify events tell of it.
 * Crosses nodes, so it has a bound.
 *
 * @param metadata {@link Member.Metadata#signalingNotify()} as JSON text; empty if there is none
 * @param authzMetadata {@link Member.Metadata#authz()} likewise
 * @param metadataExt {@link Member.Metadata#ext()} likewise
 * @param ageMillis how long ago it was announced when this was written; clocks of nodes need not agree
 * @param moves how often it had gone on to another node when it came to this one: of two nodes that list it, that with the higher number has it
 * @param rights {@link Member#given()}
 * @param encrypted {@link Member#encrypted()}
 * @param ticketed {@link Member#ticketed()}
 */
public record MemberFacts(ConnectionId connectionId, ClientId clientId, BundleId bundleId, Role role, boolean audio,
        boolean video, List<CodecFormat> formats, String metadata, String authzMetadata, String metadataExt,
        TransportKind transport, long ageMillis, @JsonInclude(JsonInclude.Include.NON_DEFAULT) int moves,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Rights> rights,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean encrypted,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ticketed) {
    /** Roughly what a member takes between nodes, in bytes, without its metadata. */
    private static final int BASE_WEIGHT = 1_000;
    /** Of metadata that is told again and again. */
    private static final int MAX_BRIEF_WEIGHT = 6 << 10;

    public MemberFacts {
        requireNonNull(connectionId, "connectionId");
        requireNonNull(clientId, "clientId");
        requireNonNull(bundleId, "bundleId");
        requireNonNull(role, "role");
        formats = List.copyOf(formats);
        requireNonNull(metadata, "metadata");
        requireNonNull(authzMetadata, "authzMetadata");
        requireNonNull(metadataExt, "metadataExt");
        requireNonNull(transport, "transport");
        rights = rights == null ? Optional.empty() : rights; // from a node that knows none yet
    }

    /** Of one with the usual rights that has never moved. */
    public MemberFacts(ConnectionId connectionId, ClientId clientId, BundleId bundleId, Role role, boolean audio,
            boolean video, List<CodecFormat> formats, String metadata, String authzMetadata, String metadataExt,
            TransportKind transport, long ageMillis) {
        this(connectionId, clientId, bundleId, role, audio, video, formats, metadata, authzMetadata, metadataExt,
                transport, ageMillis, 0, Optional.empty(), false, false);
    }

    /** @param ageNanos since its announcement */
    public static MemberFacts of(Member member, TransportKind transport, long ageNanos) {
        return new MemberFacts(member.connectionId(), member.clientId(), member.bundleId(), member.role(),
                member.audio(), member.video(), member.formats(), text(member.metadata().signalingNotify()),
                text(member.metadata().authz()), text(member.metadata().ext()), transport,
                TimeUnit.NANOSECONDS.toMillis(ageNanos), 0, member.given(), member.encrypted(), member.ticketed());
    }

    /**
     * The member again; what it said about its client software stayed behind.
     *
     * @param names how this node's operators are told its name
     */
    public Member member(ChannelId channel, MemberNames names) {
        return new Member(new Member.Ids(connectionId, clientId, bundleId, channel), role, audio, video, formats,
                new Member.Metadata(json(metadata), json(authzMetadata), json(metadataExt)), "", Optional.empty(),
                names, rights, encrypted, ticketed);
    }

    /** The same member at another time. */
    public MemberFacts aged(long newAgeMillis) {
        return new MemberFacts(connectionId, clientId, bundleId, role, audio, video, formats, metadata, authzMetadata,
                metadataExt, transport, newAgeMillis, moves, rights, encrypted, ticketed);
    }

    /** The same member after the application has put this, JSON text. */
    public MemberFacts withMetadataExt(String newMetadata) {
        return new MemberFacts(connectionId, clientId, bundleId, role, audio, video, formats, metadata, authzMetadata,
                newMetadata, transport, ageMillis, moves, rights, encrypted, ticketed);
    }

    /** The same member after so many moves. */
    public MemberFacts moved(int newMoves) {
        return new MemberFacts(connectionId, clientId, bundleId, role, audio, video, formats, metadata, authzMetadata,
                metadataExt, transport, ageMillis, newMoves, rights, encrypted, ticketed);
    }

    /** The same, without metadata if that is long: for what is told often. */
    public MemberFacts brief() {
        return weight() - BASE_WEIGHT <= MAX_BRIEF_WEIGHT
                ? this
                : new MemberFacts(connectionId, clientId, bundleId, role, audio, video, formats, "", "", "", transport,
                        ageMillis, moves, rights, encrypted, ticketed);
    }

    /** Whether a lock lets it back in: it can return under its client id, and is not hidden, since moderators can list those that a lock remembers. */
    public boolean rememberedByLock() {
        return (ticketed || !clientId.value().equals(connectionId.value())) && rights.filter(Rights::hidden).isEmpty();
    }

    /** An upper estimate of its size between nodes, bytes. */
    int weight() {
        return BASE_WEIGHT + 3 * (metadata.length() + authzMetadata.length() + metadataExt.length());
    }

    private static JsonText json(String text) {
        return text.isEmpty() ? JsonText.NONE : JsonText.parse(text).orElse(JsonText.NONE);
    }

    /** What is longer stays on its node: the other nodes' members are told of none. */
    private static String text(JsonText json) {
        return json.length() > NotifyMetadata.MAX_CHARS ? "" : json.toString();
    }
}
