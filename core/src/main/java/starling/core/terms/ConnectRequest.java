package starling.core.terms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.json.JsonText;
import starling.core.member.Capabilities;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.MemberNames;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightTerms;
import starling.core.messaging.MessagingChannel;
import starling.core.sdp.CodecFormat;

/**
 * A valid {@code connect}: what was asked for, completed by defaults ({@code docs/signaling.md}, "What is supported").
 *
 * @param redirected another node sent the client here
 * @param capabilities what it gets of what it asked for
 * @param simulcast what it gets of others'
 * @param spotlight the same in a session with spotlight
 * @param metadata for the auth webhook
 * @param filters of what it receives
 * @param messaging the data channels that it declares for messages to others and from them
 */
public record ConnectRequest(Role role, ChannelId channelId, ClientId clientId, BundleId bundleId, boolean redirected,
        MediaTerms media, Capabilities capabilities, SimulcastTerms simulcast, SpotlightTerms spotlight,
        JsonText metadata,
        JsonText signalingNotifyMetadata, SoraClient soraClient, ForwardingFilters filters,
        List<MessagingChannel> messaging) {
    public ConnectRequest {
        messaging = List.copyOf(messaging);
    }

    /** The same of a client that takes the session's spotlight as it is. */
    public ConnectRequest inAnySession() {
        return new ConnectRequest(role, channelId, clientId, bundleId, redirected, media, capabilities, simulcast,
                spotlight.ofAnySession(), metadata, signalingNotifyMetadata, soraClient, filters, messaging);
    }

    /** The same of an agent: it has no video and no end-to-end encryption, its WebSocket does the work of data channels, and it joins with or without spotlight. */
    public ConnectRequest ofAgent() {
        MediaTerms audio = new MediaTerms(media.audio(), media.opus(), false, media.videoCodec(),
                media.videoParameters(),
                media.videoBitRate());
        return new ConnectRequest(role, channelId, clientId, bundleId, redirected, audio,
                capabilities.withDataChannels(true, false).withE2ee(false).withAllKinds(false), simulcast,
                spotlight.ofAnySession(),
                metadata,
                signalingNotifyMetadata, soraClient, filters, messaging);
    }

    /**
     * What the channel is told, on these terms.
     *
     * @param names how operators are told its name
     */
    public Member member(ConnectionId id, Overrides overrides, MemberNames names) {
        List<CodecFormat> formats = new ArrayList<>();
        if (role.sends() && media.audio()) {
            formats.add(media.audioFormat());
        }
        if (role.sends() && media.video()) {
            formats.add(media.videoFormat());
        }
        GivenMetadata given = overrides.metadata();
        return new Member(new Member.Ids(id, clientId, bundleId, channelId), role, media.audio(), media.video(),
                formats, new Member.Metadata(signalingNotifyMetadata, given.notified(), given.notifiedExt()),
                soraClient.raw(),
                Optional.of(new Member.Details(media, capabilities, simulcast, spotlight, given.events(),
                        overrides.service().notifies(), filters)),
                names, overrides.rights());
    }
}
