package io.tocsin.platform.call;

import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys verticles one after the other and undeploys them in the reverse order. */
public final class Deployments implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deployments.class);
    private static final long END_SECONDS = 3;

    private final Deque<String> deployed = new ArrayDeque<>();
    private final Map<String, Kept> kept = new HashMap<>();
    private final Vertx vertx;

    /** A deployed verticle, and what it was made of. */
    private record Kept(Object settings, String id) {}

    /** For verticles of this Vert.x. */
    public Deployments(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Deploys a verticle and waits until it has started, for as long as {@link #await(Future, String)} does.
     *
     * @throws StartFailure with the reason of the verticle if it does not start
     */
    public void deploy(Deployable verticle) throws StartFailure {
        deployed.push(await(vertx.deployVerticle(verticle), name(verticle)));
    }

    /**
     * Has a verticle run under a key, in the place of one that was made of other settings; one with equal settings is not
     * touched. These verticles are undeployed first, all at the same time.
     *
     * @param settings all that the verticle is made of; null for no verticle
     */
    public void keep(String key, Object settings, Supplier<? extends Deployable> verticle) throws StartFailure {
        Kept former = kept.get(key);
        if (Objects.equals(settings, former == null ? null : former.settings())) {
            return;
        }
        remove(key);
        if (settings != null) {
            Deployable next = verticle.get();
            kept.put(key, new Kept(settings, await(vertx.deployVerticle(next), name(next))));
        }
    }

    /** Undeploys the verticle of a key, if there is one. */
    public void remove(String key) {
        Kept former = kept.remove(key);
        if (former != null) {
            undeploy(List.of(former.id()));
        }
    }

    private static String name(Deployable verticle) {
        return "part " + verticle.getClass().getSimpleName().replace("Verticle", "");
    }

    /** Waits for the result of a future while this process makes progress. Not on an event loop. */
    public static <T> T await(Future<T> future) throws StartFailure {
        return await(future, "answer");
    }

    /**
     * Waits until this process has made no {@linkplain ProgressWatch progress} for a minute, so a slow machine is no failure.
     *
     * @param what what is waited for, which the failure names
     */
    public static <T> T await(Future<T> future, String what) throws StartFailure {
        return await(future, what, ProgressWatch.LOOK_EVERY, new ProgressWatch());
    }

    static <T> T await(Future<T> future, String what, Duration lookEvery, ProgressWatch progress) throws StartFailure {
        CompletableFuture<T> result = future.toCompletionStage().toCompletableFuture();
        try {
            while (true) {
                try {
                    return result.get(lookEvery.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException late) {
                    if (!progress.look()) {
                        throw late;
                    }
                }
            }
        } catch (ExecutionException fault) {
            throw new StartFailure(reason(fault.getCause()), fault.getCause());
        } catch (TimeoutException fault) {
            throw new StartFailure(
                    what + ": not ready, and no progress for " + ProgressWatch.PATIENCE.toSeconds() + " s", fault);
        } catch (InterruptedException fault) {
            Thread.currentThread().interrupt();
            throw new StartFailure("interrupted", fault);
        }
    }

    /** The message of a fault for users; the name of its class if it has none. */
    public static String reason(Throwable fault) {
        return fault.getMessage() == null ? fault.getClass().getSimpleName() : fault.getMessage();
    }

    @Override
    public void close() {
        undeploy(kept.values().stream().map(Kept::id).toList());
        kept.clear();
        while (!deployed.isEmpty()) {
            undeploy(List.of(deployed.pop()));
        }
    }

    private void undeploy(List<String> ids) {
        Future<?> gone = Future.join(ids.stream().map(id -> vertx.undeploy(id)).toList());
        try {
            gone.toCompletionStage().toCompletableFuture().get(END_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException fault) {
            LOG.warn(LogFamily.FAILURE, "❌ a part did not stop in time: {}", reason(fault));
        } catch (InterruptedException fault) {
            Thread.currentThread().interrupt();
        }
    }
}
