package io.tocsin.scenario;

import io.tocsin.evaluate.parse.RuleProblem;
import java.util.List;
import java.util.stream.Collectors;

/** A scenario file is invalid. */
public final class ScenarioFault extends Exception {
    private static final long serialVersionUID = 1;

    private final transient List<RuleProblem> problems;

    ScenarioFault(List<RuleProblem> problems) {
        super(problems.stream().map(RuleProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /** Every problem, in the order of the file. */
    public List<RuleProblem> problems() {
        return problems;
    }
}
