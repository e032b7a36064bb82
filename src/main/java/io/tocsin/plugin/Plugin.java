package io.tocsin.plugin;

import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One name in {@code verticles}, through all its deployments, with the one alert about it. It replaces the deployment when the entry
 * or the jar has changed, or when the last start has failed. If the new jar cannot be used, the former deployment runs on.
 */
final class Plugin {
    private static final Logger LOG = LoggerFactory.getLogger(Plugin.class);
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(1);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final String name;
    private final PluginPart.Host host;

    /** Copies jars and waits for stops, in order. Its thread ends when it is idle. */
    private final Executor worker;

    /** What {@link #running} was deployed from; only the worker uses it. */
    private Version deployed;

    /** Null if there is none. The lock of this object guards it and the following fields, which only the worker changes. */
    private RunningVerticle running;

    /** Why the jar of the entry is not deployed; null if it is. */
    private String refusal;

    /** Cancels the timer of {@link #review}; null while the name is not configured. */
    private Runnable endReviews;

    private record Version(PluginSettings settings, String jarStamp) {}

    Plugin(String name, PluginPart.Host host) {
        this.name = name;
        this.host = host;
        this.worker = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(work, "tocsin-deploy-" + name);
            thread.setDaemon(true);
            // a verticle's thread may start it, whose class loader must not outlive the verticle
            thread.setContextClassLoader(Plugin.class.getClassLoader());
            return thread;
        });
    }

    /** The subject of the alert about a verticle, without the member. */
    static String subject(String name) {
        return "verticle " + name;
    }

    /** Returns at once. The result completes when the verticle runs or has failed, which may be never. */
    CompletableFuture<Void> deploy(PluginSettings settings) {
        return DONE.thenComposeAsync(any -> replace(settings), worker).exceptionally(this::failed);
    }

    /** Stops the verticle and resolves its alert, because its entry is gone. Returns at once. */
    void remove() {
        worker.execute(() -> {
            if (stop()) {
                host.problems().accept(subject(name), null);
                LOG.info(LogFamily.ACTION, "verticle {} is removed", name);
            }
        });
    }

    /** Stops the verticle with Tocsin. Its alert stays, as the next start may well find the same problem. */
    CompletableFuture<Void> close() {
        return CompletableFuture.runAsync(this::stop, worker);
    }

    private CompletableFuture<Void> replace(PluginSettings settings) {
        beginReviews();
        Version wanted = new Version(settings, PluginJar.stamp(settings.jar()));
        boolean runs = running != null && !running.health().hasEnded();
        if (runs && wanted.equals(deployed)) {
            set(running, null);
            return DONE;
        }
        PluginJar jar;
        try {
            jar = PluginJar.openCopy(settings, host.copies());
        } catch (PluginJar.UnusableException unusable) {
            refuse((runs ? "runs on in its former version, because " : "does not run, because ")
                    + unusable.getMessage());
            return DONE;
        }
        jar.warning().ifPresent(warning -> LOG.warn(LogFamily.ACTION, "⚠️ verticle {}: {}", name, warning));
        // the former one may hold a port or a file that the next one needs
        if (running != null) {
            running.stop();
        }
        RunningVerticle next = new RunningVerticle(settings, jar, host);
        deployed = wanted;
        set(next, null);
        return next.start().thenRunAsync(() -> releaseIfFailed(next), worker);
    }

    private static void releaseIfFailed(RunningVerticle verticle) {
        if (verticle.health().hasEnded()) {
            verticle.stop();
        }
    }

    /** For what is no fault of the jar, such as a lack of file descriptors for its event loop. */
    private Void failed(Throwable fault) {
        LOG.debug("verticle {} was not deployed", name, fault);
        refuse("cannot be deployed: " + fault.getCause());
        return null;
    }

    private synchronized void refuse(String why) {
        if (!why.equals(refusal)) {
            LOG.error(LogFamily.FAILURE, "❌ verticle {} {}", name, why);
        }
        refusal = why;
    }

    private synchronized void set(RunningVerticle verticle, String refused) {
        running = verticle;
        refusal = refused;
    }

    private void beginReviews() {
        if (endReviews == null) {
            Runnable end = host.clock().every(REVIEW_EVERY, this::review);
            synchronized (this) {
                endReviews = end;
            }
        }
    }

    private synchronized void review() {
        boolean undecided =
                refusal == null && (running == null || running.health().isUndecided());
        if (endReviews == null || undecided) {
            return;
        }
        List<String> problems = new ArrayList<>();
        if (refusal != null) {
            problems.add(refusal);
        }
        if (running != null && !running.health().isUndecided()) {
            problems.addAll(running.health().problems());
        }
        host.problems().accept(subject(name), problems.isEmpty() ? null : String.join("; ", problems));
    }

    /** Returns whether the name was configured. */
    private boolean stop() {
        Runnable end = endReviews;
        RunningVerticle last = running;
        synchronized (this) {
            endReviews = null;
            set(null, null);
        }
        if (end != null) {
            end.run();
        }
        if (last != null) {
            last.stop();
        }
        return end != null;
    }
}
