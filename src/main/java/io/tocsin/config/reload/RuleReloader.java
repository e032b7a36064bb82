package io.tocsin.config.reload;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.api.RuleReloads;
import io.tocsin.bus.Address;
import io.tocsin.config.reload.ReloadAttempt.Outcome;
import io.tocsin.config.reload.ReloadAttempt.Trigger;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.ProblemReports;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reloads the rules. They are prepared on a separate thread; only those without errors go to the lanes, and then to every lane.
 *
 * <p>Counter: {@code tocsin_rules_reloads_total{result}}.
 */
final class RuleReloader extends Reloader {
    private static final String SUBJECT = "rules";
    private static final int MAX_TEXT = 160;

    private final ReloadSettings settings;
    private final ActiveRuleSet activeRules;
    private final FileWatcher watcher;
    private final RuleSetPreparation preparation;
    private final Supplier<Instant> clock;
    private final MeterRegistry registry;
    private final Commands commands;
    private final Function<RuleSet, Future<RuleChange>> lanes;
    private final Supplier<Future<JsonObject>> inputs;
    private final ReloadLog log;

    /** Null unless the rules are shared. */
    private SharedReload shared;

    /** The last attempt that read the folder; following another member does not end the alert about it. */
    private ReloadAttempt ofFolder;

    /** The attempt whose rules are in force and whose scenarios are still to run; null if there is none. */
    private ReloadAttempt untested;

    private Vertx vertx;
    private ProblemReports problems;
    private UnseenInputs unseenInputs;
    private ReloadAttempt last;
    private boolean started;
    private List<RuleSetCheck.Case> cases;
    private List<RuleProblem> refusedAtStart = List.of();

    RuleReloader(ReloadSettings settings, ActiveRuleSet activeRules, ReloadVerticle.Services services, Guards guards) {
        this.settings = settings;
        this.activeRules = activeRules;
        this.watcher = services.watcher();
        this.preparation = new RuleSetPreparation(
                settings.folder(),
                settings.optional(),
                services.check(),
                services.store(),
                guards,
                services.lanes().objection());
        this.clock = services.clock()::instant;
        this.registry = services.registry();
        this.commands = services.commands();
        this.lanes = services.lanes().change();
        this.inputs = services.lanes().inputs();
        this.log = new ReloadLog(settings.folder());
    }

    /** See {@link ReloadVerticle#withErrorsAtStart}. */
    void refusedAtStart(List<RuleProblem> errors) {
        refusedAtStart = List.copyOf(errors);
    }

    /** Reports the state of the start. */
    void start(Vertx vertx, TimerClock timers) {
        this.vertx = vertx;
        unseenInputs = new UnseenInputs(vertx, activeRules::current, inputs, timers);
        unseenInputs.lookLater(List.of());
        problems = ProblemReports.start(vertx, commands);
        log.ignoredFiles(activeRules.current());
        if (refusedAtStart.isEmpty()) {
            problems.report(SUBJECT, noProblem());
        } else {
            report(withoutLanes(Trigger.CHANGE, PreparedRuleSet.refused(refusedAtStart)), false);
        }
        started = true;
    }

    @Override
    FileWatcher watcher() {
        return watcher;
    }

    @Override
    void logChange() {
        log.changed(watcher.changedFiles());
    }

    /** Null before the start. */
    UnseenInputs unseenInputs() {
        return unseenInputs;
    }

    RuleSet inForce() {
        return activeRules.current();
    }

    /** See {@link RuleReloads#last}. */
    JsonObject last() {
        return last == null ? null : last.json(settings.folder());
    }

    /** See {@link RuleReloads#scenarios}. */
    JsonArray scenarios(String ruleHash, String file) {
        if (cases == null || !last.inForce().hash().equals(ruleHash)) {
            return null;
        }
        return new JsonArray(cases.stream()
                .filter(one -> one.file().equals(file))
                .map(one -> JsonObject.of("name", one.name(), "line", one.line(), "passed", one.passed()))
                .toList());
    }

    /** Reads, compiles and checks the files. Blocks. */
    PreparedRuleSet read(boolean readFolder, Mode mode, boolean force) {
        return shared == null
                ? preparation.prepare(activeRules.current(), force)
                : shared.prepare(activeRules.current(), readFolder, mode, force);
    }

    /** Takes the rules from all members from now on. */
    void share(RuleSharing sharing) {
        shared = new SharedReload(sharing, preparation);
    }

    /** Null unless the rules are shared. */
    SharedReload shared() {
        return shared;
    }

    /**
     * Tells the other members which rules this one has. An edit that could not be published is not announced: this member would
     * give up its clusters, and without the database no other could take them. Blocks.
     */
    void announce() {
        if (shared == null || !shared.sharing().isAhead()) {
            activeRules.announce();
        }
    }

    /** The files in force; scenarios are only kept while rules are shared. Blocks. */
    JsonObject files() {
        Map<String, String> texts =
                shared == null ? inForce().texts() : shared.sharing().running().texts();
        return JsonObject.of("shared", shared != null, "watched", settings.watch())
                .put("files", new JsonObject(new TreeMap<>(texts)));
    }

    /** See {@link RuleSetPreparation#save}. Blocks. */
    PreparedRuleSet store(PreparedRuleSet prepared, boolean force, Supplier<Predicate<String>> known) {
        return shared == null ? preparation.save(prepared) : shared.accept(prepared, force, known.get());
    }

