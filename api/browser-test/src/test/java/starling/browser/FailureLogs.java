package starling.browser;

import java.time.Instant;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Attaches the last log lines of every node that ran during a failed test to the failure. Classes run side by side, so lines on standard
 * output could end up in the report of another test.
 */
public final class FailureLogs implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(FailureLogs.class);

    private static final class LastLines extends Exception {
        LastLines(String text) {
            super(text, null, false, false);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(NAMESPACE).put(Instant.class, Instant.now());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Instant began = context.getStore(NAMESPACE).get(Instant.class, Instant.class);
        context.getExecutionException().ifPresent(failure -> LogTail.runningSince(began)
                .forEach(tail -> failure.addSuppressed(new LastLines(tail.text()))));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        afterEach(context);
    }
}
