package starling.media.recording;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.media.port.Threads;

/** Does what may take long, one after the other; there as long as there is something to do. After its end it takes nothing more. */
final class FinishingThread extends ThreadPoolExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(FinishingThread.class);

    FinishingThread() {
        super(1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Threads.daemon("recorder-files"),
                new DiscardPolicy());
        allowCoreThreadTimeOut(true);
    }

    @Override
    protected void afterExecute(Runnable task, Throwable defect) {
        if (defect != null) {
            LOG.error("the recorder goes on after a defect; please report this", defect);
        }
    }
}
