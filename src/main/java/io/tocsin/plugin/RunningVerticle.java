package io.tocsin.plugin;

import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.VertxThreadFactory;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingOptions;
import io.vertx.core.tracing.TracingPolicy;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One deployment of a verticle. It has a Vert.x instance of its own with one event loop, so whatever the verticle blocks or deploys
 * takes no thread of Tocsin, and Tocsin can stop without it.
 */
final class RunningVerticle {
    /** How long its {@code stop} may take. Tocsin's own stop has nine seconds in all. */
    static final Duration STOP_WITHIN = Duration.ofSeconds(2);

    private static final int THROWN = 500;
    private static final Logger LOG = LoggerFactory.getLogger(RunningVerticle.class);

    private final PluginSettings settings;
    private final PluginJar jar;
    private final PluginPart.RealTime realTime;
    private final VerticleHealth health;
    private final Set<Thread> threads = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final VertxInternal vertx;
    private final BridgedEventBus bus;
    private volatile boolean stopping;

    /** Runs nothing yet, and closes the jar when it stops. */
    RunningVerticle(PluginSettings settings, PluginJar jar, PluginPart.Host host) {
        this.settings = settings;
        this.jar = jar;
        this.realTime = host.realTime();
        VerticleFaults faults = new VerticleFaults(settings, jar.loader().getName());
        this.health = new VerticleHealth(settings.name(), faults, host.clock()::nanos, host.registry());
        this.vertx = newVertx();
        this.bus = new BridgedEventBus(
                vertx, Plugin.subject(settings.name()), host.vertx().getOrCreateContext(), host.open(), health);
        bus.install();
        vertx.exceptionHandler(fault -> unlessStopping(() -> health.threw(fault)));
        // instead of Vert.x' own stack trace in the log every second
        vertx.blockedThreadChecker()
                .setThreadBlockedHandler(event -> health.blocks(event.thread(), Duration.ofNanos(event.maxExecTime())));
        vertx.closeFuture()
                .future()
                .onComplete(any -> unlessStopping(() -> health.ended("has closed its Vert.x instance", null)));
        host.open().onComplete(any -> health.awaitStart());
    }

    private VertxInternal newVertx() {
        // as in Tocsin's own instance, the file cache is off because it leaves its folder behind after a kill
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setMaxEventLoopExecuteTime(realTime.blocking().toNanos())
                .setTracingOptions(new TracingOptions())
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
        return (VertxInternal) VertxBootstrap.create()
                .options(options)
                .serviceProviders(List.of())
                .threadFactory(new Threads())
                .tracerFactory(any -> new HandlerOutcomes())
                .init()
                .vertx();
    }

    VerticleHealth health() {
        return health;
    }

    /** Returns at once. The result completes when the start has ended, well or not, which may be never. */
    CompletableFuture<Void> start() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        vertx.runOnContext(any -> deploy().compose(id -> bus.registered()).onComplete(result -> {
            unlessStopping(() -> noteStart(result.cause()));
            ended.complete(null);
        }));
        return ended;
    }

    /** Runs on its own event loop, because a constructor or a static initializer can block too. */
    private Future<String> deploy() {
        JsonObject config = new JsonObject(settings.config().reveal());
        settings.secrets().forEach((key, secret) -> config.put(key, secret.reveal()));
        // Vert.x restores the former one after this task
        Thread.currentThread().setContextClassLoader(jar.loader());
        try {
            return vertx.deployVerticle(
                    jar.newVerticle(), new DeploymentOptions().setConfig(config).setClassLoader(jar.loader()));
        } catch (InvocationTargetException | ExceptionInInitializerError wrapped) {
            return Future.failedFuture(wrapped.getCause() == null ? wrapped : wrapped.getCause());
        } catch (ReflectiveOperationException | LinkageError fault) {
            return Future.failedFuture(fault);
        }
    }

    private void noteStart(Throwable fault) {
        if (fault == null) {
            health.started();
            LOG.info(
                    LogFamily.SUCCESS,
                    "★ verticle {} has started: {} of {}",
                    settings.name(),
                    settings.className(),
                    settings.jar());
        } else {
            health.failedToStart(fault);
        }
    }

    private void unlessStopping(Runnable note) {
        if (!stopping) {
            note.run();
        }
    }

    /** Undeploys it, and waits for {@link #STOP_WITHIN} at most. Further calls do nothing. */
    void stop() {
        if (stopping) {
            return;
        }
        stopping = true;
        boolean inTime = realTime.await(vertx.close().toCompletionStage().toCompletableFuture(), STOP_WITHIN);
        bus.cut();
        if (!inTime) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ verticle {} did not stop within {}, so its threads are interrupted",
                    settings.name(),
                    Text.duration(STOP_WITHIN));
            abort();
        }
        health.logRest();
        jar.close();
    }

    /** Ends its timers and frees its ports. A thread that ignores the interrupt stays, but gets no further message. */
    private void abort() {
        vertx.blockedThreadChecker().close();
        vertx.acceptorEventLoopGroup().shutdownGracefully(0, 0, TimeUnit.SECONDS);
        vertx.eventLoopGroup().shutdownGracefully(0, 0, TimeUnit.SECONDS);
        vertx.workerPool().executor().shutdownNow();
        vertx.internalWorkerPool().executor().shutdownNow();
        threads.forEach(Thread::interrupt);
    }

    /** Names the threads after the verticle, as {@code verticle-tickets-eventloop-thread-0}, and remembers them. */
    private final class Threads implements VertxThreadFactory {
        @Override
        public VertxThread newVertxThread(Runnable work, String name, boolean worker, long limit, TimeUnit unit) {
            String own = "verticle-" + settings.name() + "-" + name.replace("vert.x-", "");
            VertxThread thread = VertxThreadFactory.super.newVertxThread(work, own, worker, limit, unit);
            threads.add(thread);
            return thread;
        }
    }

    /** Vert.x 5.2 catches what the handler of a message throws, and tells nobody but the tracer. */
    private final class HandlerOutcomes implements VertxTracer<Object, Object> {
        @Override
        public <R> Object receiveRequest(
                Context context,
                SpanKind kind,
                TracingPolicy policy,
                R request,
                String operation,
                Iterable<Map.Entry<String, String>> headers,
                TagExtractor<R> tags) {
            return request instanceof Message ? request : null;
        }

        @Override
        public <R> void sendResponse(
                Context context, R response, Object message, Throwable fault, TagExtractor<R> tags) {
            if (message != null) {
                unlessStopping(() -> health.handled(fault));
            }
            if (fault != null && message instanceof Message<?> request) {
                // its sender would otherwise wait for the time-out, and never learn the reason
                request.fail(THROWN, fault.toString());
            }
        }
    }
}
