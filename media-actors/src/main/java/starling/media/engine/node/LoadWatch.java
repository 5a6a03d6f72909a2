package starling.media.engine.node;

import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.load.LoadLevel;
import starling.core.load.LoadLevels;
import starling.media.engine.MediaLoad;

/**
 * Combines the loads of the loops into that of the node. It takes the mean, not the busiest loop: joining clients go to the loops that have
 * room, so one large channel does not close a node with many cores.
 */
final class LoadWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LoadWatch.class);
    /** Until the JVM has compiled the packet path, a packet costs ten times as much. Clients refused meanwhile would have fitted. */
    private static final int WARM_UP_SECONDS = 60;
    /** Ten seconds of reduced video end the warm-up, too: further clients would soon cost the others their audio. */
    private static final int SHEDDING_WEIGHT = 6;

    private final Supplier<List<MediaLoad.Loop>> loops;
    private final boolean protects;
    private final LoadLevels levels = new LoadLevels();
    private int warmUpSecondsLeft = WARM_UP_SECONDS;
    private volatile MediaLoad load = MediaLoad.IDLE;

    /** @param protects false: the load is only measured, and the level stays normal */
    LoadWatch(Supplier<List<MediaLoad.Loop>> loops, boolean protects) {
        this.loops = loops;
        this.protects = protects;
    }

    /** Once a second, on one thread. */
    void look() {
        List<MediaLoad.Loop> all = loops.get();
        int measured = all.stream().mapToInt(loop -> loop.second().busyPercent()).sum() / all.size();
        int counted = all.stream().mapToInt(LoadWatch::countedPercent).sum() / all.size();
        boolean shedding = 2 * all.stream().filter(loop -> loop.shed().any()).count() > all.size();
        if (warmUpSecondsLeft > 0 && counted > 0) {
            warmUpSecondsLeft -= shedding ? SHEDDING_WEIGHT : 1;
        }
        LoadLevel level = protects ? levels.onSecond(counted, shedding) : LoadLevel.NORMAL;
        if (level == LoadLevel.OVERLOADED && warmUpSecondsLeft > 0) {
            level = LoadLevel.BUSY;
        }
        if (level != load.level()) {
            log(level, measured);
        }
        load = new MediaLoad(level, measured, all.stream().mapToLong(loop -> loop.second().lateNanos()).max().orElse(0),
                all);
    }

    private static int countedPercent(MediaLoad.Loop loop) {
        if (loop.shed().any()) {
            return 100;
        }
        return loop.second().forwarding() ? loop.second().busyPercent() : 0;
    }

    private static void log(LoadLevel level, int percent) {
        String effect = switch (level) {
            case NORMAL -> "the node takes new channels and clients again";
            case BUSY -> "new channels go to other nodes if these have more room";
            case OVERLOADED -> "joining clients are redirected, or refused with NODE-OVERLOADED; add a node or cores";
        };
        (level == LoadLevel.OVERLOADED ? LOG.atWarn() : LOG.atInfo()).addKeyValue("event", "load.changed")
                .addKeyValue("load_level", level.text())
                .log("LOAD | {}, the media loops are {} % busy: {}", level.text(), percent, effect);
    }

    /** Any thread. */
    MediaLoad load() {
        return load;
    }

    /** Any thread: whether joining clients should go to another loop. */
    boolean isBusy(int loop) {
        List<MediaLoad.Loop> all = load.loops();
        return protects && loop < all.size() && countedPercent(all.get(loop)) >= LoadLevels.BUSY_PERCENT;
    }
}
