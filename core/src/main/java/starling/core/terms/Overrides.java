package starling.core.terms;

import java.util.Optional;
import starling.core.id.BundleId;
import starling.core.id.ClientId;
import starling.core.json.JsonText;
import starling.core.media.PlayoutDelay;
import starling.core.member.ForwardingFilters;
import starling.core.rights.Rights;

/**
 * What the answer of a webhook changes for one connection: the items of {@code docs/webhooks.md}, "Auth webhook". Empty where it says
 * nothing.
 *
 * @param filters of what it receives, to begin with
 * @param rights likewise
 */
public record Overrides(Optional<ClientId> clientId, Optional<BundleId> bundleId, MediaOverrides media,
        SimulcastOverrides simulcast, SpotlightOverrides spotlight, GivenMetadata metadata, ReachOverrides reached,
        DataChannelOverrides dataChannels,
        ServiceOverrides service, Optional<ForwardingFilters> filters, Optional<Rights> rights,
        Optional<Boolean> waitingRoom) {
    /** Everything stays as it is. */
    public static final Overrides NONE = new Overrides(Optional.empty(), Optional.empty(), MediaOverrides.NONE,
            SimulcastOverrides.NONE, SpotlightOverrides.NONE, GivenMetadata.NONE, ReachOverrides.NONE,
            DataChannelOverrides.NONE,
            ServiceOverrides.NONE, Optional.empty(), Optional.empty(), Optional.empty());

    public Optional<PlayoutDelay> playoutDelay() {
        return media.playoutDelay();
    }

    /** Without what only the notify-metadata extension knows. */
    public Overrides withoutNotifyMetadataExt() {
        GivenMetadata without = new GivenMetadata(metadata.offer(), metadata.events(), metadata.notified(),
                JsonText.NONE);
        return new Overrides(clientId, bundleId, media, simulcast, spotlight, without, reached, dataChannels, service,
                filters, rights, waitingRoom);
    }
}
