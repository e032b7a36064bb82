package io.tocsin;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails the test whose thread ends with an exception. A thread belongs to the test that started it, directly or through
 * other threads such as those of an appliance. A thread of a whole class fails the test of that class that is running. One
 * that outlives its test fails the class, or the run if the class has ended too, and the failure names where it came from.
 */
public final class UncaughtExceptions
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private static final ExtensionContext.Namespace OWN = ExtensionContext.Namespace.create(UncaughtExceptions.class);
    private static final Scope RUN = new Scope("no test", null);
    private static final InheritableThreadLocal<Scope> OF_THREAD = new InheritableThreadLocal<>() {
        @Override
        protected Scope initialValue() {
            return RUN;
        }
    };

    static {
        // the handler runs on the thread that ends
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            // what a thread does that a test has abandoned finds its pool closed
            if (!(thrown instanceof RejectedExecutionException)) {
                OF_THREAD.get().report(thread, thrown);
            }
        });
    }

    /** Fails if a thread of the caller's test has ended with an exception. */
    static void assertNone() {
        Scope scope = OF_THREAD.get();
        if (scope != RUN) {
            scope.assertNone();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getRoot().getStore(OWN).put(RUN, (AutoCloseable) RUN::assertNone);
        begin(context, context.getRequiredTestClass().getSimpleName());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        begin(context, context.getRequiredTestClass().getSimpleName() + "." + context.getDisplayName());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        end(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        end(context);
    }

    private static void begin(ExtensionContext context, String name) {
        ExtensionContext.Store store = context.getStore(OWN);
        store.put(Scope.class, Scope.begin(name, store.getOrDefault(Scope.class, Scope.class, RUN)));
    }

    private static void end(ExtensionContext context) {
        Scope scope = context.getStore(OWN).remove(Scope.class, Scope.class);
        if (scope != null) {
            scope.end();
        }
    }

    /** A test, a class or the run, with the exceptions that fail it. Guarded by the lock of this class. */
    static final class Scope {
        private final String name;
        private final Scope parent;
        private final List<AssertionError> failures = new ArrayList<>();
        private Scope formerOfThread;
        private Scope running;
        private boolean ended;

        private Scope(String name, Scope parent) {
            this.name = name;
            this.parent = parent;
        }

        /** Begins a scope, which owns the threads that the caller starts from now on. */
        static synchronized Scope begin(String name, Scope parent) {
            Scope scope = new Scope(name, parent);
            scope.formerOfThread = OF_THREAD.get();
            OF_THREAD.set(scope);
            // classes run at the same time, the tests of a class one after the other
            if (parent != null && parent != RUN) {
                parent.running = scope;
            }
            return scope;
        }

        /** Ends it on the thread that began it, and fails if it has an exception. */
        void end() {
            synchronized (Scope.class) {
                ended = true;
            }
            OF_THREAD.set(formerOfThread);
            assertNone();
        }

        private void report(Thread thread, Throwable thrown) {
            synchronized (Scope.class) {
                Scope failed = this;
                while (failed.running != null && !failed.running.ended) {
                    failed = failed.running;
                }
                while (failed.ended) {
                    failed = failed.parent;
                }
                failed.failures.add(
                        new AssertionError("uncaught in thread " + thread.getName() + ", started by " + name, thrown));
            }
        }

        private void assertNone() {
            synchronized (Scope.class) {
                if (!failures.isEmpty()) {
                    AssertionError first = failures.get(0);
                    AssertionError all = new AssertionError(first.getMessage(), first.getCause());
                    failures.stream().skip(1).forEach(all::addSuppressed);
                    throw all;
                }
            }
        }
    }
}
