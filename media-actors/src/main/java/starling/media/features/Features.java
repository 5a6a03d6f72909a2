package starling.media.features;

import java.util.List;
import starling.media.feature.ChannelFeature;
import starling.media.features.activity.LocalActivity;
import starling.media.features.bitrate.SharedBitRate;
import starling.media.features.filters.LocalFilters;
import starling.media.features.moderation.LocalModeration;
import starling.media.features.recording.LocalRecording;
import starling.media.features.speech.LocalSpeech;
import starling.media.features.spotlight.LocalSpotlight;
import starling.media.features.state.ChannelState;
import starling.media.features.subscriptions.LocalSubscriptions;
import starling.media.features.tickets.GetTicketKey;
import starling.media.features.waiting.WaitingRoom;

/** The registration of all channel features. Their parts are called in this order. */
public final class Features {

    public static final List<ChannelFeature> ALL = List.of(
            LocalFilters.FEATURE, //
            GetTicketKey.FEATURE, //
            LocalModeration.FEATURE, //
            LocalRecording.FEATURE, //
            LocalSpotlight.FEATURE, //
            LocalSpeech.FEATURE, //
            LocalSubscriptions.FEATURE, //
            SharedBitRate.FEATURE, //
            ChannelState.FEATURE, //
            LocalActivity.FEATURE, //
            WaitingRoom.FEATURE);

    private Features() {}
}
