package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogBlock;
import io.tocsin.platform.log.LogFamily;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the results of reloads. */
final class ReloadLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadLog.class);
    private static final int MAX_PROBLEMS = 6;
    private static final int MAX_RULES = 5;

    private final Path folder;

    ReloadLog(Path folder) {
        this.folder = folder;
    }

    /**
     * Logs the result of an attempt.
     *
     * @param afterFailure whether the previous attempt failed
     * @param origin the member that made the edit; null for this one
     */
    void result(ReloadAttempt attempt, boolean afterFailure, String origin) {
        switch (attempt.outcome()) {
            case TAKEN -> reloaded(attempt, origin);
            case UNCHANGED -> unchanged(attempt, afterFailure);
            default -> {
                if (attempt.prepared().objection() == null && attempt.prepared().unshared() == null) {
                    notReloaded(attempt);
                } else {
                    heldBack(attempt);
                }
            }
        }
    }

    /** Acknowledges changed files; the result follows. */
    void changed(List<String> files) {
        String more = files.size() > MAX_RULES ? " and " + (files.size() - MAX_RULES) + " more" : "";
        LOG.info(
                LogFamily.ACTION,
                "📝 rules changed, checking: {}{}",
                Text.clean(String.join(", ", files.subList(0, Math.min(MAX_RULES, files.size())))),
                more);
    }

    private void reloaded(ReloadAttempt attempt, String origin) {
        RuleSetDifference difference = RuleSetDifference.of(attempt.before(), attempt.inForce());
        LogBlock block =
                LogBlock.of("★ rules reloaded: " + Text.counted(ReloadAttempt.countFiles(attempt.inForce()), "file")
                        + ", hash " + attempt.before().hash() + " → "
                        + attempt.inForce().hash() + ", "
                        + Text.counted(difference.added().size(), "rule") + " new, "
                        + difference.changed().size() + " changed, "
                        + difference.removed().size() + " removed");
        if (origin != null) {
            block.with("Edited on", Text.clean(origin));
        }
        addRules(block, "New", difference.added(), attempt.inForce());
        addRules(block, "Changed", difference.changed(), attempt.inForce());
        addRules(block, "Removed", difference.removed(), attempt.before());
        int exceptions = attempt.inForce().exceptions().rows().size();
        if (exceptions + attempt.before().exceptions().rows().size() > 0) {
            block.with("Exceptions", Text.counted(exceptions, "active row"));
        }
        block.with("Scenarios", scenarios(attempt.prepared().scenarios()))
                .with(
                        "Time",
                        String.format(
                                Locale.ROOT,
                                "prepared in %.1f s; %s changed, each paused for %.0f ms or less",
                                attempt.prepared().duration().toMillis() / 1000.0,
                                Text.counted(attempt.lanes().clusters(), "cluster"),
                                Math.ceil(attempt.lanes().pauseMillis())));
        if (attempt.lanes().failed() > 0) {
            block.with("Failed", Text.counted(attempt.lanes().failed(), "cluster") + ", to be restored from the store");
        }
        addDrafts(block, attempt);
        addProblems(block, attempt.warnings(folder));
        LOG.info(LogFamily.SUCCESS, "{}", block);
    }

    /** Names the files in the folder that look like rules and are not read. */
    void ignoredFiles(RuleSet rules) {
        rules.reviewProblems().stream()
                .filter(one -> !RuleFolder.isRules(one.file()))
                .limit(MAX_PROBLEMS)
                .forEach(one -> LOG.warn(
                        "{} {}; {}", Text.clean(folder.resolve(one.file()).toString()), one.what(), one.hint()));
    }

    private static void addDrafts(LogBlock block, ReloadAttempt attempt) {
        List<String> drafts = attempt.prepared().rules().drafts();
        if (!drafts.isEmpty()) {
            block.with("Drafts", String.join(", ", drafts) + ": not active");
        }
    }

    private static void addRules(LogBlock block, String label, List<String> names, RuleSet rules) {
        names.stream()
                .limit(MAX_RULES)
                .forEach(name ->
                        block.with(label, "\"" + name + "\" (" + rules.ref(name).place() + ")"));
        if (names.size() > MAX_RULES) {
            block.with(label, "and " + (names.size() - MAX_RULES) + " more");
        }
    }

    /** Logs the result of deferred scenarios, with the warnings that the log of their reload did not have. */
    void tested(ReloadAttempt reload, ReloadAttempt tested) {
        List<RuleProblem> warnings = new ArrayList<>(tested.warnings(folder));
        warnings.removeAll(reload.warnings(folder));
        LogBlock block = LogBlock.of((warnings.isEmpty() ? "★" : "⚠️") + " scenarios of the active rules, hash "
                + tested.inForce().hash() + ": " + scenarios(tested.prepared().scenarios()));
        addProblems(block, warnings);
        if (warnings.isEmpty()) {
            LOG.info(LogFamily.SUCCESS, "{}", block);
        } else {
            LOG.warn(LogFamily.ACTION, "{}", block);
        }
    }

    private static String scenarios(RuleSetCheck.Result result) {
        if (result.deferred() != null) {
            return result.caseCount() == 0
                    ? "run next, as they cannot refuse this edit"
                    : Text.counted(result.caseCount(), "case")
                            + " ran; the default ones run next, as they cannot refuse this edit";
        }
        long passed = result.cases().stream().filter(RuleSetCheck.Case::passed).count();
        long failed = result.caseCount() - passed;
        String cases = result.caseCount() == 0
                ? "none"
                : Text.counted(passed, "case") + " passed" + (failed > 0 ? ", " + failed + " failed" : "");
        return result.leftOut() == 0
                ? cases
                : cases + ", " + Text.counted(result.leftOut(), "file") + " skipped after the time limit";
    }

    private void unchanged(ReloadAttempt attempt, boolean afterFailure) {
        LogBlock block = LogBlock.of("★ rules rechecked: "
                + (afterFailure ? "errors fixed, no rule changed" : "no rule changed") + ", hash "
                + attempt.inForce().hash() + " stays active");
        addDrafts(block, attempt);
        addProblems(block, attempt.warnings(folder));
        LOG.info(LogFamily.SUCCESS, "{}", block);
    }

    private static void heldBack(ReloadAttempt attempt) {
        String stays = "rules not reloaded%s, hash " + attempt.inForce().hash() + " stays active: ";
        if (attempt.prepared().waits() && attempt.prepared().unshared() != null) {
            LOG.info(LogFamily.ACTION, "⏳ rules checked: {}", attempt.error());
        } else if (attempt.prepared().waits()) {
            LOG.warn(LogFamily.ACTION, "⏳ {}{}", stays.formatted(" yet"), attempt.error());
        } else {
            LOG.error(LogFamily.FAILURE, "❌ {}{}", stays.formatted(""), attempt.error());
        }
    }

    private void notReloaded(ReloadAttempt attempt) {
        String force = attempt.prepared().forceable()
                ? "; ./tocsin test shows why, ./tocsin reload --force reloads them anyway"
                : "";
        LogBlock block = LogBlock.of("❌ rules not reloaded: " + attempt.error() + ", hash "
                + attempt.inForce().hash() + " stays active" + force);
        addProblems(block, attempt.errors(folder));
        LOG.error(LogFamily.FAILURE, "{}", block);
    }

    private static void addProblems(LogBlock block, List<RuleProblem> problems) {
        problems.stream().limit(MAX_PROBLEMS).forEach(one -> block.with(one.place(), one.text()));
        if (problems.size() > MAX_PROBLEMS) {
            block.with("and more", problems.size() - MAX_PROBLEMS);
        }
    }
}
