package io.tocsin.membership;

import io.tocsin.bus.LogFamily;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the exceptions that nothing has handled, and sums up those that only mean that a connection of the event bus broke.
 *
 * <p>Vert.x 5.2 throws "Promise already completed" for every message that it could not write, because its {@code
 * SendContext.tryFail} always returns false. It has failed the write by then, so the exception itself does no harm. But thousands of
 * messages may have waited for a member that died, and their stack traces would push the alerts out of the log.
 */
final class UnhandledExceptionLog implements Handler<Throwable> {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /** The logger that Vert.x uses without this handler, which a user's Logback file may name. */
    private static final Logger vertxLog = LoggerFactory.getLogger("io.vertx.core.impl.ContextImpl");

    private static final Duration WARN_EVERY = Duration.ofMinutes(1);

    /** The classes that report a write which failed at once, and one which failed later. */
    private static final List<String> WRITERS = List.of(".OutboundConnection", ".DelegatingChannelPromise");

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
        } else if (takeTurnToWarn()) {
            log.warn(
                    LogFamily.FAILURE,
                    "❌ a connection of the event bus broke: the messages that waited for it are lost");
        }
    }

    /** The exception has no cause and no type of its own, so only its stack shows who failed the promise. */
    private static boolean isFailedWrite(StackTraceElement[] stack) {
        String promise = Promise.class.getName();
        return stack.length > 0
                && stack[0].getClassName().equals(promise)
                && stack[0].getMethodName().equals("fail")
                && Arrays.stream(stack)
                        .map(StackTraceElement::getClassName)
                        .dropWhile(name -> name.equals(promise) || name.startsWith("io.vertx.core.impl."))
                        .limit(1)
                        .anyMatch(caller -> WRITERS.stream().anyMatch(caller::endsWith));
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
