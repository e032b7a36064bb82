package io.tocsin.scenario;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether the guards let an edit of the rules pass. A case that passes under the rules in force and fails under the new
 * ones is an error, and one that fails under both is a warning. The guards in force count as well as those that come with the
 * edit, so an edit cannot delete or rewrite the guard that it breaks.
 */
public final class GuardCheck {
    @Limit("seconds for all rule guards at one edit of the rules")
    private static final int MAX_SECONDS = 30;

    private static final int MAX_FAILURE_LENGTH = 200;

    private final CaseThreads threads;
    private final Duration limit;
    private final Conversion.Loader site;

    /** @param threads what cases run on */
    public GuardCheck(CaseThreads threads, Conversion.Loader site) {
        this(threads, site, Duration.ofSeconds(MAX_SECONDS));
    }

    GuardCheck(CaseThreads threads, Conversion.Loader site, Duration limit) {
        this.site = site;
        this.threads = threads;
        this.limit = limit;
    }

    /**
     * Rules with their guards.
     *
     * @param guards the texts of guards by file name below the rules folder, as {@link #guardsAmong} returns them
     */
    public record Version(RuleSet rules, Map<String, String> guards) {}

    /**
     * The guards among some files.
     *
     * @param files texts by file name; those that are no scenarios are ignored
     * @param former guards that stay for as long as their file is invalid, so that a typing error removes none
     */
    public static Map<String, String> guardsAmong(Map<String, String> files, Map<String, String> former) {
        Map<String, String> guards = new TreeMap<>();
        files.forEach((name, text) -> {
            if (text.equals(former.get(name))) {
                guards.put(name, text);
            } else if (name.endsWith(ScenarioFile.ENDING) && (text.contains("guard") || former.containsKey(name))) {
                try {
                    guards.put(name, ScenarioReader.read(name, text).guard() ? text : null);
                } catch (ScenarioFault reportedWithTheOtherScenarios) {
                    guards.put(name, former.get(name));
                }
            }
        });
        guards.values().removeIf(Objects::isNull);
        return guards;
    }

    /** The errors and warnings of an edit. Guards that could not be run in time are an error if the rules differ. Blocks. */
    public List<RuleProblem> judge(Version inForce, Version edited) {
        if (inForce.guards().isEmpty() && edited.guards().isEmpty()) {
            return List.of();
        }
        Run run = new Run(inForce.rules(), edited.rules());
        edited.guards().forEach((name, text) -> run.guard(name, text, null));
        inForce.guards().forEach((name, text) -> {
            if (!edited.guards().containsKey(name)) {
                run.guard(name, text, "removes");
                run.problems.add(new RuleProblem(
                        name, 1, 1, "this rule guard is removed, and protects no later edit", "", true));
            } else if (!text.equals(edited.guards().get(name))) {
                run.guard(name, text, "changes");
            }
        });
        if (!run.late.isEmpty()) {
            run.problems.add(new RuleProblem(
                    run.late.get(0),
                    1,
                    1,
                    Text.counted(run.late.size(), "guard") + " from this one on did not run within "
                            + Text.duration(limit),
                    "delete or shorten some rule guards",
                    !run.rulesDiffer));
        }
        return run.problems;
    }

    /** The check of one edit. */
    private final class Run {
        private final long end = System.nanoTime() + limit.toNanos();
        private final List<RuleProblem> problems = new ArrayList<>();
        private final List<String> late = new ArrayList<>();
        private final ScenarioRunner before;
        private final ScenarioRunner after;
        private final boolean rulesDiffer;

        private Run(RuleSet inForce, RuleSet edited) {
            before = new ScenarioRunner(inForce, threads, Set::of, site);
            after = new ScenarioRunner(edited, threads, Set::of, site);
            rulesDiffer = !inForce.hash().equals(edited.hash());
        }

        /** @param dropped what the edit does to this text of the guard, as a verb; null if it keeps or adds it */
        private void guard(String file, String text, String dropped) {
            if (dropped != null && !rulesDiffer) {
                return;
            }
            if (System.nanoTime() - end >= 0) {
                late.add(file);
                return;
            }
            try {
                ScenarioReader.read(file, text).cases().forEach(one -> oneCase(file, one, dropped));
            } catch (ScenarioFault fault) {
                fault.problems().forEach(problem -> problems.add(problem.asWarning()));
            }
        }

        private void oneCase(String file, Scenario.Case one, String dropped) {
            CaseResult result = after.runGuard(file, one);
            if (result.passed()) {
                return;
            }
            if (rulesDiffer && before.runGuard(file, one).passed()) {
                String hint = dropped == null
                        ? "undo the edit, or override the rule guard with ./tocsin reload --force"
                        : "the edit also " + dropped + " this guard, which takes an edit of its own";
                problems.add(new RuleProblem(file, one.line(), 1, broken(result), hint, false));
            } else if (dropped == null) {
                String what = "known failure: the rule guard \"" + one.name() + "\" also fails under the active rules";
                problems.add(new RuleProblem(file, one.line(), 1, what, "it blocks nothing until it has passed", true));
            }
        }
    }

    private static String broken(CaseResult result) {
        String name = "\"" + result.name() + "\"";
        return switch (result.mismatches().get(0).list()) {
            case "does_not_fire" -> "this edit would bring back a false page: " + name;
            case "fires" -> "this edit would lose a real page: " + name;
            default ->
                "this edit breaks the rule guard " + name + ": "
                        + Text.clean(Text.cut(result.failures().get(0), MAX_FAILURE_LENGTH));
        };
    }
}
