package io.tocsin;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets the defaults of Awaitility. The timeout is long enough that a wait fails only if the condition never holds,
 * however slow the machine is; a test sets its own only where the time is the behaviour.
 *
 * <p>A wait ends early if its condition runs into one of the {@link ProductBugs}, or if a thread of its test has ended with an
 * exception. Any other exception means that the condition does not hold yet: a connection is refused, the product says
 * that a cluster has no owner, or the test reads the first element of a list that is still empty. The last such exception
 * is the cause of the timeout.
 */
public final class AwaitilityDefaults implements BeforeAllCallback {
    private static final Duration LONG = Duration.ofMinutes(2);

    /** Each wait evaluates its condition on a thread of its own. */
    private static final ThreadLocal<ProductBugs> BUGS =
            ThreadLocal.withInitial(() -> new ProductBugs(System::nanoTime));

    static {
        Awaitility.setDefaultTimeout(LONG);
        Awaitility.ignoreExceptionsByDefaultMatching(
                thrown -> thrown instanceof Exception && !BUGS.get().test(thrown));
        // Awaitility would fail a wait for the threads of all tests that run at the same time
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Awaitility.setDefaultFailFastCondition(UncaughtExceptions::assertNone);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        // the static part does it, once
    }
}
