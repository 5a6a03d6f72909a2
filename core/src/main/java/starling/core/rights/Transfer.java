package starling.core.rights;

import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;

/**
 * Sends a client to another channel ({@code docs/waiting-room.md}). Crosses nodes.
 *
 * @param byModerator false if the backend has asked for it
 */
@NullMarked
public record Transfer(ChannelId target, boolean byModerator) {

    public static final String BREAKOUT = "/breakout/";

    /** The channel that a breakout room belongs to; any other channel itself. */
    public static String main(ChannelId channel) {
        int end = channel.value().indexOf(BREAKOUT);
        return end < 0 ? channel.value() : channel.value().substring(0, end);
    }
}
