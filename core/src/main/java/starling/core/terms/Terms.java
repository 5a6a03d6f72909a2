package starling.core.terms;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import starling.core.json.JsonText;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions;
import starling.core.media.SourceKey;
import starling.core.member.Capabilities;
import starling.core.member.Member;
import starling.core.member.SpotlightSettings;
import starling.core.member.SpotlightTerms;
import starling.core.messaging.MessagingTerms;
import starling.core.sdp.OwnMedia;

/**
 * What holds for a connection in the end: what it asked for, and what webhooks said to that.
 *
 * @param request with every override applied; its {@code metadata}, which may be large, has served its purpose and is gone
 * @param overrides for what {@code connect} has no word for
 */
public record Terms(ConnectRequest request, Overrides overrides) {

    /**
     * The one place where levels meet: the answer of the auth webhook beats {@code connect}. Defaults of {@code sora.conf} stand where
     * {@code connect} said nothing.
     */
    public static Terms of(ConnectRequest connect, Overrides overrides) {
        Capabilities asked = overrides.service().applyTo(overrides.dataChannels().applyTo(connect.capabilities()));
        ConnectRequest request = new ConnectRequest(connect.role(), connect.channelId(),
                overrides.clientId().orElse(connect.clientId()), overrides.bundleId().orElse(connect.bundleId()),
                connect.redirected(), overrides.media().applyTo(connect.media()),
                overrides.spotlight().applyTo(overrides.simulcast().applyTo(asked)),
                overrides.simulcast().applyTo(connect.simulcast()), overrides.spotlight().applyTo(connect.spotlight()),
                JsonText.NONE, connect.signalingNotifyMetadata(), connect.soraClient(),
                overrides.filters().orElse(connect.filters()),
                overrides.dataChannels().messaging()
                        .map(given -> given.stream().map(channel -> channel.replacing(connect.messaging())).toList())
                        .orElse(connect.messaging()));
        return new Terms(request, overrides);
    }

    /** What the first offer to the member is made of. */
    public OwnMedia media(Member member, SignalingSettings settings) {
        Optional<SimulcastEncodings> encodings = encodings(member, settings);
        boolean layered = encodings.map(SimulcastEncodings::hasLayers)
                .orElseGet(() -> scalabilityMode(member, settings) != ScalabilityMode.L1T1);
        return new OwnMedia(member.formats(), member.receives(MediaKind.AUDIO), member.receives(MediaKind.VIDEO),
                request.media().videoBitRate(), member.capabilities().dataChannelSignaling(),
                encodings.map(SimulcastEncodings::offered).orElse(List.of()),
                options(settings), layered, member.encrypted(),
                member.quirks().isWebPage());
    }

    private MediaOptions options(SignalingSettings settings) {
        MediaOptions options = settings.defaults().options()
                .with(overrides.playoutDelay().filter(delay -> settings.defaults().playoutDelay()));
        boolean handlesRed = !request.capabilities().e2ee()
                || EncryptionMark.of(request.signalingNotifyMetadata()) == EncryptionMark.SFRAME;
        return handlesRed ? options : options.withoutRed();
    }

    /** The layers that the member is asked to send; {@code L1T1} if it sends no video. */
    public ScalabilityMode scalabilityMode(Member member, SignalingSettings settings) {
        if (!member.role().sends() || !member.video()) {
            return ScalabilityMode.L1T1;
        }
        return overrides.media().scalabilityMode().orElse(settings.defaults().scalabilityMode())
                .supportedBy(request.soraClient(), request.media().videoFormat(), member.capabilities().simulcast());
    }

    /** What the client may say to others and hear of them; empty if that is nothing. These channels come with those for signaling only. */
    public Optional<MessagingTerms> messaging(SignalingSettings settings) {
        boolean open = settings.messaging() && request.capabilities().dataChannelSignaling();
        return open && !request.messaging().isEmpty()
                ? Optional.of(new MessagingTerms(request.bundleId(), request.messaging()))
                : Optional.empty();
    }

    /** In which the member sends its video; empty if it sends none, or one picture only. */
    public Optional<SimulcastEncodings> encodings(Member member, SignalingSettings settings) {
        if (!member.capabilities().simulcast() || !member.role().sends() || !member.video()) {
            return Optional.empty();
        }
        boolean spotlight = member.capabilities().spotlight();
        ScalabilityMode mode = scalabilityMode(member, settings);
        return overrides.spotlight().encodings().filter(encodings -> spotlight).or(overrides.simulcast()::encodings)
                .or(() -> spotlight
                        ? settings.defaults().spotlightEncodings()
                        : settings.defaults().simulcastEncodings())
                .map(given -> given.withDefault(mode))
                .or(() -> Optional.of(SimulcastEncodings
                        .standard(!spotlight || isLargestWanted(settings.defaults().spotlight()), mode)));
    }

    /**
     * Whether others may come to want the largest picture with spotlight, as far as the settings and what this client is given tell. That
     * has to be known now: SDKs set the encodings of their first offer anew with each later one.
     */
    private boolean isLargestWanted(SpotlightSettings defaults) {
        SpotlightTerms own = request.spotlight();
        return IntStream.of(defaults.focused(), defaults.unfocused(), own.focused(), own.unfocused())
                .anyMatch(encoding -> encoding == SourceKey.ENCODINGS - 1)
                || overrides.dataChannels().rpcMethods().stream().flatMap(name -> RpcMethod.of(name).stream())
                        .anyMatch(RpcMethod::choosesPictures);
    }
}
