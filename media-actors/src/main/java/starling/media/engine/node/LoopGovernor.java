package starling.media.engine.node;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.load.LoopMeter;
import starling.core.load.ShedControl;
import starling.core.load.VideoShedding;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaLoad;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.session.SessionTable;

/** Reduces the video of one loop while it is overloaded, and publishes its load. Used by the loop's thread alone, but for {@link #load}. */
final class LoopGovernor {
    private static final Logger LOG = LoggerFactory.getLogger(LoopGovernor.class);
    private static final int PEAK_SECONDS = 15;

    private final LoopTools tools;
    private final LoopMeter meter;
    private final SessionTable sessions;
    private final boolean sheds;
    private final ShedControl control = new ShedControl();
    private VideoShedding.Shed shed = VideoShedding.Shed.NOTHING;
    private int seconds;
    private long peakLateNanos;
    private long formerPeakLateNanos;
    private volatile MediaLoad.Loop load;

    LoopGovernor(LoopTools tools, SessionTable sessions, boolean sheds) {
        this.tools = tools;
        this.meter = tools.load().meter();
        this.sessions = sessions;
        this.sheds = sheds;
        this.load = new MediaLoad.Loop(meter.second(), 0, shed);
    }

    /** @param drained whether the turn has read all packets that waited */
    void onTurn(long beganNanos, long nowNanos, boolean drained) {
        long datagrams = tools.counters().get(LoopCounter.RECEIVED_SRTP) + tools.counters().get(LoopCounter.SENT_SRTP);
        LoopMeter.Second before = meter.second();
        if (!meter.onTurn(beganNanos, nowNanos, drained, datagrams)) {
            return;
        }
        if (sheds) { // otherwise only falling bandwidth estimates relieve the loop
            tools.load().onWindow(nowNanos);
        }
        int percent = control.onWindow(meter.warmOverloadedWindows(), meter.second().busyPercent(), shed.any(),
                nowNanos);
        if (sheds && percent != ShedControl.NO_CHANGE) {
            shed(percent);
        }
        if (!meter.second().equals(before)) {
            publish();
        }
    }

    private void shed(int percent) {
        VideoShedding shedding = new VideoShedding();
        sessions.addVideoTo(shedding);
        boolean before = shed.any();
        shed = shedding.apply(percent);
        load = new MediaLoad.Loop(load.second(), load.peakLateNanos(), shed);
        if (percent < 100) {
            tools.counters().increment(LoopCounter.VIDEO_CUTS);
        }
        if (shed.any() && !before) {
            LOG.warn(
                    "VIDEO-REDUCED | loop={} is overloaded and {} ms late: it forwards fewer video layers, or pauses video, to keep"
                            + " audio whole; add a node or cores",
                    tools.loop(), meter.lateNanos() / 1_000_000);
        } else if (before && !shed.any()) {
            LOG.info("VIDEO-RESTORED | loop={} forwards all video again", tools.loop());
        }
    }

    private void publish() {
        if (++seconds % PEAK_SECONDS == 0) {
            formerPeakLateNanos = peakLateNanos;
            peakLateNanos = 0;
        }
        peakLateNanos = Math.max(peakLateNanos, meter.second().lateNanos());
        load = new MediaLoad.Loop(meter.second(), Math.max(peakLateNanos, formerPeakLateNanos), shed);
    }

    /** Any thread. */
    MediaLoad.Loop load() {
        return load;
    }
}
