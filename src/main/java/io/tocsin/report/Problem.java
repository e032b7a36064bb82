package io.tocsin.report;

import io.tocsin.store.AlertSummary;
import io.tocsin.store.ProblemFolding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An alert with all that followed from it.
 *
 * @param alert the cause
 * @param consequences the other alerts that {@link ProblemFolding} counts to it, the earliest first
 */
record Problem(AlertSummary alert, List<AlertSummary> consequences) {
    /** The cause, then its consequences. */
    Stream<AlertSummary> alerts() {
        return Stream.concat(Stream.of(alert), consequences.stream());
    }

    /** The problems that alerts make up, the newest first. An alert whose cause is not among them is a problem of its own. */
    static List<Problem> fold(Collection<AlertSummary> alerts) {
        ProblemFolding folding = new ProblemFolding(alerts);
        // the alerts come nearly in the order of the result, which makes the sorting cheap
        Map<String, Problem> problems = new LinkedHashMap<>();
        for (AlertSummary one : alerts) {
            AlertSummary root = folding.leader(one.id());
            Problem problem = problems.computeIfAbsent(root.id(), any -> new Problem(root, new ArrayList<>(0)));
            if (root != one) {
                problem.consequences.add(one);
            }
        }
        List<Problem> all = new ArrayList<>(problems.values());
        all.forEach(problem -> problem.consequences.sort(AlertSummary.EARLIEST_FIRST));
        all.sort(Comparator.comparing(Problem::alert, AlertSummary.EARLIEST_FIRST.reversed()));
        return all;
    }
}
