package io.tocsin.cli.run.check;

import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.platform.settings.ShippedFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Warns once if a critical alert without labels would reach only the log. It tries one, as a reload does. */
public final class CriticalAlertCheck {
    /** For compiling the rules and trying the alert; a rule may never return. */
    private static final long PATIENCE_SECONDS = 120;

    /** The default file that makes an alert of the sample. */
    private static final String OF_SAMPLE = "threshold/external.drl";

    private final LoadedConfig loaded;
    private final CriticalRouting.Receivers receivers;

    /** Checks against the receivers and people of this configuration. */
    public CriticalAlertCheck(LoadedConfig loaded) {
        this.loaded = loaded;
        Set<String> logs = loaded.settings().receivers().stream()
                .filter(LogSettings.class::isInstance)
                .map(ReceiverSettings::name)
                .collect(Collectors.toSet());
        this.receivers = new CriticalRouting.Receivers(ReferenceCheck.recipients(loaded), logs);
    }

    /**
     * The warning, or none.
     *
     * @param folder has rules without errors
     * @param config the name of the configuration file, where the warning is placed
     */
    public List<RuleProblem> found(Path folder, String config, Instant now)
            throws InterruptedException, ExecutionException {
        // saves compiling the rules again in the usual case
        if (receivers.reachSomebody(DefaultRoutes.uneditedIn(folder))) {
            return List.of();
        }
        // and before the first receiver is added
        if (hasOnlyLogs() && ShippedFiles.isCopy(folder.resolve(OF_SAMPLE), "rules/" + OF_SAMPLE)) {
            return List.of(onlyTheLog(config));
        }
        FutureTask<Boolean> trial = new FutureTask<>(() -> reachesOnlyTheLog(folder, now));
        Thread thread = new Thread(trial, "critical-alert-check");
        thread.setDaemon(true);
        thread.start();
        try {
            return trial.get(PATIENCE_SECONDS, TimeUnit.SECONDS) ? List.of(onlyTheLog(config)) : List.of();
        } catch (TimeoutException stuck) {
            return List.of(warning(
                    folder.toString(),
                    "the rules did not route a critical alert within " + PATIENCE_SECONDS + " seconds",
                    "look for a rule that does not return"));
        }
    }

    private boolean reachesOnlyTheLog(Path folder, Instant now) {
        try (RuleSet rules = RuleSet.loadWithoutDrafts(folder)) {
            return new CriticalRouting(loaded.settings().rules().zone(), now, List.of())
                    .leavesPlainAlertToTheLog(rules, receivers);
        } catch (RuleProblems unusable) {
            // errors are reported by the check of the rules
            return false;
        }
    }

    private boolean hasOnlyLogs() {
        return receivers.logs().containsAll(receivers.recipients().receivers());
    }

    private RuleProblem onlyTheLog(String config) {
        return hasOnlyLogs()
                ? warning(
                        config,
                        "a critical alert would reach only the log",
                        "add a receiver, see ./tocsin help notifications")
                : warning(
                        config,
                        "a critical alert without labels would reach only the log",
                        "give a receiver alerts: critical, or end a routing table with a row for all other alerts");
    }

    private static RuleProblem warning(String file, String what, String hint) {
        return new RuleProblem(file, 0, 0, what, hint, true);
    }
}
