package starling.media.channel;

import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.spotlight.FocusState;

/**
 * Converts between {@link FeatureState} and messages. The five states of the first release keep their own messages, which is all that its nodes understand.
 * Every later state travels as {@link HubNews.State} and {@link BranchNews.State}, and needs nothing here.
 */
public final class StateMessages {

    public static final String FILTERS = "filters";
    public static final String MODERATION = "moderation";
    public static final String RECORDING = "recording";
    public static final String FOCUS = "focus";
    public static final String STREAMING = "streaming";
    /** The state that decides who may enter. {@link BranchNews.Summary} and {@link HubNews.SessionOpen} name its revision, so that its loss is noticed. */
    public static final String ADMISSION = MODERATION;

    private StateMessages() {}

    public static HubNews toLocalChannel(long life, FeatureState state) {
        long revision = state.revision();
        return switch (state.name()) {
            case FILTERS -> new HubNews.Filters(life, revision, state.text());
            case MODERATION -> new HubNews.Moderation(life, Moderated.of(state));
            case RECORDING -> new HubNews.Recording(life, revision, state.text());
            case FOCUS -> new HubNews.Focus(life, revision, focus(state));
            case STREAMING -> new HubNews.Streaming(life, revision, Boolean.parseBoolean(state.text()));
            default -> new HubNews.State(life, state);
        };
    }

    public static BranchNews toCoordinator(ChannelId channel, long life, FeatureState state) {
        long revision = state.revision();
        return switch (state.name()) {
            case FILTERS -> new BranchNews.Filters(channel, life, revision, state.text());
            case MODERATION -> new BranchNews.Moderation(channel, life, Moderated.of(state));
            case RECORDING -> new BranchNews.Recording(channel, life, revision, state.text());
            case FOCUS -> new BranchNews.Focus(channel, life, revision, focus(state));
            case STREAMING -> new BranchNews.Streaming(channel, life, revision, Boolean.parseBoolean(state.text()));
            default -> new BranchNews.State(channel, life, state);
        };
    }

    /** Returns empty if the message carries no state. */
    public static Optional<HubNews.State> read(HubNews news) {
        if (news instanceof HubNews.Filters old) {
            return state(old.life(), FILTERS, old.revision(), old.filters());
        } else if (news instanceof HubNews.Moderation old) {
            return state(old.life(), MODERATION, old.moderated().revision(), old.moderated().text());
        } else if (news instanceof HubNews.Recording old) {
            return state(old.life(), RECORDING, old.revision(), old.order());
        } else if (news instanceof HubNews.Focus old) {
            return state(old.life(), FOCUS, old.revision(), FeatureJson.write(old.state()));
        } else if (news instanceof HubNews.Streaming old) {
            return state(old.life(), STREAMING, old.revision(), Boolean.toString(old.on()));
        }
        return news instanceof HubNews.State state ? Optional.of(state) : Optional.empty();
    }

    /** Returns empty if the message carries no state. */
    public static Optional<FeatureState> read(BranchNews news) {
        if (news instanceof BranchNews.Filters old) {
            return Optional.of(new FeatureState(FILTERS, old.revision(), old.filters()));
        } else if (news instanceof BranchNews.Moderation old) {
            return Optional.of(state(old.moderated()));
        } else if (news instanceof BranchNews.Recording old) {
            return Optional.of(new FeatureState(RECORDING, old.revision(), old.order()));
        } else if (news instanceof BranchNews.Focus old) {
            return Optional.of(new FeatureState(FOCUS, old.revision(), FeatureJson.write(old.state())));
        } else if (news instanceof BranchNews.Streaming old) {
            return Optional.of(new FeatureState(STREAMING, old.revision(), Boolean.toString(old.on())));
        }
        return news instanceof BranchNews.State state ? Optional.of(state.state()) : Optional.empty();
    }

    public static FeatureState state(Moderated moderated) {
        return new FeatureState(MODERATION, moderated.revision(), moderated.text());
    }

    private static Optional<HubNews.State> state(long life, String name, long revision, String text) {
        return Optional.of(new HubNews.State(life, new FeatureState(name, revision, text)));
    }

    private static FocusState focus(FeatureState state) {
        return FeatureJson.read(state.text(), FocusState.class).orElseThrow();
    }
}
