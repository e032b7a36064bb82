package io.tocsin.config.reload;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.config.ConfigOrigin;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Settings;
import io.tocsin.config.reload.ReloadAttempt.Outcome;
import io.tocsin.config.reload.ReloadAttempt.Trigger;
import io.tocsin.config.reload.ReloadDecision.Objection;
import io.tocsin.config.reload.ReloadDecision.Routing;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.scenario.CaseThreads;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the configuration, with the files that it names and the mappings of exporters. It is put in force as a whole or not at all;
 * keys that need a restart are named, and stay as they are.
 *
 * <p>Counter: {@code tocsin_config_reloads_total{result}}.
 */
final class ConfigReloader extends Reloader {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReloader.class);

    private final ConfigTarget target;
    private final Clock clock;
    private final MeterRegistry registry;
    private final FileWatcher watcher;
    private final CaseThreads threads;
    private final boolean outdatedAtStart;
    private volatile Settings inForce;

    /** The files that the configuration named when it was last read. */
    private volatile Set<Path> named;

    private Vertx vertx;
    private ConfigAttempt last;

    /**
     * The files as they were read.
     *
     * @param valid null if there are problems
     */
    record Read(ConfigOrigin.Reloaded valid, List<ConfigProblem> problems) {
        /** Whether the file has no keys any more, as while it is being written. Users are told to remove {@code defaults}. */
        private boolean isEmptied() {
            return valid.emptied()
                    && valid.differences().stream()
                            .anyMatch(one -> one.removes() && !one.key().equals("defaults"));
        }

        private boolean changes() {
            return valid.differences().stream().anyMatch(one -> !one.needsRestart());
        }
    }

    /** Of settings that {@linkplain #canReload cannot be reloaded}, it only knows the receivers. Blocks. */
    ConfigReloader(Settings atStart, ConfigTarget target, Clock clock, MeterRegistry registry) {
        this.inForce = atStart;
        this.target = target;
        this.threads = new CaseThreads(atStart.rules().stuckAfter());
        this.clock = clock;
        this.registry = registry;
        this.named = canReload() ? Set.copyOf(atStart.origin().namedFiles()) : Set.of();
        this.watcher = new FileWatcher(this::files, clock::instant);
        this.outdatedAtStart = canReload() && atStart.origin().isOutdated();
        if (canReload() && !atStart.origin().isCopy()) {
            noteForNextStart(null);
        }
    }

    private FileWatcher.Listing files() {
        SortedMap<String, Path> files = canReload() ? inForce.origin().ownFiles() : new TreeMap<>();
        named.forEach(file -> files.put(file.toString(), file));
        return new FileWatcher.Listing(files, List.of());
    }

    /** False if the settings come from a pipe or a program. */
    boolean canReload() {
        return inForce.origin().canBeReloaded();
    }

    /** Whether the file was refused before the start, which has therefore not read it. */
    boolean wasRefusedAtStart() {
        return inForce.origin().isCopy();
    }

    /** Whether the file was saved while the start read it. */
    boolean wasSavedAtStart() {
        return outdatedAtStart;
    }

    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    FileWatcher watcher() {
        return watcher;
    }

    @Override
    void logChange() {
        String files = Text.cut(String.join(", ", watcher.changedFiles()), 300);
        LOG.info(LogFamily.ACTION, "📝 configuration changed, checking: {}", Text.clean(files));
    }

    /** The document of the last attempt; null if there was none. */
    JsonObject last() {
        return last == null ? null : last.json();
    }

    /** Reads the files; once more if they name others than are watched, so that no change of these is missed. Blocks. */
    Read read() {
        Set<Path> watched = named;
        Read read = readOnce();
        return named.equals(watched) ? read : readOnce();
    }

    private Read readOnce() {
        try {
            ConfigOrigin.Reloaded valid = inForce.origin().reload();
            watch(valid.namedFiles());
            return new Read(valid, List.of());
        } catch (ConfigProblems mistakes) {
            watch(ConfigOrigin.namedFiles(mistakes.values()));
            return new Read(null, mistakes.problems());
        }
    }

    private void watch(List<Path> files) {
        if (!named.equals(Set.copyOf(files))) {
            watcher.relist(() -> named = Set.copyOf(files));
        }
    }

    /**
     * Judges edits of the rules and of the configuration. Blocks.
     *
     * @param editedRules the rules in force if there are no others
     * @param read null if the configuration was not read
     */
    ReloadDecision judge(RuleSet rules, RuleSet editedRules, Read read, boolean force) {
        boolean valid = read != null && read.valid() != null && (force || !read.isEmptied());
        Settings next = valid ? read.valid().settings() : inForce;
        boolean sameReceivers = haveSameReceivers(inForce, next);
        if (sameReceivers && editedRules == rules) {
            return ReloadDecision.ALL;
        }
        Routing before = new Routing(rules, target.receivers(inForce));
        Routing after = new Routing(editedRules, sameReceivers ? before.receivers() : target.receivers(next));
        return ReloadDecision.of(before, after, target.criticalRouting(), force);
    }

    private static boolean haveSameReceivers(Settings one, Settings other) {
        return one.receivers().equals(other.receivers()) && one.onCall().equals(other.onCall());
    }

    /** Notes what decides who is paged at present. The result compares that with some rules under the settings in force by then,
     * which blocks; it gives null if neither rules nor receivers are others. */
    Function<RuleSet, PagingChange> pagingSince(RuleSet rules) {
        Settings former = inForce;
        Routing before = new Routing(rules, target.receivers(former));
        return next -> next == rules && haveSameReceivers(former, inForce)
                ? null
                : PagingChange.of(
                        before,
                        new Routing(next, target.receivers(inForce)),
                        inForce.rules().zone(),
                        clock.instant(),
                        threads);
    }

    /** Tells the receivers, rotas and people of the files that were read; of those in force if they are null or invalid. */
    Predicate<String> knownNames(Read read) {
        boolean valid = read != null && read.valid() != null && !read.isEmptied();
        return target.receivers(valid ? read.valid().settings() : inForce).recipients()::knows;
    }

    /** The names in the default routing rules that lead to no receiver under the settings in force. */
    Set<String> missingDefaultReceivers() {
        return target.receivers(inForce).recipients().missingDefaultNames();
    }

    /** See {@link ConfigTarget#holdReceivers}. */
    Runnable holdReceivers(RuleSet rules) {
        return target.holdReceivers(rules);
    }

    /**
     * Puts the files in force unless they are refused or held back. Blocks.
     *
     * @param objection why they are held back; null if they are not
     */
    ConfigAttempt putInForce(Trigger trigger, Read read, boolean force, Objection objection) {
        ConfigOrigin.Reloaded next = read.valid();
        if (next == null) {
            String error = Text.counted(read.problems().size(), "mistake");
            return noteForNextStart(new ConfigAttempt(
                    clock.instant(), trigger, Outcome.REFUSED, List.of(), read.problems(), List.of(), error, null));
        }
        if (!force && read.isEmptied()) {
            return noteForNextStart(
                    attempt(trigger, Outcome.REFUSED, next, "the file is empty; " + Objection.FORCE, null));
        }
        if (objection != null) {
            return noteForNextStart(
                    attempt(trigger, Outcome.REFUSED, next, objection.text(Part.CONFIGURATION), objection));
        }
        List<String> leftToPeople = target.warnings(next.settings());
        try {
            // also without differences: a failed attempt may not have been taken back
            target.apply(next.settings()).toCompletableFuture().join();
        } catch (CompletionException fault) {
            return attempt(
                    trigger,
                    Outcome.FAILED,
                    next,
                    Text.clean(String.valueOf(fault.getCause().getMessage())),
                    null);
        }
        inForce = next.settings();
        leftToPeople.forEach(warning -> LOG.warn(LogFamily.ACTION, "⚠️ {}", warning));
        return noteForNextStart(attempt(trigger, read.changes() ? Outcome.TAKEN : Outcome.UNCHANGED, next, null, null));
    }

    private ConfigAttempt attempt(
            Trigger trigger, Outcome outcome, ConfigOrigin.Reloaded next, String error, Objection objection) {
        return new ConfigAttempt(
                clock.instant(), trigger, outcome, next.differences(), List.of(), next.warnings(), error, objection);
    }

    /**
     * Has the next start use the configuration in force if the file was refused, and the file otherwise. Blocks.
     *
     * @param attempt null for the start
     */
    private ConfigAttempt noteForNextStart(ConfigAttempt attempt) {
        try {
            if (attempt != null && attempt.isRefusedAtStartToo()) {
                inForce.origin().keepCopy(attempt.waitsForForce());
            } else {
                inForce.origin().deleteCopy();
            }
        } catch (IOException fault) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ the next start cannot know which configuration is active: {}",
                    Text.clean(FileErrors.text(fault)));
        }
        return attempt;
    }

    /** Publishes the result of an attempt. That of a retry is logged only if it is another. */
    void report(ConfigAttempt attempt, boolean retry) {
        boolean isNews = !retry || !attempt.isLike(last);
        last = attempt;
        registry.counter(
                        "tocsin_config_reloads_total",
                        "result",
                        attempt.outcome().wire())
                .increment();
        if (isNews) {
            log(attempt);
            attempt.auditEntries().forEach(entry -> vertx.eventBus().publish(Address.AUDIT, entry, Address.LOCAL));
        }
        ended(attempt.objection(), attempt.outcome() == Outcome.FAILED);
    }

    @Override
    void updateAlert() {
        target.report(last.error() == null ? null : problem(last));
    }

    /** With what the start has left out of the configuration in force. */
    private String problem(ConfigAttempt attempt) {
        List<String> leftOut = inForce.origin().leftOut();
        return String.join("", leftOut.stream().map(line -> line + "; ").toList())
                + "the changed configuration is not active: " + attempt.refusal();
    }

    private static void log(ConfigAttempt attempt) {
        if (attempt.error() != null && !attempt.waits()) {
            LOG.error(LogFamily.FAILURE, "{}", attempt.logBlock());
        } else if (!attempt.waits() && attempt.needingRestart().isEmpty()) {
            LOG.info(LogFamily.SUCCESS, "{}", attempt.logBlock());
        } else {
            LOG.warn(LogFamily.ACTION, "{}", attempt.logBlock());
        }
    }
}
