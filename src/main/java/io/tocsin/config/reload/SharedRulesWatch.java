package io.tocsin.config.reload;

import io.tocsin.bus.Address;
import io.tocsin.membership.Ownership;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the shared rules in the database: periodically, and when another member hints that they have changed. The body of a hint
 * is ignored, as anybody can write to the bus. Confined to the {@link ReloadVerticle}.
 */
final class SharedRulesWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRulesWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final String HINTS = Address.MEMBER_DOCUMENTS + "shared_rules.";

    private final Vertx vertx;
    private final SharedReload shared;
    private final Ownership ownership;
    private final BooleanSupplier idle;
    private final Runnable reload;
    private final Runnable announce;
    private Promise<Void> settled = Promise.promise();
    private List<String> warned = List.of();
    private Runnable cancel;
    private boolean looking;
    private boolean again;
    private boolean stopped;

    /**
     * @param idle whether no reload runs
     * @param reload begins the next step of the sharing
     * @param announce tells the other members which rules this one has
     */
    SharedRulesWatch(
            Vertx vertx,
            SharedReload shared,
            Ownership ownership,
            BooleanSupplier idle,
            Runnable reload,
            Runnable announce) {
        this.vertx = vertx;
        this.shared = shared;
        this.ownership = ownership;
        this.idle = idle;
        this.reload = reload;
        this.announce = announce;
    }

    void start(TimerClock timers) {
        vertx.eventBus().consumer(HINTS + ownership.self(), hint -> look());
        cancel = timers.every(EVERY, this::look);
    }

    void stop() {
        stopped = true;
        cancel.run();
    }

    /** Completes once the latest edit is in force here, or a member objects to it. */
    Future<Void> settled() {
        Future<Void> result = settled.future();
        look();
        return result;
    }

    void look() {
        again = looking;
        if (looking || stopped) {
            return;
        }
        looking = true;
        vertx.executeBlocking(
                        () -> {
                            shared.save();
                            RuleSharing.Look look = shared.sharing().look();
                            announce.run();
                            return look;
                        },
                        false)
                .onComplete((look, failure) -> {
                    looking = false;
                    if (stopped) {
                        return;
                    }
                    if (failure == null) {
                        act(look);
                    } else {
                        LOG.warn(LogFamily.FAILURE, "⚠️ the shared rules cannot be read: {}", failure.toString());
                    }
                    if (again) {
                        look();
                    }
                });
    }

    private void act(RuleSharing.Look look) {
        look.warnings().stream()
                .filter(line -> !warned.contains(line))
                .forEach(line -> LOG.warn(LogFamily.ACTION, "⚠️ {}", line));
        warned = look.warnings();
        if (look.wrote()) {
            ownership.members().stream()
                    .filter(member -> !member.equals(ownership.self()))
                    .forEach(member -> vertx.eventBus().send(HINTS + member, ""));
        }
        vertx.eventBus()
                .publish(
                        Address.PROBLEM,
                        JsonObject.of("subject", "shared rules", "problem", look.problem()),
                        Address.LOCAL);
        if (look.due() && idle.getAsBoolean()) {
            reload.run();
        } else if (look.settled() && !again && idle.getAsBoolean()) {
            Promise<Void> done = settled;
            settled = Promise.promise();
            done.complete();
        }
    }
}
