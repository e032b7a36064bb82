package io.tocsin.config;

import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingProblem;
import java.util.List;
import java.util.stream.Collectors;

/** The configuration is invalid; contains every problem, not only the first. */
public final class ConfigProblems extends Exception {
    private final transient List<ConfigProblem> problems;
    private final transient List<ConfigProblem> warnings;
    private final transient List<LoadedConfig.Value> values;

    ConfigProblems(List<ConfigProblem> problems, List<ConfigProblem> warnings, List<LoadedConfig.Value> values) {
        super(problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
        this.warnings = List.copyOf(warnings);
        this.values = List.copyOf(values);
    }

    /** These problems, with the warnings and values that were collected while the configuration was read. */
    static ConfigProblems of(List<SettingProblem> problems, ProblemCollector report) {
        return new ConfigProblems(
                ConfigProblem.of(problems),
                ConfigProblem.of(report.warnings()),
                LoadedConfig.Value.of(report.values()));
    }

    /** Every problem, those of the file first and in its order. */
    public List<ConfigProblem> problems() {
        return problems;
    }

    /** Settings that are allowed but probably not intended. */
    public List<ConfigProblem> warnings() {
        return warnings;
    }

    /** Every key with the value that it would have, its default if the value is invalid; secrets as stars. */
    public List<LoadedConfig.Value> values() {
        return values;
    }
}
