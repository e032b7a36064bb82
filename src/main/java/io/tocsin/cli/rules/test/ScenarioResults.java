package io.tocsin.cli.rules.test;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.scenario.CaseResult;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The results of one run.
 *
 * @param cases every case, in the order of the files
 * @param problems those of files that are invalid and were not run
 * @param files how many files were read
 * @param coverage which rules fired; null if cases were selected by name
 * @param took how long all cases ran, without compiling the rules
 * @param knownToFail the files of the guards that say {@code known_failure: true}
 */
public record ScenarioResults(
        List<CaseResult> cases,
        List<RuleProblem> problems,
        int files,
        RuleCoverage coverage,
        Duration took,
        Set<String> knownToFail) {
    boolean isKnownFailure(CaseResult result) {
        return !result.passed() && knownToFail.contains(result.file());
    }

    long knownFailures() {
        return cases.stream().filter(this::isKnownFailure).count();
    }

    long passed() {
        return cases.stream().filter(CaseResult::passed).count();
    }

    /** Failed cases, except known failures, and invalid files. */
    long failed() {
        return cases.size()
                - passed()
                - knownFailures()
                + problems.stream().map(RuleProblem::file).distinct().count();
    }

    double simulatedHours() {
        return cases.stream().mapToLong(one -> one.simulated().toMillis()).sum() / 3_600_000.0;
    }

    double seconds() {
        return Math.max(1, took.toMillis()) / 1000.0;
    }

    public double simulatedHoursPerSecond() {
        return simulatedHours() / seconds();
    }
}
