package starling.media.members;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Optional;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.Member;
import starling.core.member.Role;
import starling.core.sdp.CodecFormat;

/**
 * An established connection as lists tell of it; small, because it crosses nodes by the thousand, flat.
 *
 * @param created when its media came up
 * @param name that the application gave it; empty if there is none, and from a node that knows none
 */
public record ListedConnection(ChannelId channel, SessionId session, ClientId client, BundleId bundle,
        ConnectionId connection, Role role, @JsonUnwrapped Media media, Instant created,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String name) {
    public ListedConnection {
        requireNonNull(channel, "channel");
        requireNonNull(session, "session");
        requireNonNull(client, "client");
        requireNonNull(bundle, "bundle");
        requireNonNull(connection, "connection");
        requireNonNull(role, "role");
        requireNonNull(media, "media");
        requireNonNull(created, "created");
        name = name == null ? "" : name;
    }

    /**
     * @param audioCodec what it sends, and {@code videoCodec}; empty if it sends none
     * @param simulcast and {@code spotlight}: whether it has them
     * @param encrypted whether it uses end-to-end encryption
     */
    public record Media(boolean audio, boolean video, Optional<Codec> audioCodec, Optional<Codec> videoCodec,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean simulcast,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean spotlight,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean encrypted) {
        /** Nobody has written it down. */
        public static final Media UNKNOWN = new Media(false, false, Optional.empty(), Optional.empty(), false, false);

        public Media {
            requireNonNull(audioCodec, "audioCodec");
            requireNonNull(videoCodec, "videoCodec");
        }

        /** Not encrypted. */
        public Media(boolean audio, boolean video, Optional<Codec> audioCodec, Optional<Codec> videoCodec,
                boolean simulcast, boolean spotlight) {
            this(audio, video, audioCodec, videoCodec, simulcast, spotlight, false);
        }
    }

    /** @param name of the member, which is not made anew for each list */
    public static ListedConnection of(Member member, String name, SessionId session, Instant created) {
        Media media = new Media(member.audio(), member.video(), codec(member, MediaKind.AUDIO),
                codec(member, MediaKind.VIDEO), member.capabilities().simulcast(), member.capabilities().spotlight(),
                member.encrypted());
        return new ListedConnection(member.channelId(), session, member.clientId(), member.bundleId(),
                member.connectionId(), member.role(), media, created, name);
    }

    /** Adds {@code name}, if it has one. */
    public ObjectNode putName(ObjectNode json) {
        return name.isEmpty() ? json : json.put("name", name);
    }

    private static Optional<Codec> codec(Member member, MediaKind kind) {
        return member.formats().stream().map(CodecFormat::codec).filter(codec -> codec.kind() == kind).findFirst();
    }
}