    /** Gives rules to the lanes, unless they have errors or are held back. */
    Future<ReloadAttempt> putInForce(Trigger trigger, PreparedRuleSet prepared, WorkerExecutor worker) {
        RuleSet current = activeRules.current();
        RuleSet next = prepared.rules();
        if (next == null) {
            return Future.succeededFuture(withoutLanes(trigger, prepared));
        }
        if (trigger == Trigger.CHANGE && next.hash().equals(current.hash())) {
            return worker.executeBlocking(() -> {
                next.close();
                return withoutLanes(trigger, prepared);
            });
        }
        return lanes.apply(next)
                .transform(reply -> worker.executeBlocking(() -> {
                    // a lane that did not answer in time uses the old rules until it processes the new ones
                    activeRules.replace(next, reply.succeeded(), false);
                    announce();
                    RuleChange change = reply.succeeded() ? reply.result() : RuleChange.NONE;
                    return new ReloadAttempt(clock.get(), trigger, current, prepared, change, reply.succeeded());
                }));
    }

    /**
     * Runs the deferred scenarios of the rules in force, if there are any, and adds their result to that of their reload.
     *
     * @param worker the thread of reloads, so that none closes the rules meanwhile
     * @param giveWay whether another reload waits for that thread; the scenarios then stay deferred
     */
    void runDeferredScenarios(WorkerExecutor worker, BooleanSupplier giveWay) {
        ReloadAttempt attempt = untested;
        if (attempt == null) {
            return;
        }
        DeferredScenarios scenarios = attempt.prepared().scenarios().deferred();
        worker.executeBlocking(
                        () -> shared == null
                                ? scenarios.run(inForce(), settings.folder(), giveWay)
                                : shared.run(scenarios, inForce(), giveWay),
                        false)
                .otherwise(RuleReloader::notRun)
                .onSuccess(result -> {
                    if (!giveWay.getAsBoolean()) {
                        tested(attempt, attempt.with(result));
                    }
                });
    }

    private static RuleSetCheck.Result notRun(Throwable failure) {
        RuleProblem warning = new RuleProblem(
                ".", 1, 1, "the scenarios could not be run: " + failure, "./tocsin test runs them", true);
        return new RuleSetCheck.Result(List.of(warning), List.of(), 0);
    }

    private void tested(ReloadAttempt attempt, ReloadAttempt tested) {
        untested = null;
        cases = tested.cases(cases);
        last = last == attempt ? tested : last;
        ofFolder = ofFolder == attempt ? tested : ofFolder;
        log.tested(attempt, tested);
    }

    /** An attempt whose rules no lane gets. */
    private ReloadAttempt withoutLanes(Trigger trigger, PreparedRuleSet prepared) {
        return new ReloadAttempt(clock.get(), trigger, activeRules.current(), prepared, RuleChange.NONE, true);
    }

    /** Publishes the result of an attempt, and returns its document. Repeated failures of automatic retries are logged only once. */
    JsonObject report(ReloadAttempt attempt, boolean isRetry) {
        boolean aboutFolder = shared == null || !started || shared.isAboutFolder();
        String origin = shared == null ? null : shared.origin();
        boolean waitsForMembers =
                attempt.prepared().unshared() != null && attempt.prepared().waits();
        if (!aboutFolder
                && attempt.outcome() == Outcome.UNCHANGED
                && (last == null || last == ofFolder || last.succeeded())) {
            return attempt.json(settings.folder());
        }
        boolean afterFailure =
                last != null && !last.succeeded() && last.prepared().unshared() == null;
        boolean isNews = !isRetry || attempt.trigger() != Trigger.CHANGE || !attempt.failedLike(last);
        last = attempt;
        cases = attempt.cases(cases);
        if (attempt.awaitsScenarios()) {
            untested = attempt;
        } else if (untested != null
                && !untested.inForce().hash().equals(attempt.inForce().hash())) {
            untested = null;
        }
        if (!waitsForMembers) {
            registry.counter(
                            "tocsin_rules_reloads_total",
                            "result",
                            attempt.outcome().wire())
                    .increment();
        }
        if (isNews) {
            log.result(attempt, afterFailure, origin);
        }
        if (isNews && attempt.trigger() != Trigger.HTTP && attempt.outcome() != Outcome.UNCHANGED && !waitsForMembers) {
            JsonObject entry = attempt.auditEntry();
            if (origin != null) {
                entry.put("detail", entry.getString("detail") + ", edited on " + Text.clean(origin));
            }
            vertx.eventBus().publish(Address.AUDIT, entry, Address.LOCAL);
        }
        if (!aboutFolder) {
            return attempt.json(settings.folder());
        }
        // the sharing raises the alerts about what the members make of an edit
        boolean folderIsFine = attempt.prepared().unshared() != null || shared != null && shared.concernsOthers();
        ofFolder = folderIsFine ? null : attempt;
        // also if it is no news here: the alert may be that of a member that has left
        ended(folderIsFine ? null : attempt.prepared().objection(), attempt.isWorthRetrying(isRetry));
        return attempt.json(settings.folder());
    }

    @Override
    void updateAlert() {
        problems.report(SUBJECT, ofFolder == null || ofFolder.succeeded() ? noProblem() : notInForce(ofFolder));
    }

    private Command.RulesVerdict noProblem() {
        return new Command.RulesVerdict(settings.cluster(), null, null, null);
    }

    private Command.RulesVerdict notInForce(ReloadAttempt attempt) {
        List<RuleProblem> errors = attempt.errors(settings.folder());
        String more = errors.size() > 1 ? " (and " + (errors.size() - 1) + " more)" : "";
        String first = errors.isEmpty()
                ? attempt.error()
                : errors.get(0).place() + ": " + Text.cut(errors.get(0).what(), MAX_TEXT) + more;
        return new Command.RulesVerdict(
                settings.cluster(),
                errors.isEmpty() ? "." : attempt.prepared().errors().get(0).file(),
                errors.isEmpty() ? 1 : errors.get(0).line(),
                "changed rules are not active: " + first);
    }
}
