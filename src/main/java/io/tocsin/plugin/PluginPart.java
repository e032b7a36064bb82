package io.tocsin.plugin;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.files.TemporaryFolders;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the verticles of the configuration. None of its methods fails because of a verticle, and a reload does not wait for one.
 * Without verticles, it has no thread and no timer.
 */
public final class PluginPart implements AppliancePart<List<PluginSettings>> {
    private static final Logger LOG = LoggerFactory.getLogger(PluginPart.class);

    private final Promise<Void> open = Promise.promise();
    private final Host host;

    /** Also the removed ones, so that a name that returns waits for its former stop. */
    private final Map<String, Plugin> plugins = new HashMap<>();

    private List<PluginSettings> wanted = List.of();

    /**
     * What verticles need of Tocsin.
     *
     * @param copies the folder for the copies of their jars
     * @param open see {@link #open}
     */
    record Host(
            Vertx vertx,
            TimerClock clock,
            MeterRegistry registry,
            BiConsumer<String, String> problems,
            Path copies,
            Future<Void> open,
            RealTime realTime) {}

    /**
     * The limits that pass in real time, because they must hold also when Tocsin's own timers have stopped.
     *
     * @param blocking how long a verticle may block its event loop
     * @param timer completes when a time has passed
     */
    record RealTime(Duration blocking, Function<Duration, CompletableFuture<Void>> timer) {
        static final RealTime USUAL = new RealTime(
                VerticleHealth.PATIENCE,
                limit ->
                        new CompletableFuture<Void>().completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS));

        /** Waits for some work, and returns whether it has succeeded in time. */
        boolean await(CompletableFuture<?> work, Duration limit) {
            try {
                CompletableFuture.anyOf(work, timer.apply(limit)).get();
                return work.isDone() && !work.isCompletedExceptionally();
            } catch (ExecutionException failed) {
                LOG.debug("a verticle did not start or stop in order", failed);
                return false;
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    /**
     * @param data the data folder
     * @param problems takes a subject such as {@code verticle tickets} with its problem, or with null if it has none; must not block
     */
    public PluginPart(
            Vertx vertx, Path data, BiConsumer<String, String> problems, TimerClock clock, MeterRegistry registry) {
        this(vertx, data, problems, clock, registry, RealTime.USUAL);
    }

    PluginPart(
            Vertx vertx,
            Path data,
            BiConsumer<String, String> problems,
            TimerClock clock,
            MeterRegistry registry,
            RealTime realTime) {
        this.host =
                new Host(vertx, clock, registry, problems, data.resolve("verticle-copies"), open.future(), realTime);
    }

    /** Waits for all verticles together, so that they see the first alerts, but for five seconds at most. */
    @Override
    public void start(List<PluginSettings> settings) {
        // a killed process has left its copies
        TemporaryFolders.delete(host.copies());
        Map<String, CompletableFuture<Void>> starts = deploy(settings);
        await(starts.values(), VerticleHealth.PATIENCE);
        starts.forEach((name, start) -> {
            if (!start.isDone()) {
                LOG.warn(
                        LogFamily.ACTION,
                        "⚠️ verticle {} has not finished starting within {}, so Tocsin goes on without waiting for it",
                        name,
                        Text.duration(VerticleHealth.PATIENCE));
            }
        });
    }

    /** Says that all of Tocsin runs. The readings that verticles have sent during their start have waited for this. */
    public void open() {
        open.tryComplete();
    }

    @Override
    public void apply(List<PluginSettings> settings) {
        wanted = settings;
    }

    /** Redeploys only now, so that a reload that is taken back restarts no verticle. */
    @Override
    public void commit() {
        deploy(wanted);
    }

    private Map<String, CompletableFuture<Void>> deploy(List<PluginSettings> settings) {
        wanted = settings;
        Map<String, CompletableFuture<Void>> starts = new LinkedHashMap<>();
        for (PluginSettings entry : settings) {
            Plugin plugin = plugins.computeIfAbsent(entry.name(), name -> new Plugin(name, host));
            starts.put(entry.name(), plugin.deploy(entry));
        }
        plugins.forEach((name, plugin) -> {
            if (!starts.containsKey(name)) {
                plugin.remove();
            }
        });
        return starts;
    }

    @Override
    public void close() {
        await(plugins.values().stream().map(Plugin::close).toList(), RunningVerticle.STOP_WITHIN.plusMillis(500));
    }

    private void await(Collection<CompletableFuture<Void>> all, Duration limit) {
        host.realTime().await(CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)), limit);
    }
}
