package io.tocsin.platform.call;

import io.tocsin.bus.Failure;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the callers of an interface with the verticle that serves it. Each method returns a {@link Future}. Calls run on the
 * context of the verticle, in their order, and complete on the context of the caller. Arguments and results are not copied, so
 * their sender must not touch them again. Thread-safe.
 *
 * <p>A call fails with a {@link ReplyException}, as a request to another member does:
 *
 * <ul>
 *   <li>{@code NO_HANDLERS} before the verticle serves the port, and once it is undeployed;
 *   <li>{@code TIMEOUT} after the caller's time limit; the call may still take effect;
 *   <li>{@code RECIPIENT_FAILURE} if its future fails, see {@link Refusals#forClient}, or with {@link Failure#INVALID} if the
 *       method throws an {@link IllegalArgumentException};
 *   <li>{@code ERROR} if the method throws another exception, which is logged.
 * </ul>
 *
 * @param <T> the interface
 */
public final class Port<T> {
    private static final Logger log = LoggerFactory.getLogger(Port.class);
    private static final Duration USUAL_LIMIT = Duration.ofSeconds(10);

    private final Class<T> type;
    private final TimerClock clock;
    private final AtomicReference<Server> server = new AtomicReference<>();

    /**
     * Creates a port that is not served yet.
     *
     * @param clock ends the calls that take too long
     */
    public Port(Class<T> type, TimerClock clock) {
        this.type = type;
        this.clock = clock;
    }

    /** Runs the calls on this context from now on, until the verticle of the context is undeployed. */
    public void serve(Context context, T implementation) {
        Server next = new Server(context, implementation);
        server.set(next);
        ((ContextInternal) context).closeFuture().add(next);
    }

    /** The interface for a caller that waits 10 seconds at most. */
    public T caller() {
        return caller(USUAL_LIMIT);
    }

    /** The interface for a caller that waits this long at most. It can be obtained before the port is served. */
    public T caller(Duration limit) {
        InvocationHandler calls = (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                ? method.invoke(this, arguments)
                : call(method, arguments, limit);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    private Future<Object> call(Method method, Object[] arguments, Duration limit) {
        ContextInternal caller = ContextInternal.current();
        Promise<Object> answer = caller == null ? Promise.promise() : caller.promise();
        Server current = server.get();
        if (current == null) {
            answer.fail(unserved());
            return answer.future();
        }
        Runnable cancelTimer = clock.after(
                limit,
                () -> answer.tryFail(
                        new ReplyException(ReplyFailure.TIMEOUT, "no response within " + Text.duration(limit))));
        current.context.runOnContext(turn -> current.run(method, arguments, answer));
        return answer.future().andThen(done -> cancelTimer.run());
    }

    private static ReplyException unserved() {
        return new ReplyException(ReplyFailure.NO_HANDLERS, "the appliance is starting or stopping");
    }

    private final class Server implements Closeable {
        private final Context context;
        private final T implementation;

        Server(Context context, T implementation) {
            this.context = context;
            this.implementation = implementation;
        }

        void run(Method method, Object[] arguments, Promise<Object> answer) {
            if (server.get() != this) {
                answer.tryFail(unserved());
                return;
            }
            try {
                ((Future<?>) method.invoke(implementation, arguments))
                        .onComplete(answer::tryComplete, failure -> answer.tryFail(Refusals.forClient(failure)));
            } catch (ReflectiveOperationException thrown) {
                String call = type.getSimpleName() + "." + method.getName();
                if (thrown.getCause() instanceof IllegalArgumentException invalid) {
                    answer.tryFail(Refusals.of(Failure.INVALID, Text.clean(invalid.getMessage())));
                } else {
                    log.error(LogFamily.FAILURE, "❌ {} failed with an internal error", call, thrown);
                    answer.tryFail(new ReplyException(ReplyFailure.ERROR, call + " failed"));
                }
            }
        }

        @Override
        public void close(Completable<Void> closed) {
            server.compareAndSet(this, null);
            closed.succeed();
        }
    }
}
