package starling.media.engine.tap;

import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.media.engine.MediaTap;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.route.SourceTable;

/** What one connection sends, on its way to a {@link MediaTap}. Used by the connection's loop alone. */
public final class ConnectionTap implements TimerWheel.Expiry {
    private final LoopTools tools;
    private final MediaTap tap;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private final TrackTap audio;
    private final TrackTap video;

    /** Begins. A track that is not sent yet follows when it is. */
    public ConnectionTap(SourceTable sources, LoopTools tools, ConnectionId connection, MediaTap tap) {
        this.tools = tools;
        this.tap = tap;
        audio = new TrackTap(sources, tools, new TrackKey(connection, MediaKind.AUDIO), tap);
        video = new TrackTap(sources, tools, new TrackKey(connection, MediaKind.VIDEO), tap);
        audio.open();
        if (tap.takesVideo()) {
            video.open();
        }
        onTimer(tools.nowNanos());
    }

    @Override
    public void onTimer(long nowNanos) {
        tools.timers().schedule(timer, tap.onTime(nowNanos));
    }

    /** The sender is asked for a key frame. */
    public void requestKeyFrame() {
        video.requestKeyFrame();
    }

    /** Whatever the connection does from now on. */
    public void close() {
        audio.close();
        video.close();
        tools.timers().end(timer);
        tap.onClosed(tools.nowNanos());
    }
}
