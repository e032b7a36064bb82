package io.tocsin.monitor.health;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.membership.MemberSetup;
import io.tocsin.membership.Membership;
import io.tocsin.membership.SetupDifference;
import io.tocsin.model.Text;
import io.tocsin.monitor.query.TimeLimitedExecutor;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link MemberSetup} of this member up to date, and warns if it differs from the others for long. For one event loop. */
public final class SetupReporter {
    private static final Logger LOG = LoggerFactory.getLogger(SetupReporter.class);

    /** A change that is copied to one member after another is over by then. */
    private static final Duration WARNS_AFTER = Duration.ofMinutes(10);

    private static final Duration TRIAL_LIMIT = Duration.ofMinutes(2);
    private static final Duration START_WAITS = Duration.ofSeconds(5);

    /** All members try their rules for the same Wednesday, so that a rule about the time of day cannot make equal ones differ. */
    private static final LocalDateTime TRIED_AT = LocalDateTime.of(2025, 2, 12, 11, 0);

    private final Membership members;
    private final Supplier<InForce> inForce;
    private final String sessionKey;
    private final MemberProblems problems;
    private final TimeLimitedExecutor executor;
    private final TimerClock clock;
    private InForce described;
    private MemberSetup setup;
    private Set<String> unreached = Set.of();
    private Future<?> trial = Future.succeededFuture();
    private long agreedNanos;

    /**
     * What a setup is derived from.
     *
     * @param rules those in force
     * @param receivers with the people and rotas
     * @param removed the names of removed receivers that still end their alerts
     * @param zone in which rules ask for the time of day
     * @param watchdog whether one is configured
     * @param shared whether other members can use the store; if not, there are none to tell
     */
    public record InForce(
            RuleSet rules,
            CriticalRouting.Receivers receivers,
            Set<String> removed,
            ZoneId zone,
            boolean watchdog,
            boolean shared) {}

    /**
     * Announces nothing before {@link #start}.
     *
     * @param inForce must not block
     * @param sessionKey the fingerprint of that key
     */
    public SetupReporter(
            Vertx vertx,
            Membership members,
            Supplier<InForce> inForce,
            String sessionKey,
            MemberProblems problems,
            TimerClock clock) {
        this.members = members;
        this.inForce = inForce;
        this.sessionKey = sessionKey;
        this.problems = problems;
        this.executor = new TimeLimitedExecutor(vertx);
        this.clock = clock;
        this.agreedNanos = clock.nanos();
    }

    /** Completes once this member knows whom it reaches, so that it takes no cluster which it would have to give back. Never fails. */
    Future<?> start() {
        check();
        return trial.timeout(START_WAITS.toMillis(), TimeUnit.MILLISECONDS).otherwiseEmpty();
    }

    /** Announces what has changed, and raises or ends the warning. Call it every second. */
    void check() {
        InForce present = inForce.get();
        if (!present.shared()) {
            return;
        }
        if (!present.equals(described)) {
            described = present;
            tryRules();
            announce();
        }
        Optional<SetupDifference> own = members.setupDifferences().stream()
                .filter(one -> one.member().equals(members.address()))
                .findFirst();
        if (own.isEmpty()) {
            agreedNanos = clock.nanos();
        }
        boolean lasts = clock.nanos() - agreedNanos >= WARNS_AFTER.toNanos();
        problems.report(
                "setup", own.filter(any -> lasts).map(SetupDifference::text).orElse(null));
    }

    /** Whether clusters or receivers may be about to move because of a change on this member. */
    boolean isSettling() {
        return members.ownership().hasOthers() && (!trial.isComplete() || !members.heedsSetup());
    }

    /** The former result stays announced while the rules run or if they fail, so that a reload moves nothing back and forth. */
    private void tryRules() {
        InForce tried = described;
        if (!trial.isComplete()) {
            return;
        }
        Promise<Void> done = Promise.promise();
        trial = done.future();
        executor.submit(tried.rules(), "route test", TRIAL_LIMIT, () -> unreachedUnder(tried))
                .onComplete(result -> {
                    if (result.succeeded()) {
                        unreached = result.result();
                        announce();
                    } else if (tried == described) {
                        LOG.warn(
                                LogFamily.FAILURE,
                                "⚠️ it is unknown whether a critical alert would reach somebody from this member: {}",
                                Text.clean(String.valueOf(result.cause().getMessage())));
                    }
                    done.complete();
                    if (tried != described) {
                        tryRules();
                    }
                });
    }

    private static Set<String> unreachedUnder(InForce tried) {
        CriticalRouting.Receivers receivers = tried.receivers();
        CriticalRouting routing =
                new CriticalRouting(tried.zone(), TRIED_AT.atZone(tried.zone()).toInstant(), List.of());
        boolean onlyLogs = receivers.logs().containsAll(receivers.recipients().receivers());
        return !onlyLogs && routing.reachesWithoutRow(tried.rules(), receivers)
                ? Set.of()
                : CriticalRouting.unreachedRoutes(tried.rules(), receivers);
    }

    private void announce() {
        Recipients recipients = described.receivers().recipients();
        MemberSetup next = new MemberSetup(
                recipients.receivers(),
                described.removed(),
                recipients.settings().people().keySet(),
                recipients.schedules().keySet(),
                described.watchdog(),
                sessionKey,
                unreached,
                setup == null ? null : setup.editedAt());
        if (setup != null
                && !(next.beyond(setup).isEmpty() && setup.beyond(next).isEmpty())) {
            next = next.edited(clock.instant());
        }
        if (!next.equals(setup)) {
            setup = next;
            members.announce(setup);
        }
    }
}
