package io.tocsin.notify;

import io.tocsin.platform.clock.TimerClock;
import io.tocsin.store.Outbox;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Looks for waiting notifications on behalf of all dispatchers that run {@linkplain io.tocsin.notify.dispatch.DispatchVerticle#onDemand on demand}, by one
 * query. It finds those from before a start or a takeover, and those whose wake-up from another member got lost. After a
 * start or a takeover it also finds those that were refused, as only a dispatcher that is awake tries them again.
 */
public final class WayUpkeepVerticle extends VerticleBase {
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final Outbox outbox;
    private final TimerClock clock;
    private final Consumer<Set<String>> found;
    private boolean looking;
    /** Whether the next look has to find refused notifications too, which costs more. */
    private boolean tookOver = true;

    /**
     * For one member.
     *
     * @param found gets the receivers for which something waits, after each look; none while the store is unavailable
     */
    public WayUpkeepVerticle(Outbox outbox, TimerClock clock, Consumer<Set<String>> found) {
        this.outbox = outbox;
        this.clock = clock;
        this.found = found;
    }

    @Override
    public Future<?> start() {
        clock.every(EVERY, this::look);
        look();
        return Future.succeededFuture();
    }

    /** Looks at once, as this member may have taken receivers over. Any thread. */
    public void recheck() {
        if (context != null) {
            context.runOnContext(poked -> {
                tookOver = true;
                look();
            });
        }
    }

    private void look() {
        if (looking) {
            return;
        }
        looking = true;
        // the store reports its own failure
        Future<Set<String>> waiting = Future.fromCompletionStage(outbox.receiversWithBacklog(), context)
                .otherwise(Set.of());
        Future<Set<String>> refused = refused().otherwise(Set.of());
        Future.all(waiting, refused).onSuccess(read -> {
            looking = false;
            Set<String> all = new HashSet<>(waiting.result());
            all.addAll(refused.result());
            found.accept(all);
        });
    }

    private Future<Set<String>> refused() {
        if (!tookOver) {
            return Future.succeededFuture(Set.of());
        }
        tookOver = false;
        return Future.fromCompletionStage(outbox.receiversWithRefusals(), context)
                .onFailure(unavailable -> tookOver = true);
    }
}
