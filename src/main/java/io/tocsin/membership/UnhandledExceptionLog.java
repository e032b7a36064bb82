package io.tocsin.membership;

import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Handler;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the exceptions that nothing has handled, and sums up those that look like a failed write to the event bus.
 *
 * <p>Vert.x 5.2 throws "Promise already completed" for every message that a socket fails to write, because its {@code
 * SendContext.tryFail} always returns false. It has failed the write by then, so the exception itself does no harm. But thousands of
 * messages may have waited for a member that died, and their stack traces would push the alerts out of the log.
 */
final class UnhandledExceptionLog implements Handler<Throwable> {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /** The logger that Vert.x uses without this handler, which a user's Logback file may name. */
    private static final Logger vertxLog = LoggerFactory.getLogger("io.vertx.core.impl.ContextImpl");

    private static final Duration WARN_EVERY = Duration.ofMinutes(1);

    /**
     * How the stack begins when {@code future.onComplete(promise)} hands on a failure that the promise refuses. Nothing more tells a
     * failed write: the exception has no cause, and the rest of the stack is lost when the failure changes threads. A bug
     * elsewhere can look the same, so the debug level keeps every stack trace.
     */
    private static final List<String> FAILED_WRITE = List.of(
            "io.vertx.core.Promise.fail(", "io.vertx.core.Promise.complete(", "io.vertx.core.impl.future.FutureBase");

    private final LongSupplier nanos;
    private long nextWarning;

    /** @param nanos a monotonic clock */
    UnhandledExceptionLog(LongSupplier nanos) {
        this.nanos = nanos;
        this.nextWarning = nanos.getAsLong();
    }

    @Override
    public void handle(Throwable thrown) {
        if (!isFailedWrite(thrown.getStackTrace())) {
            vertxLog.error("Unhandled exception", thrown);
            return;
        }
        log.debug("this exception is taken for a failed write to the event bus", thrown);
        if (takeTurnToWarn()) {
            log.warn(
                    LogFamily.FAILURE,
                    "❌ a connection of the event bus broke: the messages that waited for it are lost");
        }
    }

    private static boolean isFailedWrite(StackTraceElement[] stack) {
        return stack.length >= FAILED_WRITE.size()
                && IntStream.range(0, FAILED_WRITE.size())
                        .allMatch(depth -> stack[depth].toString().contains(FAILED_WRITE.get(depth)));
    }

    private synchronized boolean takeTurnToWarn() {
        long now = nanos.getAsLong();
        if (now - nextWarning < 0) {
            return false;
        }
        nextWarning = now + WARN_EVERY.toNanos();
        return true;
    }
}
