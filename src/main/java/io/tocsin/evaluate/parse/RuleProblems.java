package io.tocsin.evaluate.parse;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when rules cannot be used; holds every problem of every file. */
public final class RuleProblems extends Exception {
    private static final long serialVersionUID = 1;

    private final transient List<RuleProblem> problems;

    public RuleProblems(List<RuleProblem> problems) {
        super(problems.stream().map(RuleProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /** The problems in the order of files and lines; never empty. */
    public List<RuleProblem> problems() {
        return problems;
    }
}
