package starling.core.member;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import starling.core.client.ClientQuirks;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.rights.Moderation;
import starling.core.rights.Rights;
import starling.core.rights.Standing;
import starling.core.sdp.CodecFormat;

/**
 * One connection as its channel sees it: the effective values after {@code connect} and the node's settings were merged.
 *
 * @param audio whether the client takes part in audio at all (sends or receives it, by its role)
 * @param video the same for video
 * @param formats what the client sends, at most one per kind; empty for {@link Role#RECVONLY}
 * @param metadata of its notify events
 * @param soraClient {@code sora_client} of its {@code connect}, empty if it gave none
 * @param details what only its own node knows; empty for a member of another one
 * @param names how operators are told its name
 * @param given the rights that it has entered with; empty: its application knows of none
 * @param encrypted whether it uses end-to-end encryption; unlike {@code details}, all nodes know this
 * @param ticketed whether it gets session tickets
 */
public record Member(Ids ids, Role role, boolean audio, boolean video, List<CodecFormat> formats, Metadata metadata,
        String soraClient, Optional<Details> details, MemberNames names,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Rights> given,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean encrypted,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ticketed) {
    /** Who it is, and where. */
    public record Ids(ConnectionId connection, ClientId client, BundleId bundle, ChannelId channel) {
        public Ids {
            requireNonNull(connection, "connection");
            requireNonNull(client, "client");
            requireNonNull(bundle, "bundle");
            requireNonNull(channel, "channel");
        }

        /** Adds all but the channel. */
        void putInto(ObjectNode event) {
            event.put("client_id", client.value()).put("bundle_id", bundle.value())
                    .put("connection_id", connection.value());
        }
    }

    /**
     * What others are told of it in notify events; {@link JsonText#NONE} where there is none.
     *
     * @param signalingNotify {@code authn_metadata}, from the client
     * @param authz {@code authz_metadata}, from a webhook
     * @param ext {@code metadata}, as the application has put it; none as long as that is what the member was given when it connected
     */
    public record Metadata(JsonText signalingNotify, JsonText authz, JsonText ext) {
        public static final Metadata NONE = of(JsonText.NONE);

        public Metadata {
            requireNonNull(signalingNotify, "signalingNotify");
            requireNonNull(authz, "authz");
            requireNonNull(ext, "ext");
        }

        /** Where no webhook and no application said anything. */
        public static Metadata of(JsonText signalingNotify) {
            return new Metadata(signalingNotify, JsonText.NONE, JsonText.NONE);
        }
    }

    /**
     * What the webhooks about a member need beside that.
     *
     * @param capabilities of the connection
     * @param simulcast what it gets of others'
     * @param spotlight the same in a session with spotlight
     * @param eventMetadata given by a webhook, for webhooks; {@link JsonText#NONE} if there is none
     * @param notified whether the client is sent notify events, where a webhook said so
     * @param filters of what it receives, to begin with
     */
    public record Details(MediaTerms media, Capabilities capabilities, SimulcastTerms simulcast,
            SpotlightTerms spotlight, JsonText eventMetadata, Optional<Boolean> notified, ForwardingFilters filters) {
        public Details {
            requireNonNull(media, "media");
            requireNonNull(capabilities, "capabilities");
            requireNonNull(simulcast, "simulcast");
            requireNonNull(spotlight, "spotlight");
            requireNonNull(eventMetadata, "eventMetadata");
            requireNonNull(notified, "notified");
            requireNonNull(filters, "filters");
        }

        /** Without spotlight. */
        public Details(MediaTerms media, Capabilities capabilities, SimulcastTerms simulcast, JsonText eventMetadata,
                Optional<Boolean> notified, ForwardingFilters filters) {
            this(media, capabilities, simulcast, SpotlightTerms.STANDARD, eventMetadata, notified, filters);
        }
    }

    public Member {
        requireNonNull(ids, "ids");
        requireNonNull(role, "role");
        formats = List.copyOf(formats);
        requireNonNull(metadata, "metadata");
        requireNonNull(soraClient, "soraClient");
        requireNonNull(details, "details");
        requireNonNull(names, "names");
        given = given == null ? Optional.empty() : given; // from a node that knows no rights yet
        encrypted |= details.isPresent() && details.get().capabilities().e2ee();
    }

    /** Encrypted if its details say so. */
    public Member(Ids ids, Role role, boolean audio, boolean video, List<CodecFormat> formats, Metadata metadata,
            String soraClient, Optional<Details> details, MemberNames names, Optional<Rights> given) {
        this(ids, role, audio, video, formats, metadata, soraClient, details, names, given, false, false);
    }

    /** With the usual names and rights. */
    public Member(Ids ids, Role role, boolean audio, boolean video, List<CodecFormat> formats, Metadata metadata,
            String soraClient, Optional<Details> details) {
        this(ids, role, audio, video, formats, metadata, soraClient, details, MemberNames.USUAL, Optional.empty());
    }

    /** Those that it has entered with; a moderator may have changed them since. */
    public Rights rights() {
        return given.orElse(Rights.USUAL);
    }

    /** What holds for it in a session in which this was decided. */
    public Standing standing(Moderation moderation) {
        return moderation.standing(clientId(), rights());
    }

    /** For operators, beside its ids; empty if the application gave it none. What was said last counts. Made anew each time. */
    public String name() {
        boolean given = !clientId().value().equals(connectionId().value());
        return names.of(List.of(metadata.ext(), metadata.authz(), metadata.signalingNotify()),
                given ? clientId().value() : "");
    }

    /** Adds {@code name}, if it has one. For operators only: what programs read keeps its form. */
    public ObjectNode putName(ObjectNode json) {
        String name = name();
        return name.isEmpty() ? json : json.put("name", name);
    }

    public ConnectionId connectionId() {
        return ids.connection();
    }

    public ClientId clientId() {
        return ids.client();
    }

    public BundleId bundleId() {
        return ids.bundle();
    }

    public ChannelId channelId() {
        return ids.channel();
    }

    /** {@code metadata} of its notify events, the older form; {@code null} if there is none. */
    public JsonText notifyMetadata() {
        return metadata.ext().isMissing()
                ? NotifyMetadata.given(metadata.signalingNotify(), metadata.authz())
                : metadata.ext();
    }

    /** Adds what notify events tell of all its metadata. */
    void putMetadata(ObjectNode event) {
        NotifyMetadata.known(metadata.signalingNotify()).putInto(event, "authn_metadata");
        NotifyMetadata.known(metadata.authz()).putInto(event, "authz_metadata");
        notifyMetadata().putInto(event, "metadata");
    }

    /** Of all metadata in a notify event, at most: {@code metadata} may be both others in one. */
    public int metadataBytes() {
        int given = metadata.signalingNotify().bytes() + metadata.authz().bytes();
        return given + (metadata.ext().isMissing() ? given : metadata.ext().bytes());
    }

    /** The same member, which says nothing of itself. */
    public Member withoutMetadata() {
        return with(Metadata.NONE);
    }

    /** The same member after the application has put this. */
    public Member withNotifyMetadata(JsonText ext) {
        return with(new Metadata(metadata.signalingNotify(), metadata.authz(), ext));
    }

    /** The same member, which begins with these filters; one of another node has none. */
    public Member withFilters(ForwardingFilters filters) {
        return new Member(ids, role, audio, video, formats, metadata, soraClient,
                details.map(now -> new Details(now.media(), now.capabilities(), now.simulcast(), now.spotlight(),
                        now.eventMetadata(), now.notified(), filters)),
                names, given, encrypted, ticketed);
    }

    /** The same member on a node whose operators are told names like this. */
    public Member named(MemberNames how) {
        return new Member(ids, role, audio, video, formats, metadata, soraClient, details, how, given, encrypted,
                ticketed);
    }

    public Member withTickets() {
        return new Member(ids, role, audio, video, formats, metadata, soraClient, details, names, given, encrypted,
                true);
    }

    private Member with(Metadata other) {
        return new Member(ids, role, audio, video, formats, other, soraClient, details, names, given, encrypted,
                ticketed);
    }

    /** What the connection has; of one on another node nothing is known. */
    public Capabilities capabilities() {
        return details.map(Details::capabilities).orElse(Capabilities.NONE);
    }

    /** Which of others' simulcast encodings it gets. */
    public SimulcastTerms simulcast() {
        return details.map(Details::simulcast).orElse(SimulcastTerms.STANDARD);
    }

    /** What it gets of others if it has spotlight. */
    public SpotlightTerms spotlight() {
        return details.map(Details::spotlight).orElse(SpotlightTerms.STANDARD);
    }

    /** As far as its {@code sora_client} shows them. */
    public ClientQuirks quirks() {
        return ClientQuirks.of(soraClient);
    }

    /** Whether the client gets this kind of media from others. A connection with neither audio nor video is for messaging only. */
    public boolean receives(MediaKind kind) {
        if (role == Role.SENDRECV && capabilities().receivesAllKinds()) {
            return audio || video;
        }
        return role.receives() && (kind == MediaKind.AUDIO ? audio : video);
    }

    public boolean sends(MediaKind kind) {
        return formats.stream().anyMatch(format -> format.codec().kind() == kind);
    }

    /** The tracks this member offers to the others. */
    public List<RemoteTrack> tracks() {
        return formats.stream()
                .map(format -> new RemoteTrack(new TrackKey(connectionId(), format.codec().kind()), format)).toList();
    }

    /** Whether this member may receive that one's media and notify events: another connection of another bundle. */
    public boolean meets(Member other) {
        return !connectionId().equals(other.connectionId()) && !bundleId().equals(other.bundleId());
    }

    /** Whether it is told of that one. */
    public boolean knows(Member other) {
        return meets(other) && !other.rights().hidden();
    }
}
