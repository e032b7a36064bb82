package io.tocsin.monitor.query;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.rules.AlertInputs;
import io.tocsin.evaluate.rules.InputSelector;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.sources.RuleCoverage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Says which alerts the rules in force can raise on some readings, such as those of one scrape. Thread-safe. */
public final class WatchedAlerts implements RuleCoverage {
    private final Supplier<RuleSet> rules;
    private String parsedHash;
    private List<AlertInputs> parsed;

    /** @param rules gives the rules in force, on any thread */
    public WatchedAlerts(Supplier<RuleSet> rules) {
        this.rules = rules;
    }

    @Override
    public boolean isCurrent(Result result) {
        return result.ruleHash().equals(rules.get().hash());
    }

    @Override
    public Result on(List<Reading> readings) {
        RuleSet inForce = rules.get();
        return on(readings, inForce.hash(), inputs(inForce), inForce.exceptions());
    }

    /** Gives the types of the alerts that some files can raise on readings. It compiles no rule, so that a command starts quickly. */
    public static Function<List<Reading>, List<String>> typesOf(RuleFiles files) {
        List<AlertInputs> inputs = AlertInputs.of(files);
        return readings -> on(readings, "", inputs, files.exceptions()).types();
    }

    private static Result on(List<Reading> readings, String hash, List<AlertInputs> inputs, ExceptionTable exceptions) {
        SeriesIndex index = new SeriesIndex(readings);
        Set<String> types = new TreeSet<>();
        Set<String> off = new TreeSet<>();
        for (AlertInputs rule : inputs) {
            if (!types.contains(rule.alertType())
                    && rule.needs().stream()
                            .allMatch(need -> find(need, index).findAny().isPresent())) {
                boolean isOff = rule.needs().stream()
                        .anyMatch(need -> find(need, index).allMatch(one -> isOff(exceptions, rule, one)));
                (isOff ? off : types).add(rule.alertType());
            }
        }
        off.removeAll(types);
        return new Result(hash, List.copyOf(types), List.copyOf(off));
    }

    private synchronized List<AlertInputs> inputs(RuleSet inForce) {
        if (!inForce.hash().equals(parsedHash)) {
            parsed = AlertInputs.of(inForce.texts());
            parsedHash = inForce.hash();
        }
        return parsed;
    }

    private static Stream<Reading> find(List<RuleInput> alternatives, SeriesIndex index) {
        return alternatives.stream().flatMap(input -> {
            Stream<SeriesIndex> groups = Stream.of(index.ofType(input.type()));
            for (InputSelector selector : input.selectors()) {
                groups = groups.flatMap(group -> selector.select(group.by(selector)).stream());
            }
            return groups.flatMap(group -> group.readings().stream());
        });
    }

    private static boolean isOff(ExceptionTable exceptions, AlertInputs rule, Reading reading) {
        var target = new ExceptionTarget(reading.node(), name -> WindowSpec.label(reading, name), List.of(), false);
        return (rule.severity() == null ? Stream.of(Severity.values()) : Stream.of(rule.severity()))
                .allMatch(severity -> exceptions
                        .applyingTo(rule.alertType(), severity, target)
                        .off());
    }
}
